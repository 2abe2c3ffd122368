// Tests the SQLite store when the disk is too full to write or flush the commit log.
using Dapper;
using DynamoKv.Engine.Storage.Sqlite;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage.Sqlite;

public sealed class SqliteDiskFullFlushTests : SqliteStoreTestBase
{
    private static readonly string LongValue = new('v', 2_800);

    [Fact]
    public void Full_disk_postpones_the_flush_without_losing_rows()
    {
        using (var store = OpenStore(new() { FoldAfterRows = 10, TidyRows = 100, MaxPages = 1_000_000 }))
        {
            for (var row = 0; row < 10; row++)
            {
                CommitRow(store, row, LongValue);
            }

            store.Connection.Execute($"PRAGMA max_page_count = {GetPageCount(store) + 2}");
            CommitRow(store, 10, "short");
            store.Tidy();
            CommitRow(store, 11, "short");
            Assert.True(store.UnflushedRowCount > 10, "Expected the full disk to prevent a complete flush.");
            Assert.Equal(12, store.Scan(null, 100).Count);
            store.Connection.Execute("PRAGMA max_page_count = 1000000");
            FlushAll(store);
            AssertAllRowsPresent(store);
        }

        using var reopened = OpenStore();
        AssertAllRowsPresent(reopened);
    }

    [Theory]
    [InlineData(0)]
    [SlowData(2)]
    [SlowData(5)]
    public void Commit_that_fails_to_flush_does_not_lose_earlier_rows(int pagesLeft)
    {
        // Keep the rows below the size threshold for long rows, whose flush would be postponed instead of failing.
        var wide = new string('v', SqliteRowWriter.LargeRowBytes - 100);
        using (var store = OpenStore(new() { FoldAfterRows = 80 }))
        {
            for (var row = 0; row < 80; row++)
            {
                CommitRow(store, row, wide);
            }

            store.Connection.Execute($"PRAGMA max_page_count = {GetPageCount(store) + pagesLeft}");
            var written = 80;
            Assert.Throws<StoreFullException>(() =>
            {
                for (; written < 160; written++)
                {
                    // This row fits in the commit log, but it triggers a flush that does not fit in the table.
                    CommitRow(store, written, "short");
                }
            });
            store.Tidy();
            Assert.Equal(Enumerable.Range(0, written), GetKeyNumbers(store));
            Assert.Equal(written, store.Statistics.Keys);

            store.Connection.Execute("PRAGMA max_page_count = 1000000");
            for (; written < 160; written++)
            {
                CommitRow(store, written, "short");
            }

            FlushAll(store);
        }

        using var reopened = OpenStore();
        Assert.Equal(Enumerable.Range(0, 160).Select(row => ($"key-{row:D3}", CreateValue(row < 80 ? wide : "short"))), ScanAll(reopened));
    }

    [Theory]
    [InlineData(1_000)]
    [SlowData(10)]
    [SlowData(3)]
    public void Rows_can_be_permanently_removed_while_the_disk_is_full(int flushAfterRows)
    {
        using (var store = OpenStore(new() { MaxPages = 60, FoldAfterRows = flushAfterRows, TidyRows = 1 }))
        {
            var written = 0;
            Assert.Throws<StoreFullException>(() =>
            {
                for (; written < 1_000; written++)
                {
                    CommitRow(store, written, LongValue);
                }
            });
            for (var row = 0; row < written; row++)
            {
                store.Write(ToKey($"key-{row:D3}"), SiblingSet.Empty);
            }

            store.Commit();
            Assert.Empty(store.Scan(null, 100));
            CommitRow(store, 999, "there is room");
        }

        using (var reopened = OpenStore())
        {
            Assert.Equal([("key-999", CreateValue("there is room"))], ScanAll(reopened));
            FlushAll(reopened);
        }

        using var flushed = OpenStore();
        Assert.Equal([("key-999", CreateValue("there is room"))], ScanAll(flushed));
        Assert.Equal(1, flushed.Statistics.Keys);
    }

    [Fact]
    public void Rows_from_one_commit_can_be_removed_individually_while_the_disk_is_full()
    {
        using (var store = OpenStore(new() { MaxPages = 1_000_000 }))
        {
            for (var row = 0; row < 10; row++)
            {
                store.Write(ToKey($"key-{row:D3}"), CreateValue(LongValue));
            }

            store.Commit();
            Assert.Equal(1, store.Connection.QuerySingle<int>("SELECT count(*) FROM log"));
            store.Connection.Execute($"PRAGMA max_page_count = {GetPageCount(store)}");
            Assert.Throws<StoreFullException>(() => store.Write(ToKey("more"), CreateValue(new string('v', 20_000))));
            for (var row = 0; row < 9; row += 2)
            {
                store.Write(ToKey($"key-{row:D3}"), SiblingSet.Empty);
            }

            store.Commit();
            Assert.Equal([1, 3, 5, 7, 9], GetKeyNumbers(store));
        }

        using var reopened = OpenStore();
        Assert.Equal([1, 3, 5, 7, 9], GetKeyNumbers(reopened));
        FlushAll(reopened);
        Assert.Equal([1, 3, 5, 7, 9], GetKeyNumbers(reopened));
        Assert.Equal(5, reopened.Statistics.Keys);
    }

    private static IEnumerable<int> GetKeyNumbers(SqliteReplicaStore store) =>
        ScanAll(store).Select(row => int.Parse(row.Key.AsSpan(4), CultureInfo.InvariantCulture));

    private static void AssertAllRowsPresent(SqliteReplicaStore store)
    {
        for (var row = 0; row < 12; row++)
        {
            Assert.Equal(CreateValue(row < 10 ? LongValue : "short"), store.Read(ToKey($"key-{row:D3}")).Versions);
        }
    }

    private static void CommitRow(SqliteReplicaStore store, int row, string value)
    {
        store.Write(ToKey($"key-{row:D3}"), CreateValue(value));
        store.Commit();
    }

    private static long GetPageCount(SqliteReplicaStore store) => store.Connection.QuerySingle<long>("PRAGMA page_count");
}
