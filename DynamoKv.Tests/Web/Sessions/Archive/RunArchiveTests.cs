// Tests storing runs in the archive.
using Dapper;
using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Sessions.Simulation;
using Microsoft.Data.Sqlite;

namespace DynamoKv.Tests.Sessions.Archive;

public sealed class RunArchiveTests
{
    private static readonly DateTimeOffset Noon = new(2030, 1, 1, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public void A_stored_run_round_trips()
    {
        using var database = ArchiveDatabase.InMemory();
        var archive = new RunArchive(database);
        var verdict = new AssertionVerdict("a1", "siblings", Expected.Fail, VerdictOutcome.Unknown, "Nobody read \"anything\".", [3, 17]);
        var metrics = new RunMetrics { Done = 5, Failed = 1, Unknown = 0, Reads = 3, Stale = 1, MostSiblings = 2, GetP50 = 1.25 };

        var run =
            CreateStoredRun(0, 1) with
            {
                Verdicts = [verdict],
                Figures = metrics,
                Parent = 9,
                ForkEvent = 4,
                Quorum = new Quorum(5, 2, 4),
                Assertions = 7,
                StoppedBecause = "over"
            };
        var saved = archive.Save(run, "name: x\n", [RunLines.Of(1, ["one", "two"])]);

        var found = archive.Find(saved.Id)!;
        Assert.Equal((saved.Title, saved.Seed, saved.Now, saved.KeptAt), (found.Title, found.Seed, found.Now, found.KeptAt));
        Assert.Equal((9L, 4L, "over", 2L), (found.Parent!.Value, found.ForkEvent!.Value, found.StoppedBecause, found.Recorded));
        Assert.Equal(verdict.ToString(), Assert.Single(found.Verdicts).ToString());
        Assert.Equal(verdict.Lines, found.Verdicts[0].Lines);
        Assert.Equal(metrics, found.Figures);
        Assert.Equal((new Quorum(5, 2, 4), 7), (found.Quorum, found.Assertions!.Value));
        Assert.Equal("name: x\n", archive.ScenarioOf(saved.Id));
        Assert.Equal(["one", "two"], archive.LinesOf(saved.Id).SelectMany(piece => piece.Unpack()));
        Assert.True(found.Bytes > 0);
    }

    [Fact]
    public void Finding_a_run_by_name_returns_the_latest_run_with_that_name()
    {
        using var database = ArchiveDatabase.InMemory();
        var archive = new RunArchive(database);
        archive.Save(CreateStoredRun(0, 1) with { Name = "run-7" }, "a", []);
        var last = archive.Save(CreateStoredRun(0, 2) with { Name = "run-7" }, "b", []);
        archive.Save(CreateStoredRun(0, 3), "c", []);

        Assert.Equal(last.Id, archive.Find("run-7")!.Id);
        Assert.Equal("run-7", archive.Find(last.Id)!.Name);
        Assert.Null(archive.Find("run-8"));
        Assert.Equal(["run-7"], archive.Names());
    }

    [Fact]
    public void Saving_a_run_again_appends_its_new_log_lines()
    {
        using var database = ArchiveDatabase.InMemory();
        var archive = new RunArchive(database);
        var first = archive.Save(CreateStoredRun(0, 1) with { Parent = 3 }, "a", [RunLines.Of(1, ["one"])]);

        var second = archive.Save(CreateStoredRun(first.Id, 2), "b", [RunLines.Of(2, ["two", "three"])]);

        Assert.Equal(first.Id, second.Id);
        Assert.Equal(3, second.Recorded);
        Assert.Equal((Noon.AddMinutes(1), 3L), (Assert.Single(archive.All()).BegunAt, archive.Find(first.Id)!.Parent));
        Assert.Equal(["one", "two", "three"], archive.LinesOf(first.Id).SelectMany(piece => piece.Unpack()));
        Assert.Equal([2L], archive.LinesOf(first.Id, from: 3).Select(piece => piece.First));
    }

    [Fact]
    public void A_stale_save_does_not_undo_recorded_manual_actions()
    {
        using var database = ArchiveDatabase.InMemory();
        var archive = new RunArchive(database);
        const string ScenarioText = "name: x\nby_hand:\n  - { at: 1s, one }\n  - { at: 2s, two }\nassert:\n  - { a }\n";
        var saved = archive.Save(CreateStoredRun(0, 1), ScenarioText, []);

        Assert.True(archive.AppendActions(CreateStoredRun(saved.Id, 2) with { Interventions = 3, Steps = 30 }, 3, ["{ at: 3s, three }"]));
        Assert.True(archive.AppendActions(CreateStoredRun(saved.Id, 3) with { Interventions = 4, Steps = 40 }, 4, ["{ at: 4s, four }"]));
        const string ExpectedScenario = "name: x\nby_hand:\n  - { at: 1s, one }\n  - { at: 2s, two }\n  - { at: 3s, three }\n  - { at: 4s, four }\nassert:\n  - { a }\n";
        Assert.Equal(ExpectedScenario, archive.ScenarioOf(saved.Id));

        // This snapshot of the run predates the last action but is saved afterward.
        archive.Save(
            CreateStoredRun(saved.Id, 2) with { Interventions = 3, Steps = 30 },
            ScenarioText.Replace("assert", "  - { at: 3s, three }\nassert", StringComparison.Ordinal), []);

        Assert.Equal(ExpectedScenario, archive.ScenarioOf(saved.Id));
        Assert.Equal((4, 40L), (archive.Find(saved.Id)!.Interventions, archive.Find(saved.Id)!.Steps));
        Assert.True(archive.Delete(saved.Id));
        Assert.False(archive.AppendActions(CreateStoredRun(saved.Id, 4), 5, ["{ at: 5s, five }"]));
    }

    [Fact]
    public void A_run_stored_with_an_older_schema_is_migrated_and_can_be_extended()
    {
        const string ScenarioText = "name: x\nby_hand:\n  - { at: 1s, one }\n  - { at: 2s, two }\n";
        using var folder = new TemporaryFolder();
        using (var old = new SqliteConnection($"Data Source={Path.Combine(folder.Path, ArchiveDatabase.FileName)};Pooling=False"))
        {
            old.Execute(string.Concat(ArchiveSchema.Migrations.Take(4)) + $"PRAGMA user_version = 4; PRAGMA application_id = {ArchiveSchema.ApplicationId}");
            old.Execute(
                """
                INSERT INTO runs (name, title, seed, engine, begun_at, kept_at, scenario, interventions, steps, virtual_us, events, recorded, log_hash, is_over, verdicts, bytes)
                VALUES ('main', 'demo', '42', '0.1.0', 1, 2, @scenario, 2, 10, 1234567, 20, 0, 'abc', 0, '[]', 100)
                """,
                new { scenario = RunLines.Pack(ScenarioText) });
        }

        using var database = ArchiveDatabase.Open(folder.Path);
        var archive = new RunArchive(database);
        var saved = archive.Find("main")!;

        Assert.Equal((42UL, 2, "abc"), (saved.Seed, saved.Interventions, saved.LogHash));
        Assert.Equal(ScenarioText, archive.ScenarioOf(saved.Id));
        Assert.True(archive.AppendActions(saved with { Interventions = 3, Steps = 30 }, 3, ["{ at: 3s, three }"]));
        Assert.Equal(ScenarioText + "  - { at: 3s, three }\n", archive.ScenarioOf(saved.Id));
    }

    [Fact]
    public void Deleting_a_run_deletes_its_scenario_and_log_lines()
    {
        using var database = ArchiveDatabase.InMemory();
        var archive = new RunArchive(database);
        var saved = archive.Save(CreateStoredRun(0, 1), "a", [RunLines.Of(1, ["one"])]);

        Assert.True(archive.Delete(saved.Id));

        Assert.False(archive.Delete(saved.Id));
        Assert.Null(archive.Find(saved.Id));
        Assert.Null(archive.ScenarioOf(saved.Id));
        Assert.Empty(archive.LinesOf(saved.Id));
    }

    [Fact]
    [Limit("DynamoKv:Limits:MaxStoredRuns")]
    [Limit("DynamoKv:Limits:MaxStoredMebibytes")]
    [Limit("DynamoKv:Limits:MaxStoredDays")]
    public void Retention_deletes_the_oldest_runs_by_count_size_and_age()
    {
        using var database = ArchiveDatabase.InMemory();
        var archive = new RunArchive(database);
        var ids = Enumerable.Range(1, 6).Select(minute => archive.Save(CreateStoredRun(0, minute), new string('x', 10), []).Id).ToArray();
        var size = archive.Find(ids[0])!.Bytes;

        Assert.Equal(1, archive.ApplyRetention(new RunRetention { MaxRuns = 5 }, Noon.AddHours(1), ImmutableHashSet<long>.Empty));
        Assert.Equal(1, archive.ApplyRetention(new RunRetention { MaxBytes = size * 4 }, Noon.AddHours(1), ImmutableHashSet<long>.Empty));
        Assert.Equal(ids[2..].Reverse(), archive.All().Select(run => run.Id));

        Assert.Equal(1, archive.ApplyRetention(new RunRetention { MaxAge = TimeSpan.FromMinutes(56) }, Noon.AddHours(1), ImmutableHashSet.Create(ids[3])));
        Assert.Equal([ids[5], ids[4], ids[3]], archive.All().Select(run => run.Id));
        Assert.Equal(0, archive.ApplyRetention(new SimulationOptions().Retention, Noon.AddDays(89), ImmutableHashSet<long>.Empty));
        Assert.Equal(3, archive.ApplyRetention(new SimulationOptions().Retention, Noon.AddDays(91), ImmutableHashSet<long>.Empty));
    }

    [Fact]
    public void A_full_disk_throws_and_leaves_the_stored_run_unchanged()
    {
        using var folder = new TemporaryFolder();
        using var database = ArchiveDatabase.Open(folder.Path, new ArchiveOptions { MaxPages = 60 });
        var archive = new RunArchive(database);
        var saved = archive.Save(CreateStoredRun(0, 1), "small", [RunLines.Of(1, ["one"])]);
        var noise = new RunLines(2, 1, [.. Enumerable.Range(0, 400_000).Select(index => (byte)(index * 7919 >> 3))]);

        Assert.Throws<StoreFullException>(() => archive.Save(CreateStoredRun(saved.Id, 5), "larger", [noise]));

        Assert.Equal((Noon.AddMinutes(1), 1L), (archive.Find(saved.Id)!.KeptAt, archive.Find(saved.Id)!.Recorded));
        Assert.Equal("small", archive.ScenarioOf(saved.Id));
    }

    private static StoredRun CreateStoredRun(long id, int minute) => new()
    {
        Id = id,
        Title = "a run",
        Seed = ulong.MaxValue,
        Engine = "1.0",
        BegunAt = Noon.AddMinutes(minute),
        KeptAt = Noon.AddMinutes(minute),
        Interventions = 2,
        Steps = 10,
        Now = new Instant(1_234_567),
        Events = 20,
        LogHash = "abc",
    };
}
