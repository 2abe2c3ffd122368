using DynamoKv.Engine.Storage.Sqlite;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage.Sqlite;

/// <summary>Tests the runs of tombstones that key listings skip.</summary>
public sealed class SqliteTombstoneRunTests : SqliteStoreTestBase
{
    [Fact]
    public void Skipping_known_tombstones_never_hides_a_live_row()
    {
        using var store = OpenStore(new() { FoldAfterRows = 100, Durability = SqliteDurability.Normal });
        var (runs, random, skips) = (((IReplicaStore)store).TombstoneRuns!, new DeterministicRandom(1), 0);
        var keys = Enumerable.Range(100, 600).Select(number => ToKey($"k{number}")).ToList();
        keys.ForEach(key => store.Write(key, CreateTombstone()));
        for (var step = 0; step < 300; step++)
        {
            // A job is added at the edge of a run or anywhere, and is then deleted or reaped.
            Key? after = random.NextBool(0.3) ? null : keys[random.NextInt32(keys.Count)];
            var job = (random.NextBool(0.3) ? runs.Skip(after) : null) ?? keys[random.NextInt32(keys.Count)];
            store.Write(job, CreateValue("job"));
            store.Commit();

            var start = runs.Skip(after);
            var page = store.Scan(start, keys.Count);
            runs.Record(start, page);

            Assert.Equal(GetLiveKeys(store.Scan(after, keys.Count)), GetLiveKeys(page));
            skips += start == after ? 0 : 1;
            store.Write(job, random.NextBool(0.2) ? SiblingSet.Empty : CreateTombstone());
        }

        Assert.InRange(skips, 30, 300);
    }

    private static IEnumerable<Key> GetLiveKeys(IEnumerable<KeyValuePair<Key, SiblingSet>> rows) =>
        rows.Where(row => row.Value.HasLiveValue).Select(row => row.Key);
}
