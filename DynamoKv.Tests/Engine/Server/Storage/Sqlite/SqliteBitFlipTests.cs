using Dapper;
using DynamoKv.Engine.Storage.Sqlite;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage.Sqlite;

/// <summary>Tests that damage anywhere in a database gives the right rows or an error, never fewer rows.</summary>
public sealed class SqliteBitFlipTests : SqliteStoreTestBase
{
    private const int PageBytes = 1_024, KeyCount = 300;

    private static readonly SqliteStoreOptions Options =
        new() { PageBytes = PageBytes, FoldAfterRows = 30, Durability = SqliteDurability.Normal };

    [Theory]
    [InlineData(1, 150)]
    [SlowData(2, 3_000)]
    public void A_flipped_bit_never_changes_a_read_or_a_scan_silently(int seed, int trials)
    {
        var random = new DeterministicRandom((ulong)seed);
        var (expected, intact, reported) = (Populate(random), File.ReadAllBytes(Files.Database), 0);
        for (var trial = 0; trial < trials; trial++)
        {
            // Half of the flips hit a page's header and cell pointers, which no checksum covers.
            var offset = (random.NextInt32(intact.Length / PageBytes) * PageBytes) + random.NextInt32(trial % 2 == 0 ? 24 : PageBytes);
            var damaged = intact.ToArray();
            damaged[offset] ^= (byte)(1 << random.NextInt32(8));
            File.Delete(Files.WriteAheadLog);
            File.WriteAllBytes(Files.Database, damaged);

            var rows = TryReadAndScan(expected);

            reported += rows is null ? 1 : 0;
            if (rows?.SequenceEqual(expected.Concat(expected)) == false)
            {
                Assert.Fail($"Trial {trial}: byte {offset} changed silently from {intact[offset]} to {damaged[offset]}, "
                    + $"which affected {string.Join(", ", rows.Except(expected).Select(row => row.Key))}.");
            }
        }

        Assert.InRange(reported, trials / 10, trials - 1);
    }

    [Fact]
    public void A_page_that_ends_before_a_damaged_key_does_not_skip_the_rows_behind_it()
    {
        using (var store = OpenStore(Options))
        {
            // The large values go to the table, and the small one stays in the commit log.
            store.Write(ToKey("key-1"), CreateValue(new string('x', 5_000)));
            store.Write(ToKey("key-2"), CreateValue(new string('x', 5_000)));
            store.Write(ToKey("key-3"), CreateValue("small"));
            store.Commit();
        }

        var text = File.ReadAllText(Files.Database, Encoding.Latin1);
        File.WriteAllText(Files.Database, text.Replace("key-1", "{ey-1", StringComparison.Ordinal), Encoding.Latin1);
        using var damaged = OpenStore(Options);

        Assert.Contains("out of order", Assert.Throws<StoreFailedException>(() => damaged.Scan(null, 1)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Writes_during_a_scan_cause_no_false_alarm_and_hide_no_lost_row()
    {
        var random = new DeterministicRandom(3);
        Populate(random);
        ScanWhileWriting();

        ExecuteSqlDirectly("UPDATE store SET keys = keys + 1");

        Assert.Contains("a scan found only", Assert.Throws<StoreFailedException>(ScanWhileWriting).Message, StringComparison.Ordinal);

        void ScanWhileWriting()
        {
            using var store = OpenStore(Options);
            for (Key? last = null; store.Scan(last, 20) is [_, ..] page; last = page[random.NextInt32(page.Count)].Key)
            {
                for (var write = 0; write < 20; write++)
                {
                    store.Write(ToKey($"key-{random.NextInt32(KeyCount)}"), write % 2 == 0 ? SiblingSet.Empty : CreateValue("new"));
                }

                store.Commit();
            }
        }
    }

    [Theory]
    [InlineData(null)]
    [InlineData("key-5")] // A transfer that resumes after a restart.
    [InlineData("last")]
    public void An_audited_scan_survives_retries_and_abandoned_listings(string? start)
    {
        var random = new DeterministicRandom(4);
        Populate(random);
        ScanWithRetries();

        ExecuteSqlDirectly("UPDATE store SET keys = keys + 1");

        Assert.Contains("a scan found only", Assert.Throws<StoreFailedException>(ScanWithRetries).Message, StringComparison.Ordinal);

        void ScanWithRetries()
        {
            using var store = OpenStore(Options);
            Key? last = start is null ? null : ToKey(start);
            for (var call = 0; store.ScanAudited(this, last, 20, 500) is var page && page is not []; call++)
            {
                Assert.InRange(call, 0, 1_000);
                last = page is null || call % 2 == 0 ? last : page[random.NextInt32(page.Count)].Key;
                for (var other = 0; other < 20; other++)
                {
                    store.Scan(null, 1);
                    store.Write(ToKey($"key-{random.NextInt32(KeyCount)}"), other % 2 == 0 ? SiblingSet.Empty : CreateValue("new"));
                }

                store.Commit();
            }
        }
    }

    [Fact]
    public void An_audited_scan_counts_again_after_a_retry_of_a_much_earlier_page()
    {
        CommitRows([.. Enumerable.Range(0, 5_000).Select(number => ($"{number:0000}", "milk"))]);
        using var store = OpenStore();
        var last = store.ScanAudited(this, null, 4_500, long.MaxValue)![^1].Key;
        store.Write(ToKey("0001"), SiblingSet.Empty);
        store.Write(ToKey("0002a"), CreateValue("new"));
        store.Write(ToKey("0002b"), CreateValue("new"));

        Assert.Equal(500, store.ScanAudited(this, last, 9_000, long.MaxValue)!.Count);
        Assert.Null(store.ScanAudited(this, ToKey("0009"), 9_000, long.MaxValue));
        Assert.Equal(4_990, store.ScanAudited(this, ToKey("0009"), 9_000, long.MaxValue)!.Count);
    }

    [Fact]
    public void An_audited_scan_raises_no_alarm_for_a_corrupt_row_that_is_repaired_meanwhile()
    {
        CommitRows(("a", "1"));
        ExecuteSqlDirectly("UPDATE log SET checksum = 1");
        CommitRows(("b", "2"), ("c", "3"));
        using var store = OpenStore();
        var last = Assert.Single(store.ScanAudited(this, null, 1, 500)!).Key;

        store.Write(ToKey("a"), CreateValue("1"));

        Assert.Null(store.ScanAudited(this, last, 9, 500));
        Assert.Equal(ToKey("c"), Assert.Single(store.ScanAudited(this, last, 9, 500)!).Key);
    }

    [Theory]
    [InlineData("replica.db", false)]
    [InlineData("replica.db", true)]
    [InlineData("replica.db-wal", false)]
    public void A_commit_fails_for_good_after_a_file_was_moved_or_replaced(string name, bool isReplaced)
    {
        Requires.Unix("moving an open file");
        using var stores = new SqliteStoreFactory(RootDirectory);
        var (store, path) = (stores.Open(NodeA), Path.Combine(Files.Folder, name));
        File.Move(path, path + ".moved");
        if (isReplaced)
        {
            File.Copy(path + ".moved", path);
        }

        store.Write(ToKey("cart"), CreateValue("milk"));

        Assert.Throws<StoreFailedException>(store.Commit);
        store.Dispose();
        Assert.Contains("moved or replaced", Assert.Throws<StoreRefusedException>(() => stores.Open(NodeA)).Message, StringComparison.Ordinal);
    }

    private List<KeyValuePair<Key, SiblingSet>> Populate(DeterministicRandom random)
    {
        using var store = OpenStore(Options);
        for (var write = 1; write <= 1_000; write++)
        {
            store.Write(ToKey($"key-{random.NextInt32(KeyCount)}"), CreateValue($"{write}".PadRight(write % 50 == 0 ? 2_000 : 9)));
            if (write % 5 == 0)
            {
                store.Commit();
            }
        }

        Assert.All(
            ["rows", "long_rows", "log", "changes"],
            table => Assert.NotEqual(0, store.Connection.QuerySingle<int>($"SELECT count(*) FROM {table}")));
        return [.. store.Scan(null, KeyCount)];
    }

    // Returns the results of the point reads followed by those of a scan, or null if the store reported damage.
    private List<KeyValuePair<Key, SiblingSet>>? TryReadAndScan(List<KeyValuePair<Key, SiblingSet>> expected)
    {
        try
        {
            using var store = OpenStore(Options);
            var rows = expected.ConvertAll(row => KeyValuePair.Create(row.Key, store.Read(row.Key).Versions));
            for (Key? last = null; store.Scan(last, 16) is [_, ..] page; last = page[^1].Key)
            {
                rows.AddRange(page);
            }

            return store.CorruptRowCount == 0 ? rows : null;
        }
        catch (Exception error) when (error is StoreFailedException or StoreRefusedException)
        {
            return null;
        }
    }
}
