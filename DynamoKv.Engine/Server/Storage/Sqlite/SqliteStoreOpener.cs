using Dapper;
using DynamoKv.Engine.Storage.Files;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>Validates, migrates and opens a replica store. A rejected database is never modified.</summary>
internal static class SqliteStoreOpener
{
    private const int NoCheckpointOnCloseOption = 1006;

    // Tolerates brief access by another program, such as a backup tool, without failing a commit.
    private const int BusyTimeoutMilliseconds = 5_000;

    // Older SQLite versions can corrupt the WAL when resetting it with two connections open.
    private static readonly Version MinSqliteVersion = new(3, 51, 3);

    public static SqliteReplicaStore Open(StoreFiles files, SqliteStoreOptions options, IStoreRecoveryObserver? observer = null)
    {
        EnsureSupportedSqliteVersion();
        var storeLock = CreateAndLockFolder(files);
        try
        {
            options = options.Reserve?.PrepareToOpen(options) ?? options;
            CreateIfMissing(files, options);
            var connection = OpenValidatedConnection(files, options, observer);
            return OpenStore(files, connection, storeLock, options, observer);
        }
        catch (SqliteException error)
        {
            storeLock.Dispose();
            throw SqliteErrors.FromOpenError(error, files);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            storeLock.Dispose();
            throw SqliteErrors.FromFolderError(error, files);
        }
        catch
        {
            storeLock.Dispose();
            throw;
        }
    }

    private static StoreLock CreateAndLockFolder(StoreFiles files)
    {
        try
        {
            Directory.CreateDirectory(files.Folder);
            return StoreLock.Acquire(files);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw SqliteErrors.FromFolderError(error, files);
        }
    }

    internal static void EnsureSupportedSqliteVersion(Version version)
    {
        if (version < MinSqliteVersion)
        {
            throw new StoreRefusedException($"SQLite {version} has a bug that can corrupt databases. Use SQLite {MinSqliteVersion} or later.");
        }
    }

    private static void EnsureSupportedSqliteVersion()
    {
        using var closed = new SqliteConnection();
        EnsureSupportedSqliteVersion(Version.Parse(closed.ServerVersion));
    }

    private static SqliteReplicaStore OpenStore(
        StoreFiles files, SqliteConnection connection, StoreLock storeLock, SqliteStoreOptions options, IStoreRecoveryObserver? observer)
    {
        try
        {
            var header = StoreHeader.Load(connection);
            var store = new SqliteReplicaStore(files, connection, storeLock, header, options);
            var replayedRows = store.UnflushedRowCount;
            store.FlushBacklog();
            if (header.IsClean == 0)
            {
                observer?.RecoveryCompleted(files.Node, replayedRows, store.Statistics);
            }

            return store;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    // Create the database under a temporary name, so that an empty file with the final name always means data loss.
    private static void CreateIfMissing(StoreFiles files, SqliteStoreOptions options)
    {
        if (File.Exists(files.Database))
        {
            return;
        }

        if (File.Exists(files.WriteAheadLog))
        {
            throw SqliteErrors.CreateCorruptionError(files, "the database file is missing, but its write-ahead log exists");
        }

        foreach (var leftover in files.TemporaryFiles)
        {
            File.Delete(leftover);
        }

        // SQLite gives the write-ahead log the permissions of the database.
        DirectorySync.Create(files.Folder);
        PrivateFile.Open(files.TemporaryDatabase, FileMode.Create).Dispose();
        using (var connection = Connect(files.TemporaryDatabase, SqliteOpenMode.ReadWriteCreate))
        {
            EnableFullFsync(connection, options);

            // Use a rollback journal so that a full disk fails the commit. In WAL mode, the checkpoint on close would
            // fail silently.
            connection.Execute($"PRAGMA page_size = {options.PageBytes}; PRAGMA auto_vacuum = INCREMENTAL;");
            connection.Execute("PRAGMA journal_mode = DELETE; PRAGMA synchronous = FULL;");
            if (options.MaxPages is { } pages)
            {
                connection.Execute($"PRAGMA max_page_count = {pages}");
            }

            SqliteSchema.Create(connection, files.Node);
            connection.Execute("PRAGMA journal_mode = WAL");
        }

        AtomicFile.Rename(files.TemporaryDatabase, files.Database);
    }

    private static SqliteConnection OpenValidatedConnection(StoreFiles files, SqliteStoreOptions options, IStoreRecoveryObserver? observer)
    {
        var connection = Connect(files.Database, SqliteOpenMode.ReadWrite);
        try
        {
            SetCheckpointOnClose(connection, isEnabled: false);
            ValidateDatabase(connection, files, observer);
            EnableFullFsync(connection, options);
            SqliteSchema.Migrate(connection, SqliteSchema.Migrations);
            SqliteMetadataTable.Verify(connection);
            Configure(connection, options);
            SetCheckpointOnClose(connection, isEnabled: true);
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    private static void ValidateDatabase(SqliteConnection connection, StoreFiles files, IStoreRecoveryObserver? observer)
    {
        if (connection.QuerySingle<long>("PRAGMA application_id") != SqliteSchema.ApplicationId)
        {
            throw new StoreRefusedException(
                $"'{files.Database}' is not a DynamoKv database. Move it elsewhere to start node '{files.Node}' with no data.");
        }

        var version = SqliteSchema.GetVersion(connection);
        if (version > SqliteSchema.CurrentVersion)
        {
            throw new StoreRefusedException(
                $"'{files.Database}' uses schema version {version}, but this release supports only versions up to {SqliteSchema.CurrentVersion}. " +
                "Upgrade DynamoKv.");
        }

        var header = StoreHeader.Load(connection);
        if (header.Node != files.Node.Value)
        {
            throw new StoreRefusedException(
                $"'{files.Database}' belongs to node '{header.Node}', not '{files.Node}'. " +
                "Give each node its own data folder.");
        }

        if (header.IsClean == 0)
        {
            observer?.RecoveryStarted(files.Node, files.Database);
        }

        // Scans verify the main tables. A record that is missing from another table could expose an older row.
        var scopes = header.IsClean == 0 ? ["1"] : connection.Query<string>(
            "SELECT name FROM sqlite_schema WHERE name IN ('log', 'changes', 'notes')");
        if (scopes.Select(scope => connection.QueryFirst<string>($"PRAGMA quick_check({scope})"))
            .FirstOrDefault(result => result != "ok") is { } checkResult)
        {
            throw SqliteErrors.CreateCorruptionError(files, checkResult);
        }
    }

    // On macOS, fsync leaves data in the drive's cache, and only F_FULLFSYNC survives a power failure. Checkpoints need
    // it at any durability, because reordered writes could corrupt the database. Other systems ignore both pragmas.
    private static void EnableFullFsync(SqliteConnection connection, SqliteStoreOptions options) =>
        connection.Execute($"""
            PRAGMA fullfsync = {(options.Durability == SqliteDurability.Full ? "ON" : "OFF")};
            PRAGMA checkpoint_fullfsync = ON;
            """);

    private static void Configure(SqliteConnection connection, SqliteStoreOptions options)
    {
        connection.Execute($"""
            PRAGMA synchronous = {(options.Durability == SqliteDurability.Full ? "FULL" : "NORMAL")};
            PRAGMA cache_size = -{options.CacheKibibytes};
            PRAGMA journal_size_limit = {options.JournalLimitBytes};
            PRAGMA temp_store = MEMORY;
            PRAGMA busy_timeout = {BusyTimeoutMilliseconds};
            """);
        if (options.MaxPages is { } pages)
        {
            connection.Execute($"PRAGMA max_page_count = {pages}");
        }
    }

    // Pooling is disabled because a pooled connection would retain the previous user's PRAGMA settings.
    private static SqliteConnection Connect(string path, SqliteOpenMode mode)
    {
        var connection = new SqliteConnection(new SqliteConnectionStringBuilder
        {
            DataSource = path,
            Mode = mode,
            Pooling = false,
            DefaultTimeout = 5,
        }.ConnectionString);
        connection.Open();
        return connection;
    }

    private static void SetCheckpointOnClose(SqliteConnection connection, bool isEnabled) =>
        raw.sqlite3_db_config(connection.Handle, NoCheckpointOnCloseOption, isEnabled ? 0 : 1, out _);
}
