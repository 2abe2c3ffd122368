// Tests that invalid databases are rejected on open and left unmodified.
using DynamoKv.Engine.Storage.Sqlite;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage.Sqlite;

public sealed class SqliteOpenValidationTests : SqliteStoreTestBase
{
    [Fact]
    public void Rejects_a_database_that_belongs_to_another_node()
    {
        CommitRows(("cart", "milk"));
        Directory.Move(Files.Folder, new StoreFiles(RootDirectory, NodeB).Folder);
        Assert.Contains("'node-a', not 'node-b'", AssertOpenIsRejected(NodeB), StringComparison.Ordinal);
    }

    [Fact]
    public void Error_names_the_data_folder_that_could_not_be_created()
    {
        File.WriteAllText(Files.Folder, "a file in its place");
        Assert.Contains($"data folder '{Files.Folder}'", AssertOpenIsRejected(), StringComparison.Ordinal);
    }

    [Fact]
    public void Rejects_a_database_with_a_newer_schema_version()
    {
        CommitRows(("cart", "milk"));
        ExecuteSqlDirectly("PRAGMA user_version = 99");
        Assert.Matches("schema version 99,.*up to 6[.]", AssertOpenIsRejected());
    }

    [Fact]
    public void Rejects_a_file_that_is_not_a_database()
    {
        Directory.CreateDirectory(Files.Folder);
        File.WriteAllText(Files.Database, string.Concat(Enumerable.Repeat("Dear diary, ", 500)));
        Assert.Contains("not a valid database", AssertOpenIsRejected(), StringComparison.Ordinal);
    }

    [Fact]
    public void Rejects_an_empty_database_file_without_initializing_it()
    {
        Directory.CreateDirectory(Files.Folder);
        File.WriteAllBytes(Files.Database, []);
        Assert.Contains("not a DynamoKv database", AssertOpenIsRejected(), StringComparison.Ordinal);
    }

    [Fact]
    public void Rejects_a_database_created_by_another_program()
    {
        Directory.CreateDirectory(Files.Folder);
        ExecuteSqlDirectly("CREATE TABLE diary (page TEXT)");
        Assert.Contains("not a DynamoKv database", AssertOpenIsRejected(), StringComparison.Ordinal);
    }

    [Fact]
    public void Rejects_a_write_ahead_log_without_its_database_file()
    {
        Directory.CreateDirectory(Files.Folder);
        File.WriteAllBytes(Files.WriteAheadLog, new byte[100]);
        Assert.Contains("database file is missing", AssertOpenIsRejected(), StringComparison.Ordinal);
    }

    [Fact]
    public void Rejects_a_corrupt_database_after_an_unclean_shutdown()
    {
        CommitRows([.. Enumerable.Range(0, 100).Select(index => ($"key-{index}", new string('v', 200)))]);
        ExecuteSqlDirectly("UPDATE store SET is_clean = 0");
        OverwriteLastPage();
        Assert.Contains("is corrupt", AssertOpenIsRejected(), StringComparison.Ordinal);
    }

    [Fact]
    public void Intact_database_opens_after_an_unclean_shutdown()
    {
        CommitRows(("cart", "milk"));
        ExecuteSqlDirectly("UPDATE store SET is_clean = 0");
        using var store = OpenStore();
        Assert.Equal([("cart", CreateValue("milk"))], ScanAll(store));
    }

    [Fact]
    public void Rejects_a_sqlite_library_older_than_the_minimum_version()
    {
        Assert.Throws<StoreRefusedException>(() => SqliteStoreOpener.EnsureSupportedSqliteVersion(new Version(3, 51, 2)));
        SqliteStoreOpener.EnsureSupportedSqliteVersion(new Version(3, 51, 3));
    }

    [Fact]
    public void Stale_lock_file_does_not_prevent_opening_the_store()
    {
        CommitRows(("cart", "milk"));
        File.WriteAllText(Files.LockFile, "left behind");
        using var store = OpenStore();
        Assert.Equal(1, store.Statistics.Keys);
    }

    [Fact]
    public void Partially_created_database_is_discarded_and_recreated()
    {
        Directory.CreateDirectory(Files.Folder);
        foreach (var leftover in Files.TemporaryFiles)
        {
            File.WriteAllText(leftover, "cut off");
        }

        using var store = OpenStore();
        Assert.Equal(default, store.Statistics);
        Assert.False(File.Exists(Files.TemporaryDatabase));
    }

    private void OverwriteLastPage()
    {
        using var file = File.OpenWrite(Files.Database);
        file.Seek(-SqliteStoreOptions.Default.PageBytes, SeekOrigin.End);
        file.Write([.. Enumerable.Repeat((byte)0xEE, SqliteStoreOptions.Default.PageBytes)]);
    }
}
