// Tests flushing rows from the commit log to the main table.
using Dapper;
using DynamoKv.Engine.Storage.Sqlite;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage.Sqlite;

public sealed class SqliteMemtableFlushTests : SqliteStoreTestBase
{
    private const int FlushThreshold = 20;
    private const int MaxRowsPerCommit = 4;

    private static readonly SqliteStoreOptions FrequentFlushOptions = new() { Durability = SqliteDurability.Normal, FoldAfterRows = FlushThreshold, TidyRows = 3 };

    private readonly DeterministicRandom _random = new(2_007);
    private readonly SortedDictionary<Key, SiblingSet> _model = new(Utf8KeyOrder.Instance);
    private int _writeCount;

    [Fact]
    public void Row_in_the_commit_log_takes_precedence_over_the_main_table()
    {
        CommitRows(("cart", "milk"), ("other", "1"));
        OpenAndFlush();
        CommitRows(("cart", "bread"));
        using (var store = OpenStore())
        {
            Assert.Equal(1, store.UnflushedRowCount);
            Assert.Equal([("cart", CreateValue("bread")), ("other", CreateValue("1"))], ScanAll(store));
            Assert.Equal(2, store.Statistics.Keys);
        }

        OpenAndFlush();
        using var flushed = OpenStore();
        Assert.Equal([("cart", CreateValue("bread")), ("other", CreateValue("1"))], ScanAll(flushed));
    }

    [Fact]
    public void Removed_row_stays_removed_before_and_after_a_flush()
    {
        CommitRows(("cart", "milk"), ("other", "1"));
        OpenAndFlush();
        using (var store = OpenStore())
        {
            store.Write(ToKey("cart"), SiblingSet.Empty);
            store.Commit();
        }

        using (var reopened = OpenStore())
        {
            Assert.Equal(RowState.Missing, reopened.Read(ToKey("cart")).State);
            Assert.Equal([("other", CreateValue("1"))], ScanAll(reopened));
            FlushAll(reopened);
            Assert.Equal(RowState.Missing, reopened.Read(ToKey("cart")).State);
        }

        using var flushed = OpenStore();
        Assert.Equal([("other", CreateValue("1"))], ScanAll(flushed));
        Assert.Equal(1, flushed.Statistics.Keys);
    }

    [Theory]
    [InlineData(5)]
    [InlineData(1_000)]
    public void Commit_log_and_memtables_stay_within_the_row_limit(int keys)
    {
        using var store = OpenStore(FrequentFlushOptions);
        for (var commit = 0; commit < 300; commit++)
        {
            CommitRandomWrites(store, keys);
            Assert.InRange(store.MemtableKeyCount, 0, (2 * FlushThreshold) + MaxRowsPerCommit);
            Assert.InRange(CountLogRows(store), 0, (2 * FlushThreshold) + MaxRowsPerCommit);
        }

        Assert.Equal(_model, store.Scan(null, 10_000));
    }

    [Fact]
    public void Commit_log_stays_within_the_byte_limit()
    {
        using var store = OpenStore(FrequentFlushOptions with { FoldAfterRows = 1_000_000, FoldAfterBytes = 10_000 });
        for (var commit = 0; commit < 300; commit++)
        {
            CommitRandomWrites(store, 1_000);
        }

        Assert.InRange(CountLogRows(store), 1, 250);
        Assert.Equal(_model, store.Scan(null, 10_000));
    }

    [Fact]
    public void Each_commit_flushes_about_as_many_rows_as_it_writes()
    {
        using var store = OpenStore(FrequentFlushOptions with { FoldAfterRows = 1_000 });
        var maxFlushedRows = 0L;
        for (var commit = 0; commit < 1_500; commit++)
        {
            var before = CountTableRows(store);
            CommitRandomWrites(store, 1_000_000);
            maxFlushedRows = Math.Max(maxFlushedRows, CountTableRows(store) - before);
        }

        Assert.InRange(maxFlushedRows, 1, 2 * MaxRowsPerCommit);
    }

    [Fact]
    public void Frequently_overwritten_keys_are_not_flushed_to_the_table()
    {
        using var store = OpenStore(FrequentFlushOptions with { FoldAfterRows = 100 });
        for (var write = 1; write <= 1_000; write++)
        {
            store.Write(ToKey($"key-{write % 10}"), CreateValue($"{write}", write));
            store.Commit();
        }

        Assert.Equal(0, CountTableRows(store));
        Assert.InRange(CountLogRows(store), 10, 200);
    }

    [Fact]
    public void Long_rows_are_flushed_incrementally_under_frequent_overwrites()
    {
        using var store = OpenStore(FrequentFlushOptions with { FoldAfterRows = 1_000 });
        var maxFlushedRows = 0L;
        for (var write = 1; write <= 2_000; write++)
        {
            store.Write(ToKey(write <= 20 ? $"long-{write}" : "busy"), CreateValue(new string('v', write <= 20 ? 4_000 : 1), write));
            if (write % 20 == 0)
            {
                var before = CountTableRows(store);
                store.Commit();
                maxFlushedRows = Math.Max(maxFlushedRows, CountTableRows(store) - before);
            }
        }

        Assert.InRange(maxFlushedRows, 1, 2);
    }

    [Fact]
    public void Paged_scan_merges_the_table_and_the_commit_log()
    {
        using var store = OpenStore(FrequentFlushOptions);
        for (var commit = 0; commit < 60; commit++)
        {
            CommitRandomWrites(store, 60);
            var rows = new List<KeyValuePair<Key, SiblingSet>>();
            for (IReadOnlyList<KeyValuePair<Key, SiblingSet>>? page = null; page is not { Count: < 7 }; rows.AddRange(page))
            {
                page = store.Scan(rows.Count == 0 ? null : rows[^1].Key, 7);
            }

            Assert.Equal(_model, rows);
        }
    }

    [Slow]
    [Fact]
    public void Database_files_copied_after_any_commit_contain_all_committed_rows()
    {
        using var taken = new TemporaryFolder();
        var (copiesDuringFlush, copiesWithTruncatedLog) = (0, 0);
        using var store = OpenStore(FrequentFlushOptions);
        for (var commit = 0; commit < 120; commit++)
        {
            if (_random.NextBool(0.2))
            {
                store.Tidy();
            }
            else
            {
                CommitRandomWrites(store, 40);
            }

            copiesDuringFlush += CountTableRows(store) > 0 && CountLogRows(store) > 0 ? 1 : 0;
            copiesWithTruncatedLog += store.Connection.QuerySingle<long?>("SELECT min(id) FROM log") > 1 ? 1 : 0;
            using var other = SqliteStoreOpener.Open(CopyDatabaseFiles(taken.Path), FrequentFlushOptions);
            Assert.Equal(_model, other.Scan(null, 1_000));
            Assert.Equal((_model.Count, 0), (other.Statistics.Keys, other.Statistics.DamagedRows));
            FlushAll(other);
            Assert.Equal(_model, other.Scan(null, 1_000));
        }

        Assert.True(
            copiesDuringFlush > 50 && copiesWithTruncatedLog > 20,
            $"The files were copied {copiesDuringFlush} times during a flush and {copiesWithTruncatedLog} times with a truncated log.");
    }

    [Fact]
    public void Oversized_commit_log_is_flushed_when_the_store_opens()
    {
        using (var store = OpenStore())
        {
            for (var commit = 0; commit < 50; commit++)
            {
                CommitRandomWrites(store, 1_000);
            }
        }

        using var reopened = OpenStore(FrequentFlushOptions);
        Assert.Equal(0, reopened.UnflushedRowCount);
        Assert.Equal(_model, reopened.Scan(null, 1_000));
    }

    [Fact]
    public void Upgrade_from_schema_2_adds_a_commit_log()
    {
        CreateLegacyDatabase(schema: 2, CreateValue("milk"));
        using (var store = OpenStore())
        {
            Assert.Equal([("cart", CreateValue("milk"))], ScanAll(store));
            store.Write(ToKey("cart"), CreateValue("bread"));
            store.Commit();
        }

        using var reopened = OpenStore();
        Assert.Equal([("cart", CreateValue("bread"))], ScanAll(reopened));
    }

    /// <summary>Commits one to four random writes to both the store and the model.</summary>
    private void CommitRandomWrites(SqliteReplicaStore store, int keys)
    {
        for (var left = 1 + _random.NextInt32(MaxRowsPerCommit); left > 0; left--)
        {
            var key = ToKey($"key-{_random.NextInt32(keys)}");
            if (_random.NextBool(0.2))
            {
                store.Write(key, SiblingSet.Empty);
                _model.Remove(key);
            }
            else
            {
                _model[key] = CreateValue($"{++_writeCount}", _writeCount);
                store.Write(key, _model[key]);
            }
        }

        store.Commit();
    }

    private static long CountLogRows(SqliteReplicaStore store) =>
        store.Connection.QuerySingle<long>("SELECT count(*) FROM log");

    private static long CountTableRows(SqliteReplicaStore store) =>
        store.Connection.QuerySingle<long>("SELECT count(*) FROM rows");
}
