using Dapper;
using DynamoKv.Engine.Storage.Sqlite;
using SQLitePCL;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage.Sqlite;

/// <summary>Tests stores that are large enough to flush through the change buffer.</summary>
public sealed class SqliteChangeBufferTests : SqliteStoreTestBase
{
    private const int KeyCount = 3_000;

    private static readonly SqliteStoreOptions Options =
        new() { Durability = SqliteDurability.Normal, FoldAfterRows = 200, TidyRows = 50 };

    private readonly SortedDictionary<Key, SiblingSet> _model = new(Utf8KeyOrder.Instance);
    private DeterministicRandom _random = new(1_996);
    private int _writeCount;

    [Slow]
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Store_matches_the_model_under_random_operations(ulong seed)
    {
        _random = new DeterministicRandom(seed);
        var roundsWithChanges = 0;
        for (var round = 0; round < 12; round++)
        {
            using var store = OpenStore(Options);
            AssertMatchesModel(store);

            // Some rounds write only a narrow band of keys, so that the ranges of different flushes do not line up.
            var (first, width) = round % 3 == 2 ? (_random.NextInt32(KeyCount - 300), 300) : (0, KeyCount);
            for (var commit = 0; commit < 40; commit++)
            {
                for (var left = _random.NextInt32(80); left > 0; left--)
                {
                    WriteRandomChange(store, first + _random.NextInt32(width));
                }

                store.Commit();
                if (_random.NextBool(0.2))
                {
                    store.Tidy();
                }
            }

            AssertMatchesModel(store);
            roundsWithChanges += CountBlocks(store) > 1 ? 1 : 0;
            store.Write(GetKey(0), CreateValue("never committed"));
        }

        Assert.InRange(roundsWithChanges, 10, 12);
    }

    [Slow]
    [Fact]
    public void Database_files_copied_during_a_merge_contain_all_committed_rows()
    {
        using var taken = new TemporaryFolder();
        using var store = OpenLoadedStore(Options);
        var oldestBlocks = new HashSet<long>();
        for (var commit = 0; commit < 60; commit++)
        {
            Overwrite(store, rows: 30);
            oldestBlocks.Add(store.Connection.QuerySingle<long>("SELECT min(id) FROM changes"));
            using var copy = SqliteStoreOpener.Open(CopyDatabaseFiles(taken.Path), Options);
            Assert.Equal(_model, copy.Scan(null, 10_000));
        }

        Assert.True(oldestBlocks.Count > 3, $"Only {oldestBlocks.Count} merges finished.");
    }

    [Slow]
    [Fact]
    public void Database_stops_growing_under_steady_overwrites()
    {
        using var store = OpenLoadedStore(Options);
        Overwrite(store, rows: 5 * KeyCount);
        var pages = GetPageCount(store);
        Overwrite(store, rows: 15 * KeyCount);

        Assert.InRange(GetPageCount(store), pages, pages * 1.1);
        Assert.InRange(SumBlockBytes(store), store.Statistics.Bytes / 4, store.Statistics.Bytes * 0.6);
    }

    [Slow]
    [Fact]
    public void Random_overwrites_write_few_pages_per_row()
    {
        const int keys = 64_000, rows = 48_000;
        using var store = OpenLoadedStore(Options with { FoldAfterRows = 4_000 }, keys);
        Overwrite(store, rows, keys, rowsPerCommit: 500);
        store.Connection.Execute("PRAGMA wal_checkpoint(TRUNCATE)");
        store.Dispose();

        using var measured = OpenStore(Options with { FoldAfterRows = 4_000, CheckpointPages = 0 });
        Overwrite(measured, rows, keys, rowsPerCommit: 500);

        // The table has about 1,500 pages, so flushing each memtable directly would write over 3,000 bytes per row.
        Assert.InRange(new FileInfo(Files.WriteAheadLog).Length / rows, 300, 1_500);
    }

    [Fact]
    public void Lookup_of_a_buffered_row_reads_one_block()
    {
        using (var loaded = OpenLoadedStore(Options))
        {
            Overwrite(loaded, rows: KeyCount);
            FlushAll(loaded);
        }

        using var store = OpenStore(Options);
        var key = GetFirstRowOfNewestBlock(store).Key;
        store.Connection.Execute("PRAGMA shrink_memory");
        raw.sqlite3_db_status(store.Connection.Handle, raw.SQLITE_DBSTATUS_CACHE_MISS, out _, out _, 1);

        Assert.Equal(_model[key], store.Read(key).Versions);

        raw.sqlite3_db_status(store.Connection.Handle, raw.SQLITE_DBSTATUS_CACHE_MISS, out var pages, out _, 1);
        Assert.InRange(pages, 1, 8);
    }

    [Slow]
    [Fact]
    public void Trickle_of_idle_flushes_does_not_accumulate_blocks()
    {
        using var store = OpenLoadedStore(Options, keys: 10 * KeyCount);
        for (var flush = 0; flush < 1_000; flush++)
        {
            Write(store, 0, CreateValue("first", ++_writeCount));
            Write(store, 10 * KeyCount, CreateValue("last", ++_writeCount));
            store.Commit();
            FlushAll(store);
        }

        // The 2,000 small blocks fall into two ranges, and a lookup checks each block in its range.
        var smallBlocks = store.Connection.QuerySingle<long>("SELECT count(*) FROM changes WHERE length(rows) < 500");
        Assert.InRange(smallBlocks, 1, 520);
        Assert.Equal(_model, store.Scan(null, 100_000));
    }

    [Slow]
    [Fact]
    public void Corrupted_change_reads_as_damaged_before_and_after_it_is_merged()
    {
        Key key;
        using (var loaded = OpenLoadedStore(Options))
        {
            Overwrite(loaded, rows: KeyCount);
            FlushAll(loaded);
            (key, var id, var block) = GetFirstRowOfNewestBlock(loaded);
            block[0] ^= 1; // The first byte of the checksum.
            loaded.Connection.Execute("UPDATE changes SET rows = @block WHERE id = @id", new { block, id });
        }

        using var store = OpenStore(Options);
        Assert.Equal(RowState.Damaged, store.Read(key).State);
        Assert.Equal(_model.Where(row => row.Key != key), store.Scan(null, 10_000));

        foreach (var number in Enumerable.Range(0, KeyCount).Where(number => GetKey(number) != key))
        {
            Write(store, number, CreateValue(new string('m', 100), ++_writeCount));
            store.Commit();
        }

        Assert.Equal(1, store.Connection.QuerySingle<long>(
            "SELECT count(*) FROM rows WHERE key = CAST(@Text AS BLOB)", new { key.Text }));
        Assert.Equal(RowState.Damaged, store.Read(key).State);
        Assert.Equal([key], store.DamagedKeys);
    }

    [Fact]
    public void Corrupted_log_row_supersedes_an_older_buffered_change()
    {
        Key key;
        using (var loaded = OpenLoadedStore(Options))
        {
            FlushAll(loaded);
            key = GetFirstRowOfNewestBlock(loaded).Key;
        }

        CommitRows((key.Text, "newer"));
        ExecuteSqlDirectly("UPDATE log SET checksum = checksum + 1");
        using var store = OpenStore(Options);
        FlushAll(store);

        Assert.Equal(RowState.Damaged, store.Read(key).State);
    }

    [Slow]
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Full_disk_loses_no_committed_row(bool hasSizeLimit)
    {
        var options = Options with { MaxPages = hasSizeLimit ? 1_000_000 : null };
        using (var store = OpenLoadedStore(options))
        {
            for (var (round, next) = (0, KeyCount); round < 8; round++)
            {
                store.Connection.Execute($"PRAGMA max_page_count = {GetPageCount(store) + round}");
                Assert.Throws<StoreFullException>(() =>
                {
                    for (var attempt = 0; attempt < 100_000; attempt++)
                    {
                        CommitOne(store, _random.NextBool(0.5) ? next++ : _random.NextInt32(next), CreateRandomValue(100));
                    }
                });
                store.Tidy();
                AssertMatchesModel(store);
            }

            var removed = Enumerable.Range(0, KeyCount).Count(number => TryRemove(store, number));

            // Without a size limit, the store detects a full disk only at the commit, so removals can fail too.
            Assert.True(!hasSizeLimit || removed > KeyCount * 0.9, $"Only {removed} rows were removed.");
            AssertMatchesModel(store);
        }

        using var reopened = OpenStore(options);
        FlushAll(reopened);
        AssertMatchesModel(reopened);
    }

    private static Key GetKey(int number) => ToKey($"key-{number:D6}");

    private static long CountBlocks(SqliteReplicaStore store) =>
        store.Connection.QuerySingle<long>("SELECT count(*) FROM changes");

    private static long SumBlockBytes(SqliteReplicaStore store) =>
        store.Connection.QuerySingle<long>("SELECT sum(length(rows)) FROM changes");

    private static long GetPageCount(SqliteReplicaStore store) =>
        store.Connection.QuerySingle<long>("PRAGMA page_count");

    private static (Key Key, long Id, byte[] Block) GetFirstRowOfNewestBlock(SqliteReplicaStore store)
    {
        var (id, block) = store.Connection.QueryFirst<(long, byte[])>("SELECT id, rows FROM changes ORDER BY id DESC");
        ReadOnlySpan<byte> rows = block;
        Assert.True(RowPack.TryReadNext(ref rows, out var row));
        return (RowCodec.DecodeKeyOrNull(row.Key)!.Value, id, block);
    }

    private SqliteReplicaStore OpenLoadedStore(SqliteStoreOptions options, int keys = KeyCount)
    {
        var store = OpenStore(options);
        for (var number = 0; number < keys; number++)
        {
            Write(store, number, CreateRandomValue(100));
            if (number % 100 == 99)
            {
                store.Commit();
            }
        }

        return store;
    }

    private void Overwrite(SqliteReplicaStore store, int rows, int keys = KeyCount, int rowsPerCommit = 30)
    {
        for (var row = 1; row <= rows; row++)
        {
            Write(store, _random.NextInt32(keys), CreateRandomValue(100));
            if (row % rowsPerCommit == 0)
            {
                store.Commit();
            }
        }
    }

    // Covers removals, tombstones, and values that are inline, in the large row table, or bypass the commit log.
    private void WriteRandomChange(SqliteReplicaStore store, int number) =>
        Write(store, number, _random.NextInt32(40) switch
        {
            < 4 => SiblingSet.Empty,
            < 6 => CreateTombstone(++_writeCount),
            6 => CreateRandomValue(SqliteRowWriter.LargeRowBytes),
            7 => CreateRandomValue(SqliteRowStore.DirectWriteThresholdBytes),
            _ => CreateRandomValue(_random.NextInt32(300)),
        });

    private SiblingSet CreateRandomValue(int length) =>
        CreateValue(new string((char)('a' + _random.NextInt32(26)), length), ++_writeCount);

    private void Write(SqliteReplicaStore store, int number, SiblingSet versions)
    {
        store.Write(GetKey(number), versions);
        UpdateModel(number, versions);
    }

    private void CommitOne(SqliteReplicaStore store, int number, SiblingSet versions)
    {
        store.Write(GetKey(number), versions);
        store.Commit();
        UpdateModel(number, versions);
    }

    private bool TryRemove(SqliteReplicaStore store, int number)
    {
        try
        {
            CommitOne(store, number, SiblingSet.Empty);
            return true;
        }
        catch (StoreFullException)
        {
            return false;
        }
    }

    private void UpdateModel(int number, SiblingSet versions)
    {
        _model.Remove(GetKey(number));
        if (!versions.IsEmpty)
        {
            _model.Add(GetKey(number), versions);
        }
    }

    private void AssertMatchesModel(SqliteReplicaStore store)
    {
        const int pageSize = 97;
        var rows = new List<KeyValuePair<Key, SiblingSet>>();
        for (var isLast = false; !isLast;)
        {
            var page = store.Scan(rows.Count == 0 ? null : rows[^1].Key, pageSize);
            rows.AddRange(page);
            isLast = page.Count < pageSize;
        }

        Assert.Equal(_model, rows);
        Assert.All(
            Enumerable.Range(0, KeyCount).Select(GetKey),
            key => Assert.Equal(_model.GetValueOrDefault(key, SiblingSet.Empty), store.Read(key).Versions));
        var weights = _model.Select(row => RowWeight.FromVersions(row.Key, row.Value)).ToList();
        Assert.Equal(
            new StoreStatistics(weights.Count, weights.Sum(row => row.Tombstones), 0, weights.Sum(row => row.Bytes)),
            store.Statistics);
    }
}
