using System.Security.Cryptography;
using System.Text.Json;
using Dapper;
using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Archive.Experiments;
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines.ByNode;
using DynamoKv.Tests.Hosting;
using DynamoKv.Tests.Sessions;
using DynamoKv.Tests.Storage;
using DynamoKv.Tests.Storage.Released;
using DynamoKv.Web.Sessions.Experiments;

namespace DynamoKv.Tests.Released;

/// <summary>Opens archives written by released versions.</summary>
public sealed class ReleasedArchiveTests
{
    private const string Password = "sixteen characters";

    public static TheoryData<string> Archives => ReleasedFiles.GetTieredCommitsWithFile("archive.db");

    [Theory]
    [MemberData(nameof(Archives))]
    public async Task Loads_an_archive_written_by_a_released_version(string commit)
    {
        using var folder = new TemporaryFolder();
        ReleasedArchive.Unpack(commit, folder.Path);
        await using var server = await RealServer.StartAsync(
            $"--DynamoKv:Simulation:DataFolder={folder.Path}", $"--DynamoKv:Security:TeacherPassword={Password}");
        using var client = new HttpClient { BaseAddress = new Uri($"{server.Address}/api/v1/") };

        // Some archives contain an open class, during which a run without a known owner is the teacher's.
        client.DefaultRequestHeaders.Authorization = new("Bearer", Password);
        var cancellation = TestContext.Current.CancellationToken;
        Task<JsonElement> GetAsync(string path) => client.GetFromJsonAsync<JsonElement>(path, cancellation);

        var stored = Assert.Single((await GetAsync("runs")).GetProperty("stored").EnumerateArray());
        var log = await client.GetByteArrayAsync("runs/stored-2/export/log", cancellation);
        Assert.Equal("figure-three", stored.GetProperty("title").GetString());
        Assert.Equal(stored.GetProperty("log_hash").GetString(), Convert.ToHexStringLower(SHA256.HashData(log)));
        Assert.Equal(5, (await GetAsync("runs/stored-2/verdicts")).GetProperty("verdicts").GetArrayLength());

        // The run follows the real clock, and at some moments a get is forwarded to a crashed replica and times out.
        await Eventually.AssertAsync(
            async () =>
            {
                using var response = await client.GetAsync("data/cart", cancellation);
                var body = await response.Content.ReadFromJsonAsync<JsonElement>(cancellation);
                return response.IsSuccessStatusCode && body.GetProperty("value").GetString() == "milk";
            },
            "the cart is read with its value");
        Assert.Equal("x", Assert.Single((await GetAsync("faults")).GetProperty("faults").EnumerateArray()).GetProperty("id").GetString());

        Assert.Equal("done", (await GetAsync("experiments/1")).GetProperty("state").GetString());
        Assert.NotEqual(0, (await GetAsync("experiments/1/result")).GetProperty("rows").GetArrayLength());
    }

    [Theory]
    [MemberData(nameof(Archives))]
    public void Released_runs_can_be_continued_and_forked_whatever_their_log_hash(string commit)
    {
        using var folder = new TemporaryFolder();
        ReleasedArchive.Unpack(commit, folder.Path);
        using var database = ArchiveDatabase.Open(folder.Path);
        database.Change(connection => connection.Execute("UPDATE runs SET log_hash = 'reworded'"));
        var archive = new RunArchive(database);
        var saved = archive.All();
        using var harness = new SessionTestHarness(archive: archive);

        Assert.NotEmpty(saved);
        Assert.All(saved, stored =>
        {
            var run = harness.Runs.Open(stored.Id);
            Assert.True(run.Controls is not null, $"Run {stored.Id}: {run.Restrictions.RunsDisabledReason}");
            Assert.InRange(run.Controls.Fork(stored.Events / 2).LastEvent, stored.Events / 2, stored.Events);
        });
    }

    // 0.12.0 stored students' runs as public, and 0.13.0 did so with runs that may contain a teacher's solution.
    [Theory]
    [InlineData("40f31f2e5", "archive.db")]
    [InlineData("d2f2eac4c", "archive.db")]
    [InlineData("d2f2eac4c", "production.db")]
    public void Only_the_main_run_of_an_older_release_is_public(string commit, string kind)
    {
        using var folder = new TemporaryFolder();
        ReleasedArchive.Unpack(commit, folder.Path, kind);
        using var database = ArchiveDatabase.Open(folder.Path);

        var runs = new RunArchive(database).All();

        Assert.Contains(runs, run => run.Name != "main");
        Assert.All(runs, run => Assert.Equal(run.Name == "main", RunPrivacy.Of(run).IsPublic));
    }

    [Fact]
    public void Reads_the_kinds_of_loss_written_by_a_released_version()
    {
        using var folder = new TemporaryFolder();
        ReleasedArchive.Unpack("12287399", folder.Path);
        using var archive = ArchiveDatabase.Open(folder.Path);
        using var scheduler = new ExperimentScheduler(new ExperimentStore(archive), TimeProvider.System);

        var cell = Assert.Single(scheduler.GetResults(scheduler.Find(2)!)!.Cells);

        var impact = cell.Report.Impact!.Impact!;
        Assert.Equal(new LossKinds(Puts: 25, Deletes: 1, SetAdditions: 0), impact.LossKinds);
        Assert.Equal(1, impact.MostSiblings);
        Assert.All(cell.Runs, one => Assert.Contains(one.Run.Impact!.PlannedPeriods!, part => part.Id.Fault == "f"));
    }

    [Fact]
    public void Reads_the_periods_of_a_row_written_by_a_released_version()
    {
        using var folder = new TemporaryFolder();
        ReleasedArchive.Unpack("2d9e573f", folder.Path);
        using var archive = ArchiveDatabase.Open(folder.Path);
        using var scheduler = new ExperimentScheduler(new ExperimentStore(archive), TimeProvider.System);

        var cell = Assert.Single(scheduler.GetResults(scheduler.Find(2)!)!.Cells);

        (string?, int)[] periods = [(null, 0), ("f", 1), ("f + g", 2), ("g", 3), (null, 0)];
        Assert.All(cell.Runs.Select(one => one.Run.Impact!), impact =>
        {
            Assert.Equal(periods, impact.PlannedPeriods!.Select(part => (part.Id.Fault, part.Id.Stage)));
            Assert.True(impact.MayHideLosses);
        });
    }

    [Fact]
    public void Reads_the_period_pieces_and_skipped_actions_written_by_a_released_version()
    {
        using var folder = new TemporaryFolder();
        ReleasedArchive.Unpack("2e7332cee", folder.Path);
        using var archive = ArchiveDatabase.Open(folder.Path);
        using var scheduler = new ExperimentScheduler(new ExperimentStore(archive), TimeProvider.System);

        var cell = Assert.Single(scheduler.GetResults(scheduler.Find(2)!)!.Cells);

        (string?, int, int, string?)[] periods =
        [
            (null, 0, 0, null), (null, 0, 0, null), (null, 0, 1, "of fault 3"), (null, 0, 1, "after fault 1 + fault 2"),
            ("at 50/s", 1, 1, "at 50/s"), ("at 50/s", 1, 2, "at 50/s"),
        ];
        SkippedAction[] skipped =
        [
            new("Node A refused the command 'plan: commit'",
                ". No changes are staged on node A. Stage a join, a leave, or a change to N, R and W first."),
            new("The fault 'h' did not start", ", because its event did not occur."),
        ];
        Assert.NotEmpty(cell.Runs);
        Assert.All(cell.Runs.Select(one => one.Run.Impact!), impact =>
        {
            Assert.Equal(
                periods,
                impact.PlannedPeriods!.Select(part => part.Id).Select(id => (id.Rate, id.RateStep, id.Piece, id.Origin)));
            Assert.Equal(skipped, impact.SkippedActions);
            Assert.Equal(["C"], impact.RestartedNodes);
        });
    }

    [Fact]
    public void Reads_the_measured_joins_written_by_a_released_version()
    {
        using var folder = new TemporaryFolder();
        ReleasedArchive.Unpack("9576bd0d8", folder.Path);
        using var archive = ArchiveDatabase.Open(folder.Path);
        using var scheduler = new ExperimentScheduler(new ExperimentStore(archive), TimeProvider.System);

        var cell = Assert.Single(scheduler.GetResults(scheduler.Find(2)!)!.Cells);

        var join = new ChangeSpan(
            "j", "X", IsJoin: true, From: 200_000, BeganAt: 200_000, Until: 9_337_039, IsFinished: true, WaitedFor: null);
        Assert.Equal(
            [join, join with { Until = 2_601_358 }],
            cell.Runs.Select(one => Assert.Single(one.Run.Impact!.Changes!)));
    }

    [Fact]
    public void Reads_the_metrics_by_node_written_by_a_released_version()
    {
        using var folder = new TemporaryFolder();
        ReleasedArchive.Unpack("dc5180256", folder.Path);
        var released = File.ReadAllText(ReleasedFiles.Unpack("dc5180256", "nodes.csv", folder.Path));
        using var archive = ArchiveDatabase.Open(folder.Path);
        using var scheduler = new ExperimentScheduler(new ExperimentStore(archive), TimeProvider.System);

        var cell = Assert.Single(scheduler.GetResults(scheduler.Find(2)!)!.Cells);

        // Later releases append columns, which are empty for these runs.
        var (before, now) = (released.Split('\n'), NodesCsv.Format([("by-node", [cell.Report])]).Split('\n'));
        Assert.StartsWith(before[0] + ",", now[0], StringComparison.Ordinal);
        var added = new string(',', now[0].Split(',').Length - before[0].Split(',').Length);
        Assert.Equal(before[1..^1].Select(row => row + added), now[1..^1]);
        Assert.All(cell.Report.Timeline.NodeRuns, run => Assert.Equal(
            [NodeSpanKind.Fault, NodeSpanKind.Down, NodeSpanKind.Absent],
            run.Tracks.SelectMany(track => track.Spans ?? []).Select(span => span.Kind).Distinct().Order()));
    }

    [Theory]
    [InlineData("3fc690d13")]
    [InlineData("e3651c05c")]
    [InlineData("40f31f2e5")]
    [InlineData("d2f2eac4c")]
    public void Reads_the_replica_failures_and_response_times_written_by_a_released_version(string commit)
    {
        using var folder = new TemporaryFolder();
        ReleasedArchive.Unpack(commit, folder.Path);
        var released = File.ReadAllText(ReleasedFiles.Unpack(commit, "nodes.csv", folder.Path));
        using var archive = ArchiveDatabase.Open(folder.Path);
        using var scheduler = new ExperimentScheduler(new ExperimentStore(archive), TimeProvider.System);

        var cell = Assert.Single(scheduler.GetResults(scheduler.Find(2)!)!.Cells);

        Assert.Equal(released, NodesCsv.Format([("by-node", [cell.Report])]));
    }
}
