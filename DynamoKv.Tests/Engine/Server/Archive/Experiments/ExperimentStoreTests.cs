// Tests storing experiments in the archive.
using Dapper;
using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Archive.Experiments;
using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Archive.Experiments;

public sealed class ExperimentStoreTests
{
    [Fact]
    public void Completed_experiment_parts_survive_a_restart()
    {
        using var folder = new TemporaryFolder();
        long id;
        using (var archive = ArchiveDatabase.Open(folder.Path))
        {
            var store = new ExperimentStore(archive);
            id = store.Add("figure-3", ExperimentKind.Published, "Quick", 3, now: 1000);
            store.Mark(id, ExperimentState.Running);
            store.AddPart(id, 2, "{two}");
            store.AddPart(id, 0, "{zero}");
        }

        using var again = ArchiveDatabase.Open(folder.Path);
        var stored = new ExperimentStore(again).Find(id)!;
        Assert.Equal(
            ("figure-3", ExperimentKind.Published, "Quick", ExperimentState.Running, 3, 2, 1000L),
            (stored.Name, stored.Kind, stored.Definition, stored.State, stored.Parts, stored.Done, stored.BegunAt));
        Assert.Equal([(0, "{zero}"), (2, "{two}")], new ExperimentStore(again).Parts(id).OrderBy(one => one.Key).Select(one => (one.Key, one.Value)));
    }

    [Fact]
    public void Experiments_are_listed_newest_first_and_can_be_removed()
    {
        using var archive = ArchiveDatabase.InMemory();
        var store = new ExperimentStore(archive);
        var (first, second) = (store.Add("a", ExperimentKind.Scenario, "x", 1, 1), store.Add("b", ExperimentKind.Scenario, "y", 1, 2));
        store.AddPart(first, 0, "{}");
        Assert.Equal(["b", "a"], store.All().Select(one => one.Name));

        Assert.True(store.Remove(first));
        store.AddPart(first, 0, "{late}"); // Simulates a worker that finishes after the removal.

        Assert.False(store.Remove(first));
        Assert.Null(store.Find(first));
        Assert.Empty(store.Parts(first));
        Assert.NotNull(store.Find(second));
    }

    [Theory]
    [InlineData("UPDATE experiment_part_versions SET engine = '0.0.9' WHERE number = 1")]
    [InlineData("INSERT INTO experiment_parts (experiment, number, line) VALUES (1, 2, '{}')")] // After a rollback.
    public void Notices_a_part_that_another_version_produced(string change)
    {
        using var archive = ArchiveDatabase.InMemory();
        var store = new ExperimentStore(archive);
        var id = store.Add("a", ExperimentKind.Scenario, "x", 4, 1);
        store.AddPart(id, 0, "{}");
        store.AddPart(id, 1, "{}");
        Assert.False(store.Find(id)!.HasPartsOfOtherVersion);

        archive.Change(connection => connection.Execute(change));

        Assert.True(store.Find(id)!.HasPartsOfOtherVersion);
    }

    [Fact]
    public void A_failed_experiment_records_its_end_time_and_message()
    {
        using var archive = ArchiveDatabase.InMemory();
        var store = new ExperimentStore(archive);
        var id = store.Add("a", ExperimentKind.Scenario, "x", 1, 1);

        store.Mark(id, ExperimentState.Failed, 5, "No room.");

        var ended = store.Find(id)!;
        Assert.True(ended.IsOver);
        Assert.Equal((5L, "No room."), (ended.EndedAt!.Value, ended.Message));
    }
}
