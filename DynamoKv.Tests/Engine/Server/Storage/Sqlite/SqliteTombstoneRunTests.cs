using DynamoKv.Engine.Listings;
using DynamoKv.Engine.Storage.Sqlite;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage.Sqlite;

/// <summary>Tests the runs of tombstones that key listings skip.</summary>
public sealed class SqliteTombstoneRunTests : SqliteStoreTestBase
{
    private static readonly List<Key> Keys = [.. Enumerable.Range(1_000, 3_000).Select(number => ToKey($"k{number}"))];

    [Fact]
    public void Skipping_known_tombstones_never_hides_a_live_row()
    {
        using var store = OpenDrainedQueue();
        var (random, live) = (new DeterministicRandom(1), new SortedSet<Key>(Utf8KeyOrder.Instance));
        for (var step = 0; step < 300; step++)
        {
            var added = Keys[random.NextInt32(Keys.Count)];
            store.Write(added, CreateValue("job"));
            live.Add(added);
            foreach (var done in live.Where(_ => random.NextBool(0.1)).ToList())
            {
                store.Write(done, random.NextBool(0.2) ? SiblingSet.Empty : CreateTombstone());
                live.Remove(done);
            }

            store.Commit();
            Key? after = random.NextBool(0.3) ? null : Keys[random.NextInt32(Keys.Count)];
            var limit = 1 + random.NextInt32(20);

            var page = List(store, after, limit);

            var expected = live.Where(key => after is not { } start || live.Comparer.Compare(key, start) > 0);
            Assert.Equal(expected.Take(limit), page.Rows.Select(row => row.Key));
        }
    }

    [Theory]
    [InlineData(0)]
    [InlineData(30)]
    public void Polling_a_queue_with_random_names_does_not_read_its_finished_jobs_again(int waitingJobs)
    {
        using var store = OpenDrainedQueue();
        var random = new DeterministicRandom(1);
        for (var number = 0; number < waitingJobs; number++)
        {
            store.Write(ToKey($"{Keys[number * 100]}-waiting"), CreateValue("job"));
        }

        Assert.Equal(Keys.Count + waitingJobs, List(store, null, 1_000).Scan!.Rows);
        for (var round = 0; round < 50; round++)
        {
            var job = ToKey($"{Keys[random.NextInt32(Keys.Count)]}-{round}");
            store.Write(job, CreateValue("job"));

            var page = List(store, null, 1_000);

            Assert.Equal(waitingJobs + 1, page.Rows.Length);
            Assert.InRange(page.Scan!.Rows, 1, waitingJobs + 2);
            store.Write(job, CreateTombstone());
        }
    }

    [Fact]
    public void A_burst_of_jobs_that_overflows_a_run_is_listed_whole()
    {
        using var store = OpenDrainedQueue();
        Assert.Empty(List(store, null, 10).Rows);

        Keys[500..2_000].ForEach(key => store.Write(key, CreateValue("job")));

        Assert.Equal(Keys[500..2_000], List(store, null, Keys.Count).Rows.Select(row => row.Key));
    }

    private static RowPage List(IReplicaStore store, Key? after, int limit)
    {
        var filter = new RowFilter(Instant.Zero, null, null, KeepsValues: false);
        var query = new RowQuery(after, "k", limit) { IsKeyListing = true, Filter = filter };
        return new RowPageScan(query, ListingBudget.Unlimited)
            .Complete(scan => scan.Read(new DiskReader(store), VersionRules.For(VersionMode.Dotted)))!;
    }

    private SqliteReplicaStore OpenDrainedQueue()
    {
        var store = OpenStore(new() { FoldAfterRows = 100, Durability = SqliteDurability.Normal });
        Keys.ForEach(key => store.Write(key, CreateTombstone()));
        store.Commit();
        return store;
    }
}
