// Tests that the main run survives a server restart and is replaced at its event limit.
using Dapper;
using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Tests.Sessions.Archive;

public sealed class MainRunTests
{
    private static readonly SimulationOptions LongResumeTimeoutOptions = new() { Speed = 1, RestoreWaitTime = TimeSpan.FromSeconds(30) };

    [Fact]
    public async Task Main_run_resumes_from_where_it_stopped_after_a_restart()
    {
        using var database = ArchiveDatabase.InMemory();
        string[] lines;
        using (var harness = new SessionTestHarness(LongResumeTimeoutOptions, new RunArchive(database)))
        {
            await harness.Time.AdvanceUntilCompletedAsync(harness.SubmitAsync(SessionTestHarness.CreatePut("k", "v")));
            using (harness.Main.KeepAwake())
            {
                harness.Time.Advance(TimeSpan.FromSeconds(5));
            }

            lines = ReadLogLines(harness.Main);
        }

        using var next = new SessionTestHarness(LongResumeTimeoutOptions, new RunArchive(database));

        Assert.Equal(lines, ReadLogLines(next.Main));
        Assert.Null(next.Main.ReplacementReason);
        Assert.Equal("v", await ReadValueAsync(next, "k"));
        Assert.Single(next.Runs.StoredRuns!.All, run => run.Name == RunRegistry.MainName);
    }

    [Slow]
    [Fact]
    public async Task Acknowledged_writes_survive_a_crash_regardless_of_the_last_save()
    {
        using var folder = new TemporaryFolder();
        using var killed = ArchiveDatabase.Open(folder.Path);
        using var harness = new SessionTestHarness(LongResumeTimeoutOptions, new RunArchive(killed));
        for (var number = 0; number < 8; number++)
        {
            await harness.Time.AdvanceUntilCompletedAsync(harness.SubmitAsync(SessionTestHarness.CreatePut($"k{number}", $"v{number}")));
            if (number == 3)
            {
                harness.Runs.SaveAll();
            }
        }

        harness.Controls.Apply(new CrashAction(new NodeId("E"), CrashLoss.Memory));
        var lines = ReadLogLines(harness.Main);

        using var file = ArchiveDatabase.Open(folder.Path);
        // The first server is never shut down, which simulates a crash.
        using var next = new SessionTestHarness(LongResumeTimeoutOptions, new RunArchive(file));

        Assert.Equal(lines, ReadLogLines(next.Main));
        for (var number = 0; number < 8; number++)
        {
            Assert.Equal($"v{number}", await ReadValueAsync(next, $"k{number}"));
        }

        await next.Time.AdvanceUntilCompletedAsync(next.SubmitAsync(SessionTestHarness.CreatePut("later", "w")));
        using var last = ArchiveDatabase.Open(folder.Path);
        using var third = new SessionTestHarness(LongResumeTimeoutOptions, new RunArchive(last));
        Assert.Equal(ReadLogLines(next.Main), ReadLogLines(third.Main));
        Assert.Equal("w", await ReadValueAsync(third, "later"));
    }

    [Fact]
    public async Task Replay_hash_mismatch_starts_a_new_main_run()
    {
        using var database = ArchiveDatabase.InMemory();
        string[] lines;
        using (var harness = new SessionTestHarness(LongResumeTimeoutOptions, new RunArchive(database)))
        {
            await harness.Time.AdvanceUntilCompletedAsync(harness.SubmitAsync(SessionTestHarness.CreatePut("k", "v")));
            lines = ReadLogLines(harness.Main);
        }

        database.Change(connection => connection.Execute(
            "UPDATE runs SET log_hash = 'other', events = events + 1, engine = '0.0.9'"));
        using var next = new SessionTestHarness(LongResumeTimeoutOptions, new RunArchive(database));

        var old = Assert.Single(next.Runs.StoredRuns!.All);
        Assert.Matches($"new cluster.*{RunArchiveService.FormatRunName(old.Id)} .*could not be restored", next.Main.ReplacementReason);
        Assert.Contains("version 0.0.9", next.Main.ReplacementReason, StringComparison.Ordinal);
        Assert.IsType<ClientResponse.Written>(await next.Time.AdvanceUntilCompletedAsync(next.SubmitAsync(SessionTestHarness.CreatePut("k", "new"))));
        Assert.Equal(lines, ReadLogLines(next.Runs.Open(old.Id)));
    }

    [Fact]
    public async Task Changing_the_seed_starts_a_new_main_run()
    {
        using var database = ArchiveDatabase.InMemory();
        using (var harness = new SessionTestHarness(LongResumeTimeoutOptions, new RunArchive(database)))
        {
            await harness.Time.AdvanceUntilCompletedAsync(harness.SubmitAsync(SessionTestHarness.CreatePut("k", "v")));
        }

        using var next = new SessionTestHarness(LongResumeTimeoutOptions with { Seed = 7 }, new RunArchive(database));

        Assert.Equal(7UL, next.Main.Seed);
        Assert.Matches("seed 7,.*stored-1 ", next.Main.ReplacementReason);
    }

    [Slow]
    [Fact]
    public async Task Requests_are_rejected_while_a_long_main_run_is_being_restored()
    {
        using var database = ArchiveDatabase.InMemory();
        using (var harness = new SessionTestHarness(LongResumeTimeoutOptions, new RunArchive(database)))
        {
            await harness.Time.AdvanceUntilCompletedAsync(harness.SubmitAsync(SessionTestHarness.CreatePut("k", "v")));
            harness.Controls.AdvanceTo(Instant.After(TimeSpan.FromMinutes(20)), TestContext.Current.CancellationToken);
        }

        using var next = new SessionTestHarness(LongResumeTimeoutOptions with { RestoreWaitTime = TimeSpan.Zero }, new RunArchive(database));
        var resuming = Assert.IsType<RestoringRun>(next.Main);
        var refused = await Assert.ThrowsAsync<RunRestoringException>(() => next.SubmitAsync(SessionTestHarness.CreateGet("k")));
        Assert.Contains("Restoring the cluster", refused.Message, StringComparison.Ordinal);
        Assert.True(refused.RetryAfter >= TimeSpan.FromSeconds(1));
        Assert.Throws<RunRestoringException>(() => next.Main.Rows);

        await SessionTestHarness.WithTimeout(resuming.Completion);

        Assert.Equal("v", await ReadValueAsync(next, "k"));
    }

    [Slow]
    [Fact]
    public async Task Canceling_the_restore_starts_a_new_main_run()
    {
        using var database = ArchiveDatabase.InMemory();
        using (var harness = new SessionTestHarness(LongResumeTimeoutOptions, new RunArchive(database)))
        {
            harness.Controls.AdvanceTo(Instant.After(TimeSpan.FromMinutes(20)), TestContext.Current.CancellationToken);
        }

        using var next = new SessionTestHarness(LongResumeTimeoutOptions with { RestoreWaitTime = TimeSpan.Zero }, new RunArchive(database));
        var resuming = Assert.IsType<RestoringRun>(next.Main);
        resuming.CancelRestore();
        await SessionTestHarness.WithTimeout(resuming.Completion);

        Assert.Matches("canceled.*stored-", next.Main.ReplacementReason);
        Assert.Equal(Instant.Zero, next.Main.Now);
    }

    [Fact]
    public async Task Main_run_at_its_event_limit_is_archived_and_replaced()
    {
        using var database = ArchiveDatabase.InMemory();
        using var harness = new SessionTestHarness(LongResumeTimeoutOptions with { MaxLogEntries = 2_000 }, new RunArchive(database));
        await harness.Time.AdvanceUntilCompletedAsync(harness.SubmitAsync(SessionTestHarness.CreatePut("k", "v")));
        var (old, controls) = (harness.Main, harness.Controls);

        controls.AdvanceTo(Instant.After(TimeSpan.FromHours(1)), TestContext.Current.CancellationToken);

        Assert.NotSame(old, harness.Main);
        Assert.Same(harness.Main, harness.Runs.Find(RunRegistry.MainName));
        Assert.Contains("limit of 2,000 events", harness.Main.ReplacementReason, StringComparison.Ordinal);
        Assert.Contains("stored-1 ", harness.Main.ReplacementReason, StringComparison.Ordinal);
        Assert.True(Assert.Throws<RunStoppedException>(() => controls.Apply(new CrashAction(SessionTestHarness.NodeA, CrashLoss.Memory))).IsRetryable);
        Assert.NotEmpty(old.ReadLog(1, 10)); // Existing viewers can still read the old run.
        Assert.IsType<ClientResponse.Written>(await harness.Time.AdvanceUntilCompletedAsync(harness.SubmitAsync(SessionTestHarness.CreatePut("k", "new"))));

        harness.Runs.Dispose(); // Dispose waits for pending saves.
        var kept = new RunArchive(database).Find(1)!;
        Assert.Equal((old.LastEvent, true), (kept.Events, kept.StoppedBecause is not null));
        using var next = new SessionTestHarness(LongResumeTimeoutOptions with { MaxLogEntries = 2_000 }, new RunArchive(database));
        // The server resumes the most recently created main run, even if another run was saved later.
        Assert.Equal("new", await ReadValueAsync(next, "k"));
    }

    // Retries once after a timeout, because the coordinator's crash may not have been detected yet.
    private static async Task<string?> ReadValueAsync(SessionTestHarness harness, string key)
    {
        var answer = await harness.Time.AdvanceUntilCompletedAsync(harness.SubmitAsync(SessionTestHarness.CreateGet(key)));
        answer = answer is ClientResponse.TimedOut ? await harness.Time.AdvanceUntilCompletedAsync(harness.SubmitAsync(SessionTestHarness.CreateGet(key))) : answer;
        return answer is ClientResponse.Read { Versions.Siblings: [var only] } ? only.ValueAsText() : null;
    }

    private static string[] ReadLogLines(IClusterSession session) =>
        [.. session.ReadLog(1, int.MaxValue).Select(LogLine.Format)];
}
