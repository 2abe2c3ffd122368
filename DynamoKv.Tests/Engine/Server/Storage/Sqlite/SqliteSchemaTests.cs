// Tests database initialization and schema migration.
using Dapper;
using DynamoKv.Engine.Storage.Sqlite;
using Microsoft.Data.Sqlite;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage.Sqlite;

public sealed class SqliteSchemaTests : SqliteStoreTestBase
{
    [Fact]
    public void Migrations_run_in_order_starting_from_the_stored_schema_version()
    {
        using var connection = new SqliteConnection("Data Source=:memory:");
        connection.Open();
        const string second = "INSERT INTO steps VALUES ('second');";
        const string third = "INSERT INTO steps VALUES ('third');";
        SqliteSchema.Migrate(connection, ["CREATE TABLE steps (name TEXT); INSERT INTO steps VALUES ('first');"]);
        SqliteSchema.Migrate(connection, ["this is never run again;", second, third]);
        Assert.Equal(["first", "second", "third"], connection.Query<string>("SELECT name FROM steps ORDER BY rowid"));
        Assert.Equal(3, SqliteSchema.GetVersion(connection));
    }

    [Theory]
    [InlineData(SqliteDurability.Full, 2, 1)]
    [InlineData(SqliteDurability.Normal, 1, 0)]
    internal void Pragmas_are_applied_every_time_the_store_opens(
        SqliteDurability durability, long synchronous, long fullFsync)
    {
        CommitRows(("cart", "milk"));
        using var store = OpenStore(new() { Durability = durability, JournalLimitBytes = 12_345, CheckpointPages = 7 });
        Assert.Equal("wal", ReadPragma<string>(store, "journal_mode"));
        Assert.Equal(synchronous, ReadPragma<long>(store, "synchronous"));
        Assert.Equal(fullFsync, ReadPragma<long>(store, "fullfsync"));
        Assert.Equal(1, ReadPragma<long>(store, "checkpoint_fullfsync"));
        Assert.Equal(12_345, ReadPragma<long>(store, "journal_size_limit"));
        Assert.Equal(7, ReadPragma<long>(store, "wal_autocheckpoint"));
        Assert.Equal(8192, ReadPragma<long>(store, "page_size"));
    }

    [Fact]
    public void Database_with_an_older_page_size_is_checkpointed_at_the_same_wal_size()
    {
        OpenStore(new() { PageBytes = 4096 }).Dispose();
        using var store = OpenStore();
        Assert.Equal((4096, 12_000), (ReadPragma<long>(store, "page_size"), ReadPragma<long>(store, "wal_autocheckpoint")));
    }

    [Fact]
    public void Read_only_use_does_not_modify_the_database_file()
    {
        CommitRows(("cart", "milk"));
        var before = File.ReadAllBytes(Files.Database);
        using (var store = OpenStore())
        {
            store.Read(ToKey("cart"));
        }

        Assert.Equal(before, File.ReadAllBytes(Files.Database));
    }

    [Fact]
    public void Store_is_marked_unclean_from_its_first_commit_until_it_is_closed()
    {
        using (var store = OpenStore())
        {
            store.Write(ToKey("cart"), CreateValue("milk"));
            store.Commit();
            Assert.Equal(0, StoreHeader.Load(store.Connection).IsClean);
        }

        using var reopened = OpenStore();
        Assert.Equal(1, StoreHeader.Load(reopened.Connection).IsClean);
    }

    private static T ReadPragma<T>(SqliteReplicaStore store, string name) =>
        store.Connection.QuerySingle<T>($"PRAGMA {name}");
}
