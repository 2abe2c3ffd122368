using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>What the driver does not tell of a connection.</summary>
internal static class SqliteTransactions
{
    /// <summary>Whether a transaction was begun and is still open: SQLite takes one back by itself at some errors.</summary>
    public static bool IsInTransaction(this SqliteConnection connection) => raw.sqlite3_get_autocommit(connection.Handle) == 0;
}
