using Dapper;
using DynamoKv.Engine.Archive.Experiments;
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Storage.Files;
using DynamoKv.Engine.Storage.Sqlite;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace DynamoKv.Engine.Archive;

/// <summary>
/// The SQLite database that stores runs, experiments and classes. The write-ahead log preserves committed data if the
/// process is killed. Thread-safe: access to the single connection is serialized. Several processes may share the file.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class ArchiveDatabase : IDisposable
{
    public const string FileName = "archive.db";

    private const int BusyTimeoutMilliseconds = 5_000;
    private const int JournalLimitBytes = 16 * 1024 * 1024;

    private readonly Lock _gate = new();
    private readonly SqliteConnection _connection;

    private ArchiveDatabase(SqliteConnection connection, string? path)
    {
        _connection = connection;
        Path = path;
    }

    /// <summary>The path of the database file, or null for an in-memory archive.</summary>
    public string? Path { get; }

    public static int SchemaVersion => ArchiveSchema.Migrations.Count;

    /// <summary>The version that is stored with the runs and experiments that this build produces.</summary>
    internal static string EngineVersion { get; } =
        typeof(ArchiveDatabase).Assembly.GetName().Version?.ToString(3) ?? "unknown";

    /// <summary>Opens the archive in a folder, creating it or migrating its schema if needed.</summary>
    /// <exception cref="StoreRefusedException">The file is not an archive, is corrupt or is too new.</exception>
    /// <exception cref="StoreFailedException">The file cannot be opened or the disk is full.</exception>
    public static ArchiveDatabase Open(string folder, ArchiveOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(folder);
        DirectorySync.Create(folder);
        var path = System.IO.Path.Combine(folder, FileName);
        if (!System.IO.Path.Exists(path))
        {
            PrivateFile.Open(path, FileMode.OpenOrCreate).Dispose();
        }

        return OpenFile(path, options ?? new ArchiveOptions());
    }

    public static ArchiveDatabase InMemory() => new(InitializeConnection(Connect(":memory:"), ":memory:", new ArchiveOptions()), null);

    /// <summary>Runs a query on the shared connection.</summary>
    /// <exception cref="StoreFailedException">The read failed.</exception>
    public T Ask<T>(Func<SqliteConnection, T> question)
    {
        ArgumentNullException.ThrowIfNull(question);
        lock (_gate)
        {
            try
            {
                return question(_connection);
            }
            catch (SqliteException error)
            {
                throw SqliteErrors.FromOperationError(error, "Could not read the run archive");
            }
        }
    }

    /// <summary>Runs an action in a transaction, which is rolled back if the action throws.</summary>
    /// <exception cref="StoreFullException">The disk is full.</exception>
    /// <exception cref="StoreFailedException">The write failed.</exception>
    public void Change(Action<SqliteConnection> change)
    {
        ArgumentNullException.ThrowIfNull(change);
        lock (_gate)
        {
            try
            {
                _connection.Execute("BEGIN IMMEDIATE");
                change(_connection);
                _connection.Execute("COMMIT");
            }
            catch (Exception error)
            {
                RollBack();
                if (error is SqliteException failed)
                {
                    throw SqliteErrors.FromOperationError(failed, "Could not write to the run archive");
                }

                throw;
            }
        }
    }

    public void Dispose()
    {
        lock (_gate)
        {
            _connection.Dispose();
        }
    }

    private static ArchiveDatabase OpenFile(string path, ArchiveOptions options)
    {
        try
        {
            return new ArchiveDatabase(InitializeConnection(Connect(path), path, options), path);
        }
        catch (SqliteException error)
        {
            throw error.SqliteErrorCode is raw.SQLITE_NOTADB or raw.SQLITE_CORRUPT
                ? new StoreRefusedException(
                    $"'{path}' is corrupt or is not a run archive. Move the file elsewhere so that DynamoKv can create a new archive.", error)
                : SqliteErrors.FromOperationError(error, $"Could not open '{path}'");
        }
    }

    private static SqliteConnection InitializeConnection(SqliteConnection connection, string path, ArchiveOptions options)
    {
        try
        {
            ValidateSchema(connection, path);
            connection.Execute($"""
                PRAGMA journal_mode = WAL;
                PRAGMA synchronous = NORMAL;
                PRAGMA checkpoint_fullfsync = ON;
                PRAGMA foreign_keys = ON;
                PRAGMA busy_timeout = {BusyTimeoutMilliseconds};
                PRAGMA journal_size_limit = {JournalLimitBytes};
                """);
            Migrate(connection);
            if (options.MaxPages is { } pages)
            {
                connection.Execute($"PRAGMA max_page_count = {pages}");
            }

            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    private static void ValidateSchema(SqliteConnection connection, string path)
    {
        var version = connection.QuerySingle<int>("PRAGMA user_version");
        var isOurs = connection.QuerySingle<long>("PRAGMA application_id") == ArchiveSchema.ApplicationId;
        if (!isOurs && (version > 0 || connection.QuerySingle<long>("SELECT COUNT(*) FROM sqlite_schema") > 0))
        {
            throw new StoreRefusedException(
                $"'{path}' is not a DynamoKv run archive. Move the file elsewhere so that DynamoKv can create a new archive.");
        }

        if (version > SchemaVersion)
        {
            throw new StoreRefusedException(
                $"'{path}' uses schema version {version}, but this release supports only versions up to {SchemaVersion}. Upgrade DynamoKv.");
        }
    }

    // Another process may be migrating concurrently, so read the version again under the write lock.
    private static void Migrate(SqliteConnection connection)
    {
        connection.Execute($"PRAGMA busy_timeout = {BusyTimeoutMilliseconds}; BEGIN IMMEDIATE");
        for (var version = connection.QuerySingle<int>("PRAGMA user_version"); version < SchemaVersion; version++)
        {
            connection.Execute($"{ArchiveSchema.Migrations[version]} PRAGMA user_version = {version + 1}");
        }

        connection.Execute(RunTables.EnsureDetailsTable);
        connection.Execute(ExperimentTables.EnsurePartVersionsTable);
        connection.Execute($"PRAGMA application_id = {ArchiveSchema.ApplicationId}; COMMIT");
    }

    // Pooling is disabled because a pooled connection would retain the previous user's PRAGMA settings.
    private static SqliteConnection Connect(string path)
    {
        var connection = new SqliteConnection(new SqliteConnectionStringBuilder { DataSource = path, Pooling = false, DefaultTimeout = 5 }.ConnectionString);
        connection.Open();
        return connection;
    }

    // SQLite may already have rolled back the transaction if the disk is full.
    private void RollBack()
    {
        if (_connection.IsInTransaction())
        {
            _connection.Execute("ROLLBACK");
        }
    }
}
