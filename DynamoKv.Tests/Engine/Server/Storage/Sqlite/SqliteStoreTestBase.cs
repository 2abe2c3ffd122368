using Dapper;
using DynamoKv.Engine.Storage.Sqlite;
using Microsoft.Data.Sqlite;
using static DynamoKv.Tests.Storage.TestRows;

namespace DynamoKv.Tests.Storage.Sqlite;

/// <summary>Base class that provides a temporary SQLite store and helpers to modify its database directly.</summary>
public abstract class SqliteStoreTestBase : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private protected string RootDirectory => _folder.Path;

    private protected StoreFiles Files => new(RootDirectory, NodeA);

    public void Dispose()
    {
        _folder.Dispose();
        GC.SuppressFinalize(this);
    }

    private protected SqliteReplicaStore OpenStore(SqliteStoreOptions? options = null) =>
        SqliteStoreOpener.Open(Files, options ?? SqliteStoreOptions.Default);

    /// <summary>Opens the store, commits the rows, and closes the store.</summary>
    private protected void CommitRows(params (string Key, string Value)[] rows)
    {
        using var store = OpenStore();
        foreach (var (key, value) in rows)
        {
            store.Write(ToKey(key), CreateValue(value));
        }

        store.Commit();
    }

    /// <summary>Opens the store, flushes its commit log to the main table, and closes the store.</summary>
    private protected void OpenAndFlush()
    {
        using var store = OpenStore();
        FlushAll(store);
    }

    private protected static void FlushAll(SqliteReplicaStore store)
    {
        for (var iteration = 0; store.UnflushedRowCount > 0; iteration++)
        {
            Assert.True(iteration < 10_000, "The commit log flush did not finish.");
            store.Tidy();
        }
    }

    /// <summary>Copies the files of the open store, as a crash would leave them.</summary>
    private protected StoreFiles CopyDatabaseFiles(string folder)
    {
        var files = new StoreFiles(folder, NodeA);
        Directory.CreateDirectory(files.Folder);
        File.Copy(Files.Database, files.Database, overwrite: true);
        File.Copy(Files.WriteAheadLog, files.WriteAheadLog, overwrite: true);
        return files;
    }

    private protected void ExecuteSqlDirectly(string sql, object? parameters = null)
    {
        using var connection = new SqliteConnection($"Data Source={Files.Database};Pooling=False");
        connection.Execute(sql, parameters);
    }

    /// <summary>Creates a database with an older schema that has one row under the key "cart".</summary>
    private protected void CreateLegacyDatabase(int schema, SiblingSet versions)
    {
        Directory.CreateDirectory(Files.Folder);
        var (key, bytes, weight) = ("cart"u8.ToArray(), versions.Encode(), RowWeight.FromVersions(ToKey("cart"), versions).Bytes);
        ExecuteSqlDirectly(
            $"""
            PRAGMA application_id = {SqliteSchema.ApplicationId}; PRAGMA user_version = {schema}; PRAGMA journal_mode = WAL;
            {string.Concat(SqliteSchema.Migrations.Take(schema))}
            INSERT INTO store VALUES (1, @node, 1, 1, 1, 0, @weight);
            INSERT INTO rows (key, checksum, tombstones, bytes, versions) VALUES (@key, @sum, 0, @weight, @bytes);
            """,
            new { node = NodeA.Value, key, bytes, weight, sum = RowCodec.ComputeChecksum(key, bytes) });
    }

    /// <summary>
    /// Asserts that opening the store fails without modifying the database, and returns the error message.
    /// </summary>
    private protected string AssertOpenIsRejected(NodeId? node = null)
    {
        var files = new StoreFiles(RootDirectory, node ?? NodeA);
        var before = File.Exists(files.Database) ? File.ReadAllBytes(files.Database) : null;
        var refusal = Assert.Throws<StoreRefusedException>(
            () => SqliteStoreOpener.Open(files, SqliteStoreOptions.Default));
        Assert.Equal(before, File.Exists(files.Database) ? File.ReadAllBytes(files.Database) : null);
        return refusal.Message;
    }

    private protected static IEnumerable<(string Key, SiblingSet Versions)> ScanAll(IReplicaStore store) =>
        store.Scan(null, 10_000).Select(row => (row.Key.Text, row.Value));
}
