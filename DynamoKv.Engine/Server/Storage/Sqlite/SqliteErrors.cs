using DynamoKv.Engine.Storage.Files;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>Translates SQLite exceptions into store exceptions.</summary>
internal static class SqliteErrors
{
    // SQLITE_IOERR_SHMSIZE: the WAL index could not grow, which happens when the disk is full.
    private const int WalIndexGrowthError = raw.SQLITE_IOERR | (19 << 8);

    /// <summary>Translates an error from an open store.</summary>
    /// <param name="context">The start of the message, which names the failed operation.</param>
    public static Exception FromOperationError(SqliteException error, string context) => IsDiskFull(error)
        ? new StoreFullException($"{context}: the disk is full. Free up disk space and try again.", error)
        : new StoreFailedException($"{context}: {error.Message} The database must be reopened.", error);

    public static Exception FromOpenError(SqliteException error, StoreFiles files) => error.SqliteErrorCode switch
    {
        raw.SQLITE_NOTADB => new StoreRefusedException(
            $"'{files.Database}' is not a valid database. Restore it from a backup, or move it elsewhere to start node " +
            $"'{files.Node}' with no data.",
            error),
        raw.SQLITE_CORRUPT => CreateCorruptionError(files, error.Message, error),
        raw.SQLITE_BUSY => new StoreRefusedException(
            $"'{files.Database}' is in use by another program. Close the file in that program and try again.", error),
        raw.SQLITE_READONLY => CreateReadOnlyError(files, error),
        _ => FromOperationError(error, $"Could not open '{files.Database}'"),
    };

    /// <summary>Reports damage that SQLite did not notice in the same way as damage that it did.</summary>
    public static SqliteException Corrupt(string detail) => new(detail, raw.SQLITE_CORRUPT);

    public static Exception FromFolderError(Exception error, StoreFiles files) => DiskErrors.IsFull(error)
        ? new StoreFullException($"Could not open '{files.Folder}': the disk is full. Free up disk space and try again.", error)
        : DiskErrors.IsReadOnly(error)
            ? CreateReadOnlyError(files, error)
            : new StoreRefusedException(
                $"Cannot use the data folder '{files.Folder}': {error.Message} "
                + "Choose a different folder, or give the current user write access to this one.",
                error);

    /// <summary>True if more space may help. SQLite reports an exceeded quota (EDQUOT) as an I/O error.</summary>
    public static bool MayLackSpace(Exception? error) =>
        error is SqliteException { SqliteErrorCode: raw.SQLITE_FULL or raw.SQLITE_IOERR };

    private static bool IsDiskFull(SqliteException error) =>
        error.SqliteErrorCode == raw.SQLITE_FULL || error.SqliteExtendedErrorCode == WalIndexGrowthError;

    private static StoreRefusedException CreateReadOnlyError(StoreFiles files, Exception error) => new(
        $"'{files.Folder}' is read-only. Mount the volume read-write, or choose a different data folder.", error);

    /// <summary>Creates the exception for a corrupt database, which is never overwritten automatically.</summary>
    public static StoreRefusedException CreateCorruptionError(StoreFiles files, string detail, Exception? inner = null) => new(
        $"'{files.Database}' is corrupt ({detail}). Stop the node, move its folder aside, and restart it with " +
        "--seeds to rebuild its data from the other replicas. Without other replicas, restore a backup.",
        inner);
}
