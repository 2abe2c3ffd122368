// Tests the SQLite store on a full or failing disk.
using Dapper;
using DynamoKv.Engine.Storage.Sqlite;
using SQLitePCL;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage.Sqlite;

public sealed class SqliteFailureTests : SqliteStoreTestBase
{
    private static readonly SqliteStoreOptions SmallDiskOptions = new() { MaxPages = 40 };

    [Fact]
    public void Store_creation_can_be_retried_after_failing_on_a_full_disk()
    {
        Assert.Throws<StoreFullException>(() => OpenStore(new() { MaxPages = 3 }));
        Assert.False(File.Exists(Files.Database));

        using (var store = OpenStore())
        {
            store.Write(CreateKey(1), CreateValue("milk"));
            store.Commit();
        }

        using var reopened = OpenStore();
        Assert.Equal(CreateValue("milk"), reopened.Read(CreateKey(1)).Versions);
    }

    [Fact]
    public void New_database_uses_wal_mode_and_leaves_no_temporary_files()
    {
        using var store = OpenStore();
        Assert.Equal("wal", store.Connection.QuerySingle<string>("PRAGMA journal_mode"));
        Assert.DoesNotContain(Files.TemporaryFiles, File.Exists);
    }

    [Fact]
    public void Write_to_a_full_disk_has_no_effect()
    {
        using var store = OpenStore(SmallDiskOptions);
        var written = WriteUntilDiskIsFull(store);
        Assert.Equal(written, store.Scan(null, 1_000).Count);
        Assert.Equal(written, store.Statistics.Keys);
        Assert.Equal(RowState.Missing, store.Read(CreateKey(written)).State);
    }

    [Fact]
    public void Rows_written_before_the_disk_filled_up_can_be_committed()
    {
        int written;
        using (var store = OpenStore(SmallDiskOptions))
        {
            written = WriteUntilDiskIsFull(store);
            store.Commit();
        }

        using var reopened = OpenStore();
        Assert.Equal(written, reopened.Statistics.Keys);
        Assert.Equal(written, reopened.Scan(null, 1_000).Count);
    }

    [Fact]
    public void Store_accepts_writes_again_after_space_is_freed()
    {
        using var store = OpenStore(SmallDiskOptions);
        var written = WriteUntilDiskIsFull(store);
        store.Commit();
        for (var index = 0; index < written / 2; index++)
        {
            store.Write(CreateKey(index), DynamoKv.Engine.Versioning.SiblingSet.Empty);
        }

        store.Write(CreateKey(written), CreateValue("there is room"));
        store.Commit();
        Assert.Equal(CreateValue("there is room"), store.Read(CreateKey(written)).Versions);
    }

    [Fact]
    public void Failed_commit_throws_and_persists_no_changes()
    {
        CommitRows(("cart", "milk"));
        using (var store = OpenStore())
        {
            store.Write(ToKey("cart"), CreateValue("bread", 2));
            raw.sqlite3_commit_hook(store.Connection.Handle, _ => 1, null);
            var failure = Assert.Throws<StoreFailedException>(store.Commit);
            Assert.Matches("'node-a' could not commit.*not saved to disk", failure.Message);
            Assert.Throws<StoreFailedException>(() => store.Read(ToKey("cart")));
            Assert.Equal(new StoreStatistics(1, 0, 0, "cartmilk".Length), store.Statistics);
        }

        using var reopened = OpenStore();
        Assert.Equal([("cart", CreateValue("milk"))], ScanAll(reopened));
    }

    [Fact]
    public void Store_rejects_further_writes_after_a_write_fails()
    {
        CommitRows(("cart", "milk"));
        using var store = OpenStore();
        store.Write(ToKey("other"), CreateValue("1"));
        raw.sqlite3_progress_handler(store.Connection.Handle, 1, _ => 1, null);
        // This value is too large to buffer until the commit, so it is written immediately.
        Assert.Throws<StoreFailedException>(() => store.Write(ToKey("cart"), CreateValue(new string('v', 100_000), 2)));
        raw.sqlite3_progress_handler(store.Connection.Handle, 0, null, null);
        Assert.Throws<StoreFailedException>(() => store.Write(ToKey("cart"), CreateValue("bread", 2)));
    }

    private static Engine.Primitives.Key CreateKey(int index) => ToKey($"key-{index:D4}");

    /// <summary>Writes rows until the disk is full and returns the number of rows written.</summary>
    private static int WriteUntilDiskIsFull(SqliteReplicaStore store)
    {
        for (var index = 0; index < 1_000; index++)
        {
            try
            {
                store.Write(CreateKey(index), CreateValue(new string('v', 700)));
            }
            catch (StoreFullException)
            {
                return index;
            }
        }

        throw new InvalidOperationException("The disk was never full.");
    }
}
