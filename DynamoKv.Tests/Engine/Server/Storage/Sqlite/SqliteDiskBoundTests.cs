using Dapper;
using DynamoKv.Engine.Storage.Sqlite;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage.Sqlite;

/// <summary>Tests that disk use follows the retained data in a store that is never idle.</summary>
public sealed class SqliteDiskBoundTests : SqliteStoreTestBase
{
    private const int Mebibyte = 1 << 20;

    // The manual's 100 MiB are mostly for the WAL, so the fixed part of the bound shrinks with the WAL's limit.
    private const int MemtableBytes = Mebibyte / 2, FixedBytes = 4 * Mebibyte;

    private static readonly SqliteStoreOptions Defaults = new() { Durability = SqliteDurability.Normal };

    private static readonly SqliteStoreOptions ScaledDown = Defaults with
    {
        FoldAfterRows = 1_000,
        FoldAfterBytes = MemtableBytes,
        CheckpointPages = 100,
        JournalLimitBytes = Mebibyte,
        TidyRows = 50,
    };

    private readonly Dictionary<Key, SiblingSet> _rows = [], _hints = [];
    private long _retainedBytes, _allowedBytes;

    private enum Change { Delete, Expire, Shrink, Grow, DeliverHint, MoveAway }

    [Theory]
    [InlineData(1, 100, Mebibyte, 12)]
    [SlowData(2, 100, Mebibyte, 40)]
    [SlowData(3, 100, 400, 6)]
    [SlowData(4, 2_000, 4_000, 40)]
    [SlowData(5, 4_000, 9_000, 30)]
    [SlowData(6, Mebibyte, Mebibyte, 40)]
    public void Files_stay_within_the_documented_bound(int seed, int minBytes, int maxBytes, int mebibytesPerRound)
    {
        var random = new DeterministicRandom((ulong)seed);
        using (var store = OpenStore(ScaledDown))
        {
            foreach (var change in Enum.GetValues<Change>())
            {
                var values = new List<(Key Key, int Bytes)>();
                for (long total = 0; total < mebibytesPerRound * Mebibyte; total += values[^1].Bytes + 100)
                {
                    var bytes = (int)(minBytes * Math.Pow((double)maxBytes / minBytes, random.NextDouble()));
                    values.Add((ToKey($"{random.NextUInt64():x16}"), bytes));
                }

                RunStep(store, values, value => Add(store, change, value.Key, value.Bytes));
                if (change == Change.Grow)
                {
                    RunStep(store, values, value => Write(store, value.Key, CreateSized(value.Bytes)));
                }

                // The survivors keep most pages partly in use.
                values.RemoveAll(_ => change != Change.DeliverHint && random.NextBool(0.02));
                RunStep(store, values, value => Apply(store, change, value.Key));
                if (change == Change.Delete)
                {
                    RunStep(store, values, value => Write(store, value.Key, SiblingSet.Empty));
                }
            }
        }

        using var reopened = OpenStore(ScaledDown);
        Assert.Equal(_rows, reopened.Scan(null, int.MaxValue).ToDictionary());
    }

    [Theory]
    [InlineData(100_000)]
    [SlowData(3_000)]
    public void Commits_alone_reuse_the_space_of_deleted_values(int valueBytes)
    {
        const int RoundBytes = 2 * Mebibyte;
        using var store = OpenStore(ScaledDown with { FoldAfterRows = Defaults.FoldAfterRows });
        for (var round = 0; round < 12; round++)
        {
            var keys = Enumerable.Range(0, RoundBytes / valueBytes).Select(number => ToKey($"{round}-{number}"));
            foreach (var versions in new[] { CreateSized(valueBytes), CreateTombstone(2) })
            {
                foreach (var batch in keys.Chunk(20))
                {
                    Array.ForEach(batch, key => Write(store, key, versions));
                    store.Commit();
                }
            }
        }

        Assert.InRange(GetUsedBytes(store), 0, (4 * _retainedBytes) + (4 * MemtableBytes));
    }

    [Fact]
    public void Deleting_a_large_value_frees_its_pages_in_the_same_commit()
    {
        using var store = OpenStore(Defaults);
        store.Write(ToKey("cart"), CreateSized(Mebibyte));
        store.Commit();

        store.Write(ToKey("cart"), CreateTombstone(2));
        store.Commit();

        Assert.InRange(GetUsedBytes(store), 0, Mebibyte / 4);
    }

    [Theory]
    [InlineData(2_000, 2_000)]
    [InlineData(100, 100_000)]
    public void Deletes_free_the_commit_log_with_little_temporary_space(int firstBytes, int valueBytes)
    {
        using var store = OpenStore(Defaults);
        var keys = Enumerable.Range(0, 24 * Mebibyte / valueBytes).Select(number => ToKey($"{number:00000}")).ToList();
        foreach (var batch in keys.Chunk(20))
        {
            // A large value goes to the commit log if its key is already there.
            Array.ForEach(batch.Where(_ => firstBytes != valueBytes).ToArray(), key => Put(key, firstBytes));
            Array.ForEach(batch, key => Put(key, valueBytes));
            store.Commit();
        }

        var (before, peak) = (GetUsedBytes(store), 0L);
        foreach (var batch in keys.Where((_, index) => index % 2 == 0).Chunk(keys.Count / 100))
        {
            Array.ForEach(batch, key => Write(store, key, CreateTombstone(2)));
            store.Commit();
            peak = Math.Max(peak, GetUsedBytes(store));
        }

        Assert.InRange(peak, 0, before + (2 * Mebibyte));
        Assert.InRange(GetUsedBytes(store), 0, before * 0.9);
        using var crashed = SqliteStoreOpener.Open(CopyDatabaseFiles(Path.Combine(RootDirectory, "copy")), Defaults);
        Assert.Equal(_rows, crashed.Scan(null, int.MaxValue).ToDictionary());

        void Put(Key key, int bytes) => Write(store, key, CreateSized(bytes));
    }

    private static SiblingSet CreateSized(int bytes) => CreateValue(new string('v', bytes));

    [Theory]
    [InlineData(15, 100)]
    [SlowData(8, 0)]
    [SlowData(250, 0)]
    [SlowData(15, 10_000)]
    public void Hints_take_about_the_space_that_is_charged_for_them(int keyBytes, int valueBytes)
    {
        using var store = OpenStore(Defaults);
        var (empty, random) = (GetUsedBytes(store), new DeterministicRandom(1));
        for (var number = 0; number < 3_000; number++)
        {
            var key = ToKey($"{random.NextInt32(100_000_000)}".PadRight(keyBytes, 'k'));
            var versions = CreateValue(new string('v', valueBytes));
            store.WriteHint(new Hint(NodeB, key, versions, new Instant((1L << 50) + number)));
        }

        store.Commit();

        Assert.InRange((double)(GetUsedBytes(store) - empty) / store.HintTargets[0].DiskBytes, 0.75, 1.25);
    }

    private static long GetUsedBytes(SqliteReplicaStore store) => store.Connection.QuerySingle<long>(
        """
        SELECT (page_count - freelist_count) * page_size
        FROM pragma_page_count, pragma_freelist_count, pragma_page_size
        """);

    private void Add(SqliteReplicaStore store, Change change, Key key, int bytes)
    {
        if (change == Change.DeliverHint)
        {
            store.WriteHint(new Hint(NodeB, key, CreateSized(bytes), Instant.Zero));
            Retain(_hints, key, CreateSized(bytes));
        }
        else
        {
            Write(store, key, CreateSized(change == Change.Grow ? 100 : bytes));
        }
    }

    // To the store, reaping an expired value and handing over a key are both removals without a tombstone.
    private void Apply(SqliteReplicaStore store, Change change, Key key)
    {
        if (change == Change.DeliverHint)
        {
            store.RemoveHint(NodeB, key);
            Retain(_hints, key, SiblingSet.Empty);
            return;
        }

        Write(store, key, change switch
        {
            Change.Delete => CreateTombstone(2),
            Change.Shrink => CreateSized(100),
            _ => SiblingSet.Empty,
        });
    }

    private void Write(SqliteReplicaStore store, Key key, SiblingSet versions)
    {
        store.Write(key, versions);
        Retain(_rows, key, versions);
    }

    private void Retain(Dictionary<Key, SiblingSet> model, Key key, SiblingSet versions)
    {
        _retainedBytes -= model.Remove(key, out var old) ? key.Text.Length + old.TotalValueBytes + 100 : 0;
        if (!versions.IsEmpty)
        {
            model[key] = versions;
            _retainedBytes += key.Text.Length + versions.TotalValueBytes + 100;
        }
    }

    // Writes precede every maintenance run, as on a node that is never idle.
    private void RunStep<T>(SqliteReplicaStore store, List<T> values, Action<T> write)
    {
        foreach (var interval in values.Chunk((values.Count / 10) + 1))
        {
            foreach (var batch in interval.Chunk((interval.Length / 4) + 1))
            {
                Array.ForEach(batch, write);
                store.Commit();
            }

            store.Tidy();
            var bound = (4 * _retainedBytes) + (4 * MemtableBytes) + FixedBytes;
            _allowedBytes = Math.Max(bound, _allowedBytes - (8 * Mebibyte));
            Assert.InRange(Directory.GetFiles(Files.Folder).Sum(file => new FileInfo(file).Length), 0, _allowedBytes);
        }
    }
}
