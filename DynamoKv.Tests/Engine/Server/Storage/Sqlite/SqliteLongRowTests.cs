// Tests long rows, whose data is stored in a separate table.
using Dapper;
using DynamoKv.Engine.Storage.Sqlite;
using SQLitePCL;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage.Sqlite;

public sealed class SqliteLongRowTests : SqliteStoreTestBase
{
    private static readonly string LongValue = new('l', SqliteRowWriter.LargeRowBytes);
    private static readonly string ValueTooLargeForLog = new('u', SqliteRowStore.DirectWriteThresholdBytes);
    private static readonly NodeId B = new("B");

    [Fact]
    public void Reading_a_short_row_or_hint_does_not_load_neighboring_large_values()
    {
        var large = CreateValue(new string('v', 1 << 20));
        using (var store = OpenStore())
        {
            foreach (var name in "abcdefg")
            {
                store.Write(ToKey($"{name}"), name == 'c' ? CreateValue("short") : large);
                store.WriteHint(new Hint(B, ToKey($"{name}"), name == 'c' ? CreateValue("short") : large, Instant.Zero));
            }

            store.Commit();
            FlushAll(store);
        }

        using var cold = OpenStore();
        GetAndResetCacheMisses(cold);
        Assert.Equal(CreateValue("short"), cold.Read(ToKey("c")).Versions);
        Assert.Equal(CreateValue("short"), Assert.Single(cold.HintsOf(ToKey("c"))).Versions);
        Assert.InRange(GetAndResetCacheMisses(cold), 1, 10); // A single large value occupies 128 pages.
    }

    [Fact]
    public void Values_of_2500_bytes_have_at_most_20_percent_space_overhead()
    {
        using var store = OpenStore();
        for (var row = 0; row < 1_000; row++)
        {
            store.Write(ToKey($"key-{row * 7_919 % 1_000}"), CreateValue(new string('v', 2_500)));
        }

        store.Commit();
        FlushAll(store);

        var pages = QueryScalar(store, "pragma_page_count", "*") - QueryScalar(store, "pragma_freelist_count", "*");
        Assert.InRange(pages * 8192.0 / store.Statistics.Bytes, 1, 1.2);
    }

    [Fact]
    public void Long_row_is_deleted_when_its_key_is_removed_or_overwritten_with_a_short_value()
    {
        CommitRows(("stays", LongValue), ("shrinks", LongValue), ("goes", ValueTooLargeForLog));
        using var store = OpenStore();
        FlushAll(store);
        Assert.Equal(3, QueryScalar(store, "long_rows"));

        store.Write(ToKey("stays"), CreateValue(ValueTooLargeForLog, 2));
        store.Write(ToKey("shrinks"), CreateValue("short", 2));
        store.Write(ToKey("goes"), SiblingSet.Empty);
        store.Commit();
        FlushAll(store);

        Assert.Equal([("shrinks", CreateValue("short", 2)), ("stays", CreateValue(ValueTooLargeForLog, 2))], ScanAll(store));
        Assert.Equal(1, QueryScalar(store, "long_rows"));
    }

    [Fact]
    public void Large_value_bypasses_the_commit_log_unless_its_key_has_an_unflushed_write()
    {
        CommitRows(("waits", "short"));
        CommitRows(("new", ValueTooLargeForLog), ("waits", ValueTooLargeForLog));
        using var store = OpenStore();
        Assert.Equal([("new", CreateValue(ValueTooLargeForLog)), ("waits", CreateValue(ValueTooLargeForLog))], ScanAll(store));
        Assert.Equal((2, 1), (store.UnflushedRowCount, QueryScalar(store, "long_rows")));
    }

    [Theory]
    [InlineData("UPDATE long_rows SET checksum = checksum + 1 WHERE id = 1")]
    [InlineData("DELETE FROM long_rows WHERE id = 1")]
    [InlineData("UPDATE rows SET long_row = 2")]
    public void Damage_to_one_long_row_does_not_affect_other_rows(string corruptionSql)
    {
        CommitRows(("bad", ValueTooLargeForLog), ("good", ValueTooLargeForLog));
        ExecuteSqlDirectly(corruptionSql);
        using var store = OpenStore();
        Assert.Equal(RowState.Damaged, store.Read(ToKey("bad")).State);

        store.Write(ToKey("bad"), CreateValue(ValueTooLargeForLog, 2));

        Assert.Equal([("bad", CreateValue(ValueTooLargeForLog, 2)), ("good", CreateValue(ValueTooLargeForLog))], ScanAll(store));
    }

    [Slow]
    [Fact]
    public void Long_row_write_that_fails_on_a_full_disk_has_no_effect()
    {
        // Long keys fill pages quickly, so the disk can become full at either SQL statement.
        var key = new string('k', 900);
        foreach (var pagesLeft in Enumerable.Range(1, 24))
        {
            using var store = SqliteStoreOpener.Open(new StoreFiles(RootDirectory, new NodeId($"n{pagesLeft}")), new() { MaxPages = 1_000 });
            store.Connection.Execute($"PRAGMA max_page_count = {QueryScalar(store, "pragma_page_count", "*") + pagesLeft}");
            var written = 0;
            Assert.Throws<StoreFullException>(() =>
            {
                for (; written < 100; written++)
                {
                    store.Write(ToKey($"{key}{written}"), CreateValue(ValueTooLargeForLog));
                }
            });

            store.Commit();
            Assert.Equal((written, written, written), (ScanAll(store).Count(), store.Statistics.Keys, QueryScalar(store, "long_rows")));
        }
    }

    [Fact]
    public void Long_rows_from_schema_3_are_migrated_on_their_next_write()
    {
        var versions = CreateValue(ValueTooLargeForLog);
        var (key, target, bytes) = ("cart"u8.ToArray(), "B"u8.ToArray(), versions.Encode());
        CreateLegacyDatabase(schema: 3, versions);
        ExecuteSqlDirectly(
            "INSERT INTO hints VALUES (@target, @key, 7, 4100, @sum, @bytes)",
            new { target, key, bytes, sum = SqliteHintTable.ComputeChecksum(target, key, bytes) });

        using var store = OpenStore();
        Assert.Equal([("cart", versions)], ScanAll(store));
        Assert.Equal([new Hint(B, ToKey("cart"), versions, new Instant(7))], store.HintsFor(B, 9));

        store.Write(ToKey("cart"), CreateValue(ValueTooLargeForLog, 2));

        Assert.Equal([("cart", CreateValue(ValueTooLargeForLog, 2))], ScanAll(store));
        Assert.Equal((0, 1), (QueryScalar(store, "rows", "sum(length(versions))"), QueryScalar(store, "long_rows")));
    }

    private static long QueryScalar(SqliteReplicaStore store, string table, string expression = "count(*)") =>
        store.Connection.QuerySingle<long>($"SELECT {expression} FROM {table}");

    // Returns the number of pages read from disk since the previous call.
    private static int GetAndResetCacheMisses(SqliteReplicaStore store)
    {
        raw.sqlite3_db_status(store.Connection.Handle, raw.SQLITE_DBSTATUS_CACHE_MISS, out var pages, out _, 1);
        return pages;
    }
}
