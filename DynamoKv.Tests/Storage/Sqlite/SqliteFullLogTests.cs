// A disk without room for the log, or for folding it.
using Dapper;
using DynamoKv.Engine.Storage.Sqlite;
using static DynamoKv.Tests.Storage.Rows;

namespace DynamoKv.Tests.Storage.Sqlite;

public sealed class SqliteFullLogTests : SqliteStoreTest
{
    private static readonly string Long = new('v', 2_800);

    [Fact]
    public void A_full_disk_puts_folding_off_and_loses_nothing()
    {
        using (var store = Open(new() { FoldAfterRows = 10, TidyRows = 100, MaxPages = 1_000_000 }))
        {
            for (var row = 0; row < 10; row++)
            {
                WriteOne(store, row, Long);
            }

            store.Connection.Execute($"PRAGMA max_page_count = {PagesOf(store) + 2}");
            WriteOne(store, 10, "short");
            store.Tidy();
            WriteOne(store, 11, "short");
            Assert.True(store.Unfolded > 10, "There was room to fold everything.");
            Assert.Equal(12, store.Scan(null, 100).Count);
            store.Connection.Execute("PRAGMA max_page_count = 1000000");
            FoldAll(store);
            AssertHasAll(store);
        }

        using var reopened = Open();
        AssertHasAll(reopened);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    [InlineData(5)]
    public void A_store_without_a_largest_size_fails_the_commit_that_can_not_fold_and_keeps_all_before_it(int pagesLeft)
    {
        var wide = new string('v', SqliteRowWriter.LongBytes - 100); // long rows are put off as above
        using (var store = Open(new() { FoldAfterRows = 80 }))
        {
            for (var row = 0; row < 80; row++)
            {
                WriteOne(store, row, wide);
            }

            store.Connection.Execute($"PRAGMA max_page_count = {PagesOf(store) + pagesLeft}");
            var written = 80;
            Assert.Throws<StoreFullException>(() =>
            {
                for (; written < 160; written++)
                {
                    WriteOne(store, written, "short"); // has room in the log, where its share of the wide ones has none in the table
                }
            });
            store.Tidy();
            Assert.Equal(Enumerable.Range(0, written), Numbers(store));
            Assert.Equal(written, store.Statistics.Keys);

            store.Connection.Execute("PRAGMA max_page_count = 1000000");
            for (; written < 160; written++)
            {
                WriteOne(store, written, "short");
            }

            FoldAll(store);
        }

        using var reopened = Open();
        Assert.Equal(Enumerable.Range(0, 160).Select(row => ($"key-{row:D3}", Value(row < 80 ? wide : "short"))), All(reopened));
    }

    [Theory]
    [InlineData(1_000)]
    [InlineData(10)]
    [InlineData(3)]
    public void Rows_can_be_removed_from_a_full_disk_and_never_come_back(int foldAfterRows)
    {
        using (var store = Open(new() { MaxPages = 60, FoldAfterRows = foldAfterRows, TidyRows = 1 }))
        {
            var written = 0;
            Assert.Throws<StoreFullException>(() =>
            {
                for (; written < 1_000; written++)
                {
                    WriteOne(store, written, Long);
                }
            });
            for (var row = 0; row < written; row++)
            {
                store.Write(K($"key-{row:D3}"), SiblingSet.Empty);
            }

            store.Commit();
            Assert.Empty(store.Scan(null, 100));
            WriteOne(store, 999, "there is room");
        }

        using (var reopened = Open())
        {
            Assert.Equal([("key-999", Value("there is room"))], All(reopened));
            FoldAll(reopened);
        }

        using var folded = Open();
        Assert.Equal([("key-999", Value("there is room"))], All(folded));
        Assert.Equal(1, folded.Statistics.Keys);
    }

    [Fact]
    public void Rows_that_were_committed_together_can_be_removed_one_by_one_from_a_full_disk()
    {
        using (var store = Open(new() { MaxPages = 1_000_000 }))
        {
            for (var row = 0; row < 10; row++)
            {
                store.Write(K($"key-{row:D3}"), Value(Long));
            }

            store.Commit();
            Assert.Equal(1, store.Connection.QuerySingle<int>("SELECT count(*) FROM log"));
            store.Connection.Execute($"PRAGMA max_page_count = {PagesOf(store)}");
            Assert.Throws<StoreFullException>(() => store.Write(K("more"), Value(new string('v', 20_000))));
            for (var row = 0; row < 9; row += 2)
            {
                store.Write(K($"key-{row:D3}"), SiblingSet.Empty);
            }

            store.Commit();
            Assert.Equal([1, 3, 5, 7, 9], Numbers(store));
        }

        using var reopened = Open();
        Assert.Equal([1, 3, 5, 7, 9], Numbers(reopened));
        FoldAll(reopened);
        Assert.Equal([1, 3, 5, 7, 9], Numbers(reopened));
        Assert.Equal(5, reopened.Statistics.Keys);
    }

    private static IEnumerable<int> Numbers(SqliteReplicaStore store) =>
        All(store).Select(row => int.Parse(row.Key.AsSpan(4), CultureInfo.InvariantCulture));

    private static void AssertHasAll(SqliteReplicaStore store)
    {
        for (var row = 0; row < 12; row++)
        {
            Assert.Equal(Value(row < 10 ? Long : "short"), store.Read(K($"key-{row:D3}")).Versions);
        }
    }

    private static void WriteOne(SqliteReplicaStore store, int row, string value)
    {
        store.Write(K($"key-{row:D3}"), Value(value));
        store.Commit();
    }

    private static long PagesOf(SqliteReplicaStore store) => store.Connection.QuerySingle<long>("PRAGMA page_count");
}
