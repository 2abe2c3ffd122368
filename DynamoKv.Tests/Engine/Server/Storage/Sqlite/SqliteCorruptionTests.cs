// Tests how the SQLite store handles rows that were corrupted on disk.
using Dapper;
using DynamoKv.Engine.Storage.Sqlite;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage.Sqlite;

public sealed class SqliteCorruptionTests : SqliteStoreTestBase
{
    // The suffixes differ by at least two bits, so a single bit flip cannot turn one key into another.
    private const string KeySuffixes = "03569";

    private static string BuildCorruptRowSql(bool isFlushed) =>
        $"UPDATE {GetTableName(isFlushed)} SET versions = CAST(substr(versions, 1, length(versions) - 1) || x'FF' AS BLOB) " +
        "WHERE key = CAST(@key AS BLOB)";

    private static string GetTableName(bool isFlushed) => isFlushed ? "rows" : "log";

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Corrupted_row_reads_as_damaged_and_is_counted_once(bool isFlushed)
    {
        CommitRowsSeparately(isFlushed, ("bad", "milk"), ("good", "bread"));
        ExecuteSqlDirectly(BuildCorruptRowSql(isFlushed), new { key = "bad" });
        using var store = OpenStore();
        Assert.Equal(new StoredRow(RowState.Damaged, SiblingSet.Empty), store.Read(ToKey("bad")));
        Assert.Equal(RowState.Damaged, store.Read(ToKey("bad")).State);
        Assert.Equal(RowState.Present, store.Read(ToKey("good")).State);
        Assert.Equal(1, store.Statistics.DamagedRows);
    }

    [Fact]
    public void Read_bypasses_the_key_filter_while_any_row_is_known_to_be_damaged()
    {
        CommitRowsSeparately(isFlushed: true, ("bad", "milk"), ("good", "bread"));
        ExecuteSqlDirectly(BuildCorruptRowSql(isFlushed: true), new { key = "bad" });
        using var store = OpenStore();
        RowState ReadWithNegativeFilter(string key) => store.Read(ToKey(key), mayHold: _ => false).State;

        Assert.Equal(RowState.Missing, ReadWithNegativeFilter("good")); // The table was not queried.
        Assert.Single(store.Scan(null, 9));
        Assert.Equal(RowState.Damaged, ReadWithNegativeFilter("bad"));
        store.Write(ToKey("bad"), CreateValue("new"));
        Assert.Equal((RowState.Present, RowState.Missing), (ReadWithNegativeFilter("bad"), ReadWithNegativeFilter("good")));
    }

    [Fact]
    public void Damaged_keys_are_listed_until_they_are_overwritten()
    {
        CommitRowsSeparately(isFlushed: true, ("b", "1"), ("a", "2"), ("c", "3"));
        ExecuteSqlDirectly(BuildCorruptRowSql(isFlushed: true), new { key = "b" });
        ExecuteSqlDirectly(BuildCorruptRowSql(isFlushed: true), new { key = "a" });
        using var store = OpenStore();
        Assert.Empty(store.DamagedKeys);
        Assert.Single(store.Scan(null, 9));
        Assert.Equal([ToKey("a"), ToKey("b")], store.DamagedKeys);
        store.Write(ToKey("a"), CreateValue("new"));
        Assert.Equal([ToKey("b")], store.DamagedKeys);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Row_stored_under_the_wrong_key_reads_as_damaged(bool isFlushed)
    {
        CommitRowsSeparately(isFlushed, ("cart", "milk"));
        ExecuteSqlDirectly($"UPDATE {GetTableName(isFlushed)} SET key = CAST('care' AS BLOB)");
        using var store = OpenStore();
        Assert.Equal(RowState.Damaged, store.Read(ToKey("care")).State);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Scan_skips_damaged_rows_and_still_fills_the_page(bool isFlushed)
    {
        CommitRowsSeparately(isFlushed, ("a", "1"), ("b", "2"), ("c", "3"));
        ExecuteSqlDirectly(BuildCorruptRowSql(isFlushed), new { key = "a" });
        using var store = OpenStore();
        Assert.Equal([new(ToKey("b"), CreateValue("2")), new(ToKey("c"), CreateValue("3"))], store.Scan(null, 2));
        Assert.Equal(1, store.Statistics.DamagedRows);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Overwriting_a_damaged_row_repairs_it(bool isFlushed)
    {
        CommitRowsSeparately(isFlushed, ("cart", "milk"));
        ExecuteSqlDirectly(BuildCorruptRowSql(isFlushed), new { key = "cart" });
        using var store = OpenStore();
        store.Read(ToKey("cart"));
        store.Write(ToKey("cart"), CreateValue("bread", 2));
        Assert.Equal(CreateValue("bread", 2), store.Read(ToKey("cart")).Versions);
        Assert.Equal(new StoreStatistics(1, 0, 1, "cartbread".Length), store.Statistics);
    }

    [Fact]
    public void Corruption_in_the_commit_log_is_reported_when_the_store_opens()
    {
        CommitRowsSeparately(isFlushed: false, ("b", "1"), ("a", "2"));
        ExecuteSqlDirectly(BuildCorruptRowSql(isFlushed: false), new { key = "b" });
        using var store = OpenStore();
        Assert.Equal([ToKey("b")], store.DamagedKeys);
        Assert.Equal(new StoreStatistics(2, 0, 1, "b1a2".Length), store.Statistics);
        Assert.Equal(RowState.Damaged, store.Read(ToKey("b")).State);
        Assert.Equal(1, store.Statistics.DamagedRows);
    }

    [Fact]
    public void Corruption_in_the_commit_log_is_ignored_if_the_row_was_overwritten()
    {
        CommitRows(("cart", "milk"));
        CommitRows(("cart", "bread"));
        ExecuteSqlDirectly("UPDATE log SET checksum = checksum + 1 WHERE id = 1");
        using var store = OpenStore();
        Assert.Equal(0, store.Statistics.DamagedRows);
        Assert.Equal(CreateValue("bread"), store.Read(ToKey("cart")).Versions);
    }

    [Theory]
    [InlineData("UPDATE log SET checksum = checksum + 1", "cart")]
    [InlineData("UPDATE log SET key = x'FF'", null)]
    public void Corrupted_row_remains_damaged_after_the_commit_log_is_flushed(string corruptionSql, string? key)
    {
        CommitRows(("cart", "milk"));
        ExecuteSqlDirectly(corruptionSql);
        OpenAndFlush();
        using var store = OpenStore();
        Assert.Empty(store.Scan(null, 9));
        Assert.Equal(new StoreStatistics(1, 0, 1, "cartmilk".Length), store.Statistics);
        Assert.Equal(key is null ? [] : [ToKey(key)], store.DamagedKeys);
    }

    [Slow]
    [Fact]
    public void Bit_flip_in_a_multi_row_commit_damages_only_one_row()
    {
        CommitRows([.. KeySuffixes.Select(name => ($"key-{name}", $"older-{name}"))]);
        OpenAndFlush();
        CommitRows([.. KeySuffixes.Select(name => ($"key-{name}", $"value-{name}"))]);
        var files = File.ReadAllBytes(Files.Database);
        var rows = ReadCommitLogRecord();
        var size = rows.Length / KeySuffixes.Length; // All rows have the same length.
        // Skip the row's statistics, which the checksum does not cover, and its lengths and key, which are corrected.
        foreach (var at in Enumerable.Range(0, rows.Length).Where(at => at % size is < 8 or >= 27))
        {
            rows[at] ^= (byte)(1 << (at % 8));
            ExecuteSqlDirectly("UPDATE log SET versions = @rows", new { rows });
            rows[at] ^= (byte)(1 << (at % 8));
            using (var store = OpenStore())
            {
                AssertOnlyOneRowIsDamaged(store, $"byte {at}", at / size);
                FlushAll(store);
            }

            using (var flushed = OpenStore())
            {
                AssertOnlyOneRowIsDamaged(flushed, $"byte {at}, folded", at / size);
            }

            File.WriteAllBytes(Files.Database, files);
        }
    }

    [Theory]
    [InlineData("log")]
    [InlineData("pack")]
    [InlineData("changes")]
    public void A_key_that_flips_to_an_overwritten_key_keeps_its_newest_value(string place)
    {
        CommitRowsSeparately(isFlushed: true, ("key-1", "older"), ("key-3", "older"));
        CommitRows(place == "log" ? [("key-1", "newer")] : [("key-1", "newer"), ("key-2", "other")]);
        if (place == "log")
        {
            ExecuteSqlDirectly("UPDATE log SET key = CAST('key-3' AS BLOB)");
        }
        else
        {
            var rows = ReadCommitLogRecord();
            rows[rows.AsSpan().IndexOf("key-1"u8) + 4] = (byte)'3';
            ExecuteSqlDirectly(
                place == "pack" ? "UPDATE log SET versions = @rows" : "DELETE FROM log; INSERT INTO changes (id, rows) VALUES (1, @rows)",
                new { rows });
        }

        CommitRows(("key-3", "newer"));

        using var store = OpenStore();
        Assert.Equal(CreateValue("newer"), store.Read(ToKey("key-1")).Versions);
        FlushAll(store);
        Assert.Equal(("key-1", CreateValue("newer")), ScanAll(store).First());
    }

    [Fact]
    public void Any_flipped_bit_in_the_lengths_or_key_of_a_packed_row_is_corrected()
    {
        var pack = new RowPack();
        pack.Add(RawRow.Create("key-100"u8, "milk"u8, default));
        var firstRowBytes = pack.Bytes.Length;
        pack.Add(RawRow.Create("key-10"u8, "bread"u8, default));

        for (var bit = 8 * 16; bit < 8 * (firstRowBytes - "milk".Length); bit++)
        {
            var bytes = pack.Bytes.ToArray();
            bytes[bit / 8] ^= (byte)(1 << (bit % 8));
            ReadOnlySpan<byte> remaining = bytes;

            Assert.True(RowPack.TryReadNext(ref remaining, out var row) && row.HasValidChecksum, $"bit {bit}");
            Assert.Equal(("key-100", bytes.Length - firstRowBytes), (Encoding.UTF8.GetString(row.Key), remaining.Length));
        }
    }

    [Fact]
    public void Corrupted_hint_can_be_listed_and_removed_but_not_read()
    {
        var target = new NodeId("B");
        using var store = OpenStore();
        store.WriteHint(new Hint(target, ToKey("cart"), CreateValue("milk"), Instant.Zero));
        store.Connection.Execute("UPDATE hints SET checksum = checksum + 1");
        Assert.Equal([ToKey("cart")], ((IReplicaStore)store).HintKeysFor(target, 9));
        Assert.Null(store.ReadHint(target, ToKey("cart")));
        store.RemoveHint(target, ToKey("cart"));
        Assert.Empty(store.HintTargets);
    }

    private byte[] ReadCommitLogRecord()
    {
        using var store = OpenStore();
        return store.Connection.QuerySingle<byte[]>("SELECT versions FROM log");
    }

    private static void AssertOnlyOneRowIsDamaged(SqliteReplicaStore store, string where, int damaged)
    {
        store.Scan(null, 100);
        for (var number = 0; number < KeySuffixes.Length; number++)
        {
            var row = store.Read(ToKey($"key-{KeySuffixes[number]}"));
            Assert.True(number == damaged != row.Versions.Equals(CreateValue($"value-{KeySuffixes[number]}")), $"{where}: key-{KeySuffixes[number]}");
        }

        Assert.True(store.Statistics.DamagedRows > 0, where);
    }

    // Commits each row separately so that each row gets its own commit log record.
    private void CommitRowsSeparately(bool isFlushed, params (string Key, string Value)[] rows)
    {
        foreach (var row in rows)
        {
            CommitRows(row);
        }

        if (isFlushed)
        {
            OpenAndFlush();
        }
    }
}
