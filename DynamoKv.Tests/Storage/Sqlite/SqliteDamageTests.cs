// Rows whose bytes changed on the disk.
using Dapper;
using DynamoKv.Engine.Storage.Sqlite;
using static DynamoKv.Tests.Storage.Rows;

namespace DynamoKv.Tests.Storage.Sqlite;

public sealed class SqliteDamageTests : SqliteStoreTest
{
    // Names of rows that are committed together: no changed bit makes one of another.
    private const string Names = "03569";

    private static string FlipLastByte(bool isFolded) =>
        $"UPDATE {Table(isFolded)} SET versions = CAST(substr(versions, 1, length(versions) - 1) || x'FF' AS BLOB) " +
        "WHERE key = CAST(@key AS BLOB)";

    private static string Table(bool isFolded) => isFolded ? "rows" : "log";

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_row_with_changed_bytes_is_damaged_and_counted_once(bool isFolded)
    {
        FillIn(isFolded, ("bad", "milk"), ("good", "bread"));
        Tamper(FlipLastByte(isFolded), new { key = "bad" });
        using var store = Open();
        Assert.Equal(new StoredRow(RowState.Damaged, SiblingSet.Empty), store.Read(K("bad")));
        Assert.Equal(RowState.Damaged, store.Read(K("bad")).State);
        Assert.Equal(RowState.Present, store.Read(K("good")).State);
        Assert.Equal(1, store.Statistics.DamagedRows);
    }

    [Fact]
    public void Whoever_knows_that_a_key_is_missing_is_believed_unless_rows_are_damaged()
    {
        FillIn(isFolded: true, ("bad", "milk"), ("good", "bread"));
        Tamper(FlipLastByte(isFolded: true), new { key = "bad" });
        using var store = Open();
        RowState Unknown(string key) => store.Read(K(key), mayHold: _ => false).State;

        Assert.Equal(RowState.Missing, Unknown("good")); // the table was not asked
        Assert.Single(store.Scan(null, 9));
        Assert.Equal(RowState.Damaged, Unknown("bad"));
        store.Write(K("bad"), Value("new"));
        Assert.Equal((RowState.Present, RowState.Missing), (Unknown("bad"), Unknown("good")));
    }

    [Fact]
    public void Damaged_rows_that_were_met_are_named_until_they_are_written()
    {
        FillIn(isFolded: true, ("b", "1"), ("a", "2"), ("c", "3"));
        Tamper(FlipLastByte(isFolded: true), new { key = "b" });
        Tamper(FlipLastByte(isFolded: true), new { key = "a" });
        using var store = Open();
        Assert.Empty(store.DamagedKeys);
        Assert.Single(store.Scan(null, 9));
        Assert.Equal([K("a"), K("b")], store.DamagedKeys);
        store.Write(K("a"), Value("new"));
        Assert.Equal([K("b")], store.DamagedKeys);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_row_under_another_rows_key_is_damaged(bool isFolded)
    {
        FillIn(isFolded, ("cart", "milk"));
        Tamper($"UPDATE {Table(isFolded)} SET key = CAST('card' AS BLOB)");
        using var store = Open();
        Assert.Equal(RowState.Damaged, store.Read(K("card")).State);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_scan_leaves_damaged_rows_out_and_still_fills_its_page(bool isFolded)
    {
        FillIn(isFolded, ("a", "1"), ("b", "2"), ("c", "3"));
        Tamper(FlipLastByte(isFolded), new { key = "a" });
        using var store = Open();
        Assert.Equal([new(K("b"), Value("2")), new(K("c"), Value("3"))], store.Scan(null, 2));
        Assert.Equal(1, store.Statistics.DamagedRows);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Writing_a_damaged_row_mends_it(bool isFolded)
    {
        FillIn(isFolded, ("cart", "milk"));
        Tamper(FlipLastByte(isFolded), new { key = "cart" });
        using var store = Open();
        store.Read(K("cart"));
        store.Write(K("cart"), Value("bread", 2));
        Assert.Equal(Value("bread", 2), store.Read(K("cart")).Versions);
        Assert.Equal(new StoreStatistics(1, 0, 1, "cartbread".Length), store.Statistics);
    }

    [Fact]
    public void A_damaged_row_of_the_log_is_told_when_it_is_found_at_the_opening()
    {
        FillIn(isFolded: false, ("b", "1"), ("a", "2"));
        Tamper(FlipLastByte(isFolded: false), new { key = "b" });
        using var store = Open();
        Assert.Equal([K("b")], store.DamagedKeys);
        Assert.Equal(new StoreStatistics(2, 0, 1, "b1a2".Length), store.Statistics);
        Assert.Equal(RowState.Damaged, store.Read(K("b")).State);
        Assert.Equal(1, store.Statistics.DamagedRows);
    }

    [Fact]
    public void A_damaged_row_of_the_log_that_was_written_again_harms_nobody()
    {
        Fill(("cart", "milk"));
        Fill(("cart", "bread"));
        Tamper("UPDATE log SET checksum = checksum + 1 WHERE id = 1");
        using var store = Open();
        Assert.Equal(0, store.Statistics.DamagedRows);
        Assert.Equal(Value("bread"), store.Read(K("cart")).Versions);
    }

    [Theory]
    [InlineData("UPDATE log SET checksum = checksum + 1", "cart")]
    [InlineData("UPDATE log SET key = x'FF'", null)]
    public void A_damaged_row_of_the_log_is_a_damaged_row_of_the_table_when_it_is_folded(string harm, string? key)
    {
        Fill(("cart", "milk"));
        Tamper(harm);
        Fold();
        using var store = Open();
        Assert.Empty(store.Scan(null, 9));
        Assert.Equal(new StoreStatistics(1, 0, 1, "cartmilk".Length), store.Statistics);
        Assert.Equal(key is null ? [] : [K(key)], store.DamagedKeys);
    }

    [Fact]
    public void A_bit_that_changed_among_the_rows_of_a_commit_is_noticed_and_harms_no_other_row()
    {
        Fill([.. Names.Select(name => ($"key-{name}", $"older-{name}"))]);
        Fold();
        Fill([.. Names.Select(name => ($"key-{name}", $"value-{name}"))]);
        var files = File.ReadAllBytes(Files.Database);
        var rows = TheLine();
        var size = rows.Length / Names.Length; // they are equally long
        foreach (var at in Enumerable.Range(0, rows.Length).Where(at => at % size is < 8 or >= 16)) // what a row adds to the counts is no part of its checksum
        {
            rows[at] ^= (byte)(1 << (at % 8));
            Tamper("UPDATE log SET versions = @rows", new { rows });
            rows[at] ^= (byte)(1 << (at % 8));
            using (var store = Open())
            {
                AssertIsNoticed(store, $"byte {at}", at / size);
                FoldAll(store);
            }

            using (var folded = Open())
            {
                AssertIsNoticed(folded, $"byte {at}, folded", at / size);
            }

            File.WriteAllBytes(Files.Database, files);
        }
    }

    [Fact]
    public void A_damaged_hint_is_listed_and_not_read_until_it_is_removed()
    {
        var target = new NodeId("B");
        using var store = Open();
        store.WriteHint(new Hint(target, K("cart"), Value("milk"), Instant.Zero));
        store.Connection.Execute("UPDATE hints SET checksum = checksum + 1");
        Assert.Equal([K("cart")], store.HintKeysFor(target, 9));
        Assert.Null(store.ReadHint(target, K("cart")));
        store.RemoveHint(target, K("cart"));
        Assert.Empty(store.HintTargets);
    }

    private byte[] TheLine()
    {
        using var store = Open();
        return store.Connection.QuerySingle<byte[]>("SELECT versions FROM log");
    }

    private static void AssertIsNoticed(SqliteReplicaStore store, string where, int damaged)
    {
        store.Scan(null, 100);
        for (var number = 0; number < Names.Length; number++)
        {
            var row = store.Read(K($"key-{Names[number]}"));
            Assert.True(number == damaged != row.Versions.Equals(Value($"value-{Names[number]}")), $"{where}: key-{Names[number]}");
        }

        Assert.True(store.Statistics.DamagedRows > 0, where);
    }

    // Each row in a commit of its own, so that it has a line of the log.
    private void FillIn(bool isFolded, params (string Key, string Value)[] rows)
    {
        foreach (var row in rows)
        {
            Fill(row);
        }

        if (isFolded)
        {
            Fold();
        }
    }
}
