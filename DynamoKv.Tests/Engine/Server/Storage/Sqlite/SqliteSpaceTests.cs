using System.Runtime.Versioning;
using Dapper;
using DynamoKv.Engine.Storage.Sqlite;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage.Sqlite;

/// <summary>Tests the bounds on a store's disk space and memory, and the permissions of its files.</summary>
public sealed class SqliteSpaceTests : SqliteStoreTestBase
{
    private static readonly SqliteStoreOptions Small = new() { FoldAfterRows = 100, Durability = SqliteDurability.Normal };

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_idle_store_returns_free_space(bool isFromOlderRelease)
    {
        if (isFromOlderRelease)
        {
            CreateLegacyDatabase(6, CreateValue("milk"));
            using var old = OpenStore();
            old.Compact();
        }

        using var store = OpenStore(Small);
        Write(store, 80, CreateValue(new string('x', 100_000)));
        Write(store, 80, SiblingSet.Empty);

        FlushAll(store);
        store.Tidy();

        Assert.InRange(Directory.GetFiles(Files.Folder).Sum(file => new FileInfo(file).Length), 0, 2 << 20);
        Assert.Equal(isFromOlderRelease ? 1 : 0, ScanAll(store).Count());
    }

    [Theory]
    [InlineData(20_000)]
    [InlineData(100_000)]
    public void Large_overwrites_keep_the_change_buffer_near_a_third_of_the_data(int valueBytes)
    {
        using var store = OpenStore(Small with { FoldAfterBytes = 100_000 });
        Write(store, 3_000, CreateValue("small"));

        for (var turn = 0; turn < 6; turn++)
        {
            Write(store, 20, CreateValue(new string('x', valueBytes)), number => 2_000 + (number * 40));
        }

        var buffered = store.Connection.QuerySingle<long>("SELECT coalesce(sum(length(rows)), 0) FROM changes");
        Assert.InRange(buffered, 0, (store.Statistics.Bytes + (3_000 * 64)) / 2);
    }

    [Fact]
    public void A_bulk_load_keeps_no_rows_in_memory_and_changes_nothing_until_it_commits()
    {
        using (var store = OpenStore(Small))
        {
            Write(store, 1_000, CreateValue("old"));
            store.BeginBulkLoad();
            for (var number = 0; number < 2_000; number++)
            {
                store.Write(ToKey($"{number:0000}"), CreateValue("new"));
            }

            Assert.Equal(0, store.MemtableKeyCount);
        }

        using var reopened = OpenStore();
        Assert.Equal(Enumerable.Repeat(CreateValue("old"), 1_000), ScanAll(reopened).Select(row => row.Versions));
    }

    [Theory]
    [InlineData(10, 0, 200)]
    [InlineData(3_000, 1_000, 9_000)]
    public void The_memtable_grows_only_with_the_store(int keys, int minRows, int maxRows)
    {
        using var store = OpenStore(Small with { MaxMemtableBytes = 100 << 20 });

        Write(store, 9_000, CreateValue("small"), number => number % keys);

        Assert.InRange(store.UnflushedRowCount, minRows, maxRows);
    }

    [Fact]
    [UnsupportedOSPlatform("windows")]
    public void Only_the_owner_can_read_new_files()
    {
        Requires.Unix("file modes");
        using var store = OpenStore();

        Assert.All(
            Directory.GetFiles(Files.Folder),
            file => Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(file)));
    }

    private static void Write(SqliteReplicaStore store, int count, SiblingSet versions, Func<int, int>? getKey = null)
    {
        foreach (var batch in Enumerable.Range(0, count).Chunk(10))
        {
            Array.ForEach(batch, number => store.Write(ToKey($"{getKey?.Invoke(number) ?? number:0000}"), versions));
            store.Commit();
        }
    }
}
