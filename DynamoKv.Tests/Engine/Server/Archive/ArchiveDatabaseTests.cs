// Tests for the SQLite database that holds the server's archive.
using Dapper;
using DynamoKv.Engine.Archive;
using DynamoKv.Tests.Storage;
using Microsoft.Data.Sqlite;

namespace DynamoKv.Tests.Archive;

public sealed class ArchiveDatabaseTests
{
    [Fact]
    public void A_new_archive_has_the_current_schema_and_can_be_reopened()
    {
        using var folder = new TemporaryFolder();
        using (ArchiveDatabase.Open(folder.Path))
        {
        }

        using var again = ArchiveDatabase.Open(folder.Path);

        Assert.Equal(ArchiveDatabase.SchemaVersion, again.Ask(connection => connection.QuerySingle<int>("PRAGMA user_version")));
        Assert.Equal(0, again.Ask(connection => connection.QuerySingle<int>("SELECT COUNT(*) FROM runs")));
        Assert.Equal("wal", again.Ask(connection => connection.QuerySingle<string>("PRAGMA journal_mode")));
    }

    [Fact]
    public void Rejects_a_database_with_a_newer_schema_version()
    {
        using var folder = new TemporaryFolder();
        using (var archive = ArchiveDatabase.Open(folder.Path))
        {
            archive.Ask(connection => connection.Execute("PRAGMA user_version = 999"));
        }

        var refused = Assert.Throws<StoreRefusedException>(() => ArchiveDatabase.Open(folder.Path));

        Assert.Contains("schema version 999", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Rejects_an_unrelated_file_without_modifying_it()
    {
        using var folder = new TemporaryFolder();
        var path = Path.Combine(folder.Path, ArchiveDatabase.FileName);
        using (var other = new SqliteConnection($"Data Source={path};Pooling=False"))
        {
            other.Execute("CREATE TABLE mine (x)");
        }

        using var text = new TemporaryFolder();
        File.WriteAllText(Path.Combine(text.Path, ArchiveDatabase.FileName), new string('x', 5_000));

        Assert.Throws<StoreRefusedException>(() => ArchiveDatabase.Open(folder.Path));
        Assert.Throws<StoreRefusedException>(() => ArchiveDatabase.Open(text.Path));

        using var verification = new SqliteConnection($"Data Source={path};Pooling=False");
        Assert.Equal(["mine"], verification.Query<string>("SELECT name FROM sqlite_schema"));
    }

    [Fact]
    public void A_failed_transaction_is_rolled_back()
    {
        using var archive = ArchiveDatabase.InMemory();
        archive.Ask(connection => connection.Execute("CREATE TABLE t (x)"));

        Assert.Throws<StoreFailedException>(() => archive.Change(connection =>
        {
            connection.Execute("INSERT INTO t VALUES (1)");
            connection.Execute("INSERT INTO nowhere VALUES (1)");
        }));
        archive.Change(connection => connection.Execute("INSERT INTO t VALUES (2)"));

        Assert.Equal([2L], archive.Ask(connection => connection.Query<long>("SELECT x FROM t").ToArray()));
    }

    [Fact]
    public void Existing_data_stays_readable_after_a_disk_full_error()
    {
        using var folder = new TemporaryFolder();
        using (var unlimited = ArchiveDatabase.Open(folder.Path))
        {
            unlimited.Ask(connection => connection.Execute("CREATE TABLE t (x); INSERT INTO t VALUES (7)"));
        }

        using var limited = ArchiveDatabase.Open(folder.Path, new ArchiveOptions { MaxPages = 1 });

        Assert.Throws<StoreFullException>(() => limited.Change(connection => connection.Execute("INSERT INTO t VALUES (randomblob(1000000))")));

        Assert.Equal([7L], limited.Ask(connection => connection.Query<long>("SELECT x FROM t").ToArray()));
    }
}
