// Tests saving runs to the archive and reopening them.
using Dapper;
using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Experiments.Runs;

namespace DynamoKv.Tests.Sessions.Archive;

public sealed class StoredRunTests
{
    private static readonly ScenarioFile SmallScenario = ScenarioReader.Require("""
        dynamokv: 1
        name: small
        until: 6s
        settle: 3s
        workload: { clients: 2, rate: { open: 20/s }, keys: { count: 5 } }
        assert:
          - { id: a1, kind: no_lost_acked_writes }
        """);

    [Fact]
    public void Run_resumes_from_its_last_save_after_a_process_crash()
    {
        using var folder = new TemporaryFolder();
        using var killed = ArchiveDatabase.Open(folder.Path);
        using var harness = new SessionTestHarness(archive: new RunArchive(killed));
        var session = RunForTwoSeconds(harness, harness.Runs.Create(SmallScenario, seed: 3));
        harness.Time.Advance(TimeSpan.FromSeconds(16)); // The periodic timer saves the run, so no shutdown is needed.
        var id = session.ArchiveStatus.ArchiveId!.Value;

        using var file = ArchiveDatabase.Open(folder.Path);
        using var next = new SessionTestHarness(archive: new RunArchive(file));
        var stored = next.Runs.StoredRuns!.Find(id)!;
        var reopened = next.Runs.Open(id);

        Assert.Equal((stored.Events, stored.Now), (reopened.LastEvent, reopened.Now));
        Assert.Equal(ReadLogLines(session).Take((int)stored.Events), ReadLogLines(reopened));
        Assert.NotNull(reopened.Controls);
        Assert.Same(reopened, next.Runs.Open(id));
        reopened.Controls.StepForward();
        next.Runs.Close(reopened.Name);
        Assert.True(next.Runs.StoredRuns.Find(id)!.Events > stored.Events);
    }

    [Slow]
    [Fact]
    public async Task Log_with_large_values_is_stored_in_chunks_of_bounded_size()
    {
        using var database = ArchiveDatabase.InMemory();
        var archive = new RunArchive(database);
        using var harness = new SessionTestHarness(archive: archive);
        var put = harness.SubmitAsync(SessionTestHarness.CreatePut("film", new string('x', 1 << 20)));
        RunForTwoSeconds(harness, harness.Main);
        await SessionTestHarness.WithTimeout(put);

        harness.Runs.SaveAll();

        var id = harness.Main.ArchiveStatus.ArchiveId!.Value;
        var chunks = archive.LinesOf(id).ToList();
        var charsBeforeLastLine = chunks.Select(chunk => chunk.Unpack().SkipLast(1).Sum(line => line.Length));
        Assert.True(chunks.Count > 1);
        Assert.InRange(charsBeforeLastLine.Max(), 0, RunArchiveService.ChunkThresholdChars);
        Assert.Equal(ReadLogLines(harness.Main), harness.Runs.StoredRuns!.ReadLog(id).Select(LogLine.Format));
    }

    [Fact]
    public void Run_names_are_never_reused()
    {
        using var database = ArchiveDatabase.InMemory();
        string first;
        using (var harness = new SessionTestHarness(archive: new RunArchive(database)))
        {
            first = RunForTwoSeconds(harness, harness.Runs.Create(SmallScenario, seed: 3)).Name; // The run is saved when the server stops.
        }

        using var next = new SessionTestHarness(archive: new RunArchive(database));
        Assert.Null(next.Runs.Find(first));
        Assert.NotEqual(first, next.Runs.Create(SmallScenario, seed: 4).Name);
        Assert.Equal(first, next.Runs.Open(next.Runs.StoredRuns!.Find(first)!.Id).Name);
    }

    [Fact]
    public void Finished_run_is_stored_with_its_verdicts_and_metrics()
    {
        using var database = ArchiveDatabase.InMemory();
        using var harness = new SessionTestHarness(archive: new RunArchive(database));
        var session = harness.Runs.Create(SmallScenario, seed: 3);
        using (session.KeepAwake())
        {
            harness.Time.Advance(TimeSpan.FromSeconds(10));
        }

        harness.Runs.Close(session.Name);

        var stored = Assert.Single(harness.Runs.StoredRuns!.All);
        Assert.True(stored.IsOver);
        Assert.Equal(session.Verdicts.Single().ToString(), stored.Verdicts.Single().ToString());
        Assert.Equal(session.Metrics, stored.Figures);
        Assert.Equal(stored.Events, stored.Recorded);
        var reopened = harness.Runs.Open(stored.Id);
        Assert.Contains("scenario ended", reopened.Current.Playback.StopReason, StringComparison.Ordinal);
        Assert.Equal(session.Verdicts.Single().ToString(), reopened.Verdicts.Single().ToString());
    }

    [Slow]
    [Fact]
    [Limit("Recorded events per stored run")]
    public void Stored_log_is_truncated_at_the_recording_limit()
    {
        using var database = ArchiveDatabase.InMemory();
        using var harness = new SessionTestHarness(archive: new RunArchive(database));
        var stored = StoreLongRun(harness);

        Assert.Equal(RunLines.MaxLines, stored.Recorded);
        Assert.True(stored.Events > RunLines.MaxLines, $"{stored.Events} events");
        Assert.Contains(TextTemplate.Format(RunsText.RecordingTruncated, RunLines.MaxLines), RunListItem.From(stored).StatusText, StringComparison.Ordinal);
        Assert.Equal(RunLines.MaxLines, harness.Runs.StoredRuns!.ReadLog(stored.Id).Count());

        database.Change(connection => connection.Execute("UPDATE runs SET log_hash = 'reworded'"));
        var reworded = harness.Runs.Open(stored.Id);
        Assert.NotNull(reworded.Controls);
        Assert.Equal(stored.Events, reworded.LastEvent);
        harness.Runs.Close(reworded.Name);

        database.Change(connection => connection.Execute("UPDATE runs SET log_hash = 'other', events = events + 1"));
        var readOnlyRun = harness.Runs.Open(stored.Id);
        Assert.Contains("first 200,000 of", readOnlyRun.Restrictions.RunsDisabledReason, StringComparison.Ordinal);
        Assert.Equal(RunLines.MaxLines, readOnlyRun.LastEvent);
    }

    [Slow]
    [Fact]
    public void Opening_a_long_run_can_be_canceled()
    {
        using var database = ArchiveDatabase.InMemory();
        using var harness = new SessionTestHarness(archive: new RunArchive(database));
        var stored = StoreLongRun(harness);
        using var stop = new CancellationTokenSource();
        var progressValues = new List<double>();

        Assert.Throws<OperationCanceledException>(() => harness.Runs.Open(stored.Id, new ReplayMonitor(OnProgress, stop.Token)));

        Assert.Equal(2, progressValues.Count);
        Assert.DoesNotContain(harness.Runs.All, session => session.ArchiveStatus.ArchiveId == stored.Id);
        var reopened = harness.Runs.Open(stored.Id, new ReplayMonitor(progressValues.Add, CancellationToken.None));
        Assert.Equal((stored.Events, stored.Now), (reopened.LastEvent, reopened.Now));
        Assert.Equal(progressValues[2..].Order(), progressValues[2..]);
        Assert.All(progressValues, progress => Assert.InRange(progress, 0.001, 0.999));

        void OnProgress(double progress)
        {
            progressValues.Add(progress);
            if (progressValues.Count == 2)
            {
                stop.Cancel();
            }
        }
    }

    // Creates and closes a run that exceeds the limit on recorded log entries.
    private static StoredRun StoreLongRun(SessionTestHarness harness)
    {
        var session = harness.Runs.Create(
            ScenarioReader.Require("dynamokv: 1\nname: long\nuntil: 10m\nworkload: { clients: 8, rate: { open: 300/s }, keys: { count: 50 } }\n"), seed: 3);
        while (session.LastEvent <= RunLines.MaxLines + 1_000)
        {
            session.Controls!.AdvanceTo(session.Now + TimeSpan.FromSeconds(5));
        }

        harness.Runs.Close(session.Name);
        return harness.Runs.StoredRuns!.All.Single();
    }

    [Fact]
    public void Run_whose_replay_differs_opens_as_a_read_only_recording()
    {
        using var database = ArchiveDatabase.InMemory();
        using var harness = new SessionTestHarness(archive: new RunArchive(database));
        var session = RunForTwoSeconds(harness, harness.Runs.Create(SmallScenario, seed: 3));
        var lines = ReadLogLines(session);
        harness.Runs.Close(session.Name);
        var id = harness.Runs.StoredRuns!.All.Single().Id;
        database.Change(connection => connection.Execute(
            "UPDATE runs SET log_hash = 'other', events = events + 1, engine = '0.0.9'"));

        var readOnlyRun = harness.Runs.Open(id);

        Assert.Null(readOnlyRun.Controls);
        Assert.Contains("engine version 0.0.9", readOnlyRun.Restrictions.RunsDisabledReason, StringComparison.Ordinal);
        Assert.Equal(lines, ReadLogLines(readOnlyRun));
        Assert.Equal(session.Current.Head.EventNumber, readOnlyRun.SnapshotAt(long.MaxValue).EventNumber);
        Assert.Equal(session.EventAt(Instant.After(TimeSpan.FromSeconds(1))), readOnlyRun.EventAt(Instant.After(TimeSpan.FromSeconds(1))));
        Assert.Throws<RunReadOnlyException>(() => { _ = readOnlyRun.SubmitAsync(null, SessionTestHarness.CreateGet("k"), CancellationToken.None); });
        Assert.Equal("0.0.9", harness.Runs.StoredRuns.Find(id)!.Engine); // Viewing a recording does not save it again.
        harness.Runs.Close(readOnlyRun.Name);
        Assert.Null(harness.Runs.Find(readOnlyRun.Name));
    }

    [Slow]
    [Fact]
    public void Run_that_dropped_a_blocked_join_opens_as_a_read_only_recording()
    {
        using var database = ArchiveDatabase.InMemory();
        using var harness = new SessionTestHarness(archive: new RunArchive(database));
        var joins = ScenarioReader.Require("""
            dynamokv: 1
            name: joins
            cluster: { gossip: { every: 100ms } }
            faults: [{ id: x, at: 100ms, join: { node: X } }, { id: z, at: 100ms, join: { node: Z } }]
            """);
        var session = RunForTwoSeconds(harness, harness.Runs.Create(joins with { TriesChangesOnce = true }, seed: 3));
        var lines = ReadLogLines(session);
        harness.Runs.Close(session.Name);

        var reopened = harness.Runs.Open(harness.Runs.StoredRuns!.All.Single().Id);

        Assert.Null(reopened.Controls);
        Assert.Equal(lines, ReadLogLines(reopened));
    }

    [Fact]
    public void Fork_is_stored_as_a_branch_of_its_parent_run()
    {
        using var database = ArchiveDatabase.InMemory();
        using var harness = new SessionTestHarness(archive: new RunArchive(database));
        var session = RunForTwoSeconds(harness, harness.Runs.Create(SmallScenario, seed: 3));

        var fork = session.Controls!.Fork(40);
        fork.Controls!.Apply(new CrashAction(new NodeId("A"), CrashLoss.Disk));
        harness.Runs.SaveAll();

        var (branch, old) = (harness.Runs.StoredRuns!.Find(fork.ArchiveStatus.ArchiveId!.Value)!, harness.Runs.StoredRuns.Find(session.ArchiveStatus.ArchiveId!.Value)!);
        Assert.Equal((old.Id, 40L), (branch.Parent!.Value, branch.ForkEvent!.Value));
        Assert.Null(old.Parent);
        Assert.Equal(1, branch.Interventions);
    }

    [Fact]
    public void Full_disk_is_reported_and_does_not_stop_the_run()
    {
        using var folder = new TemporaryFolder();
        using var fullDatabase = ArchiveDatabase.Open(folder.Path, new ArchiveOptions { MaxPages = 1 });
        using var harness = new SessionTestHarness(archive: new RunArchive(fullDatabase));
        var session = RunForTwoSeconds(harness, harness.Runs.Create(SmallScenario, seed: 3));

        harness.Runs.SaveAll();

        // Manual actions are small enough that they may still be saved.
        Assert.DoesNotContain(harness.Runs.StoredRuns!.All, run => run.Recorded > 0);
        Assert.Contains("the disk is full", session.ArchiveStatus.Error, StringComparison.Ordinal);
        session.Controls!.StepForward();
        fullDatabase.Ask(connection => connection.Execute("PRAGMA max_page_count = 100000"));
        harness.Runs.SaveAll();
        Assert.Equal(session.LastEvent, harness.Runs.StoredRuns.Find(session.ArchiveStatus.ArchiveId!.Value)!.Recorded);
        Assert.Null(session.ArchiveStatus.Error);
    }

    [Fact]
    public void Deleting_the_stored_copy_of_an_open_run_does_not_close_the_run()
    {
        using var database = ArchiveDatabase.InMemory();
        using var harness = new SessionTestHarness(archive: new RunArchive(database));
        var session = RunForTwoSeconds(harness, harness.Runs.Create(SmallScenario, seed: 3));
        harness.Runs.SaveAll();

        Assert.True(harness.Runs.DeleteStored(session.ArchiveStatus.ArchiveId!.Value));

        Assert.Empty(harness.Runs.StoredRuns!.All);
        Assert.Null(session.ArchiveStatus.ArchiveId);
        harness.Runs.SaveAll();
        Assert.Equal(session.LastEvent, Assert.Single(harness.Runs.StoredRuns.All).Recorded);
    }

    [Fact]
    public void Run_that_never_advanced_is_not_stored()
    {
        using var database = ArchiveDatabase.InMemory();
        using (var harness = new SessionTestHarness(archive: new RunArchive(database)))
        {
            harness.Runs.Create(SmallScenario, seed: 3);
        }

        Assert.Empty(new RunArchive(database).All());
    }

    [Fact]
    public void Server_shutdown_saves_all_runs_including_the_main_run()
    {
        using var database = ArchiveDatabase.InMemory();
        using (var harness = new SessionTestHarness(archive: new RunArchive(database)))
        {
            RunForTwoSeconds(harness, harness.Runs.Create(SmallScenario, seed: 3));
            RunForTwoSeconds(harness, harness.Main);
        }

        Assert.Equal(["demo", "small"], new RunArchive(database).All().Select(run => run.Title).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Rejects_opening_an_unknown_stored_run_and_closing_the_main_run()
    {
        using var database = ArchiveDatabase.InMemory();
        using var harness = new SessionTestHarness(archive: new RunArchive(database));

        Assert.Throws<KeyNotFoundException>(() => harness.Runs.Open(7));
        Assert.Throws<ArgumentException>(() => harness.Runs.Close(RunRegistry.MainName));
        Assert.Equal(17, RunArchiveService.ParseRunId("stored-17"));
        Assert.Null(RunArchiveService.ParseRunId("run-17"));
    }

    private static IClusterSession RunForTwoSeconds(SessionTestHarness harness, IClusterSession session)
    {
        using (session.KeepAwake())
        {
            harness.Time.Advance(TimeSpan.FromSeconds(2));
        }

        return session;
    }

    private static string[] ReadLogLines(IClusterSession session) => [.. session.ReadLog(1, int.MaxValue).Select(LogLine.Format)];
}
