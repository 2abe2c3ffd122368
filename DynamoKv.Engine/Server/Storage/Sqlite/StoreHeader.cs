using Dapper;
using Microsoft.Data.Sqlite;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>The store's header row, which holds the owning node, incarnation and statistics.</summary>
/// <param name="Incarnation">The latest incarnation, or 0 before the first start.</param>
/// <param name="IsClean">Nonzero if the store was closed cleanly after its last commit.</param>
internal sealed record StoreHeader(string Node, long Incarnation, long IsClean, long Keys, long Tombstones, long Bytes)
{
    public StoreCounts Counts => new(Keys, Tombstones, Bytes);

    public static StoreHeader Load(SqliteConnection connection)
    {
        using var row = new SqliteStatement(
            connection, "SELECT node, incarnation, is_clean, keys, tombstones, bytes FROM store WHERE id = 1");
        return row.Step()
            ? new(Encoding.UTF8.GetString(row.GetBlob(0)), row.GetInt64(1), row.GetInt64(2), row.GetInt64(3),
                row.GetInt64(4), row.GetInt64(5))
            : throw SqliteErrors.Corrupt("its header row is missing");
    }

    /// <summary>Records a clean shutdown, so that the next open need neither check nor count anything.</summary>
    public static void TryMarkClean(SqliteConnection connection, SqliteHintTable hints, long incarnation)
    {
        try
        {
            hints.SaveTotals(incarnation);
            connection.Execute("UPDATE store SET is_clean = 1");
        }
        catch (SqliteException)
        {
            // Safe to ignore: without the clean-shutdown flag, the next open just runs an integrity check.
        }
    }
}
