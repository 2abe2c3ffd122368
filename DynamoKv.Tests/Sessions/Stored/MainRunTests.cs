// The main run outlives the server, and its own limit.
using Dapper;
using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Sessions.Stored;

namespace DynamoKv.Tests.Sessions.Stored;

public sealed class MainRunTests
{
    private static readonly SimulationOptions Patient = new() { Speed = 1, ReturnPatience = TimeSpan.FromSeconds(30) };

    [Fact]
    public async Task The_main_run_goes_on_where_it_stood_when_the_server_stopped()
    {
        using var database = ArchiveDatabase.InMemory();
        string[] lines;
        using (var bench = new SessionBench(Patient, new RunArchive(database)))
        {
            await bench.Time.AdvanceUntil(bench.Submit(SessionBench.Put("k", "v")));
            using (bench.Main.KeepAwake())
            {
                bench.Time.Advance(TimeSpan.FromSeconds(5));
            }

            lines = Lines(bench.Main);
        }

        using var next = new SessionBench(Patient, new RunArchive(database));

        Assert.Equal(lines, Lines(next.Main));
        Assert.Null(next.Main.BegunBecause);
        Assert.Equal("v", await ReadAsync(next, "k"));
        Assert.Single(next.Runs.StoredRuns!.All, run => run.Name == RunRegistry.MainName);
    }

    [Fact]
    public async Task What_was_acknowledged_is_there_after_a_kill_whenever_the_run_was_kept()
    {
        using var folder = new TemporaryFolder();
        using var killed = ArchiveDatabase.Open(folder.Path);
        using var bench = new SessionBench(Patient, new RunArchive(killed));
        for (var number = 0; number < 8; number++)
        {
            await bench.Time.AdvanceUntil(bench.Submit(SessionBench.Put($"k{number}", $"v{number}")));
            if (number == 3)
            {
                bench.Runs.KeepAll();
            }
        }

        bench.Controls.Apply(new CrashAction(new NodeId("E"), CrashLoss.Memory));
        var lines = Lines(bench.Main);

        using var file = ArchiveDatabase.Open(folder.Path);
        using var next = new SessionBench(Patient, new RunArchive(file)); // the first one was never told to stop

        Assert.Equal(lines, Lines(next.Main));
        for (var number = 0; number < 8; number++)
        {
            Assert.Equal($"v{number}", await ReadAsync(next, $"k{number}"));
        }

        await next.Time.AdvanceUntil(next.Submit(SessionBench.Put("later", "w")));
        using var last = ArchiveDatabase.Open(folder.Path);
        using var third = new SessionBench(Patient, new RunArchive(last));
        Assert.Equal(Lines(next.Main), Lines(third.Main));
        Assert.Equal("w", await ReadAsync(third, "later"));
    }

    [Fact]
    public async Task An_engine_with_which_it_takes_another_course_begins_anew_says_so_and_leaves_the_old_one_readable()
    {
        using var database = ArchiveDatabase.InMemory();
        string[] lines;
        using (var bench = new SessionBench(Patient, new RunArchive(database)))
        {
            await bench.Time.AdvanceUntil(bench.Submit(SessionBench.Put("k", "v")));
            lines = Lines(bench.Main);
        }

        database.Change(connection => connection.Execute("UPDATE runs SET log_hash = 'of another engine', engine = '0.9.0'"));
        using var next = new SessionBench(Patient, new RunArchive(database));

        var old = Assert.Single(next.Runs.StoredRuns!.All);
        Assert.Matches($"new cluster.*{StoredRuns.NameOf(old.Id)} .*could not be restored", next.Main.BegunBecause);
        Assert.Contains("version 0.9.0", next.Main.BegunBecause, StringComparison.Ordinal);
        Assert.IsType<ClientResponse.Written>(await next.Time.AdvanceUntil(next.Submit(SessionBench.Put("k", "new"))));
        Assert.Equal(lines, Lines(next.Runs.Open(old.Id)));
    }

    [Fact]
    public async Task A_server_that_is_to_have_another_cluster_gets_it_and_says_where_the_old_one_is()
    {
        using var database = ArchiveDatabase.InMemory();
        using (var bench = new SessionBench(Patient, new RunArchive(database)))
        {
            await bench.Time.AdvanceUntil(bench.Submit(SessionBench.Put("k", "v")));
        }

        using var next = new SessionBench(Patient with { Seed = 7 }, new RunArchive(database));

        Assert.Equal(7UL, next.Main.Seed);
        Assert.Matches("seed 7,.*stored-1 ", next.Main.BegunBecause);
    }

    [Slow]
    [Fact]
    public async Task A_long_run_comes_back_while_the_server_is_up_and_nobody_is_told_that_a_key_is_not_there()
    {
        using var database = ArchiveDatabase.InMemory();
        using (var bench = new SessionBench(Patient, new RunArchive(database)))
        {
            await bench.Time.AdvanceUntil(bench.Submit(SessionBench.Put("k", "v")));
            bench.Controls.MoveTo(Instant.After(TimeSpan.FromMinutes(20)), TestContext.Current.CancellationToken);
        }

        using var next = new SessionBench(Patient with { ReturnPatience = TimeSpan.Zero }, new RunArchive(database));
        var back = Assert.IsType<ReturningRun>(next.Main);
        var refused = await Assert.ThrowsAsync<RunReturningException>(() => next.Submit(SessionBench.Get("k")));
        Assert.Contains("Restoring the cluster", refused.Message, StringComparison.Ordinal);
        Assert.True(refused.Rest >= TimeSpan.FromSeconds(1));
        Assert.Throws<RunReturningException>(() => next.Main.Rows);

        await SessionBench.Soon(back.Returned);

        Assert.Equal("v", await ReadAsync(next, "k"));
    }

    [Fact]
    public async Task Who_does_not_want_to_wait_for_it_begins_anew()
    {
        using var database = ArchiveDatabase.InMemory();
        using (var bench = new SessionBench(Patient, new RunArchive(database)))
        {
            bench.Controls.MoveTo(Instant.After(TimeSpan.FromMinutes(20)), TestContext.Current.CancellationToken);
        }

        using var next = new SessionBench(Patient with { ReturnPatience = TimeSpan.Zero }, new RunArchive(database));
        var back = Assert.IsType<ReturningRun>(next.Main);
        back.GiveUp();
        await SessionBench.Soon(back.Returned);

        Assert.Matches("canceled.*stored-", next.Main.BegunBecause);
        Assert.Equal(Instant.Zero, next.Main.Now);
    }

    [Fact]
    public async Task At_its_limit_it_is_followed_by_another_one_and_kept()
    {
        using var database = ArchiveDatabase.InMemory();
        using var bench = new SessionBench(Patient with { MaxLogEntries = 2_000 }, new RunArchive(database));
        await bench.Time.AdvanceUntil(bench.Submit(SessionBench.Put("k", "v")));
        var (old, controls) = (bench.Main, bench.Controls);

        controls.MoveTo(Instant.After(TimeSpan.FromHours(1)), TestContext.Current.CancellationToken);

        Assert.NotSame(old, bench.Main);
        Assert.Same(bench.Main, bench.Runs.Find(RunRegistry.MainName));
        Assert.Contains("limit of 2,000 events", bench.Main.BegunBecause, StringComparison.Ordinal);
        Assert.Contains("stored-1 ", bench.Main.BegunBecause, StringComparison.Ordinal);
        Assert.True(Assert.Throws<RunStoppedException>(() => controls.Apply(new CrashAction(SessionBench.A, CrashLoss.Memory))).IsFollowed);
        Assert.NotEmpty(old.ReadLog(1, 10)); // whoever looks at its past goes on looking
        Assert.IsType<ClientResponse.Written>(await bench.Time.AdvanceUntil(bench.Submit(SessionBench.Put("k", "new"))));

        bench.Runs.Dispose(); // waits for what is kept
        var kept = new RunArchive(database).Find(1)!;
        Assert.Equal((old.LastEvent, true), (kept.Events, kept.StoppedBecause is not null));
        using var next = new SessionBench(Patient with { MaxLogEntries = 2_000 }, new RunArchive(database));
        Assert.Equal("new", await ReadAsync(next, "k")); // the newest main run goes on, not the one that was kept last
    }

    // Who coordinates may be dead, and nobody knows it yet: a client asks again, and hears it from another one.
    private static async Task<string?> ReadAsync(SessionBench bench, string key)
    {
        var answer = await bench.Time.AdvanceUntil(bench.Submit(SessionBench.Get(key)));
        answer = answer is ClientResponse.TimedOut ? await bench.Time.AdvanceUntil(bench.Submit(SessionBench.Get(key))) : answer;
        return answer is ClientResponse.Read { Versions.Siblings: [var only] } ? only.ValueAsText() : null;
    }

    private static string[] Lines(IClusterSession session) =>
        [.. session.ReadLog(1, int.MaxValue).Select(LogLine.Format)];
}
