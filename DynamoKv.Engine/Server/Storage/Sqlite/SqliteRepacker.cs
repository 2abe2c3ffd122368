using Dapper;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>Turns the gaps that deleted rows leave in their pages into free pages, one range at a time.</summary>
/// <remarks>
/// SQLite frees a page only when less than a third of it is in use, so deleting every other small row frees none.
/// Removing a range and inserting it again in order fills its pages. Unlike VACUUM, that needs no second copy of the
/// data. Rows are copied verbatim, so a corrupt row stays detectable.
/// </remarks>
internal sealed class SqliteRepacker(SqliteConnection connection, SqliteCheckpointScheduler checkpoints)
{
    // A pass repeats after the data has shrunk by this fraction.
    private const int DataToDeletedRatio = 32;

    // A larger row has pages of its own. The limit also bounds the size of a step to about 2 MiB.
    private const int MaxRowBytes = 8 << 10;

    private static readonly Table[] Tables =
    [
        new("rows", "key", Start: Array.Empty<byte>(), RowsPerStep: 1_000),
        new("long_rows", "id", Start: long.MinValue, RowsPerStep: 256),
    ];

    private int _tableIndex; // The first pass is due at once, because earlier deletes are unknown.
    private object? _after;
    private long _peakBytes;

    public bool HasWork => _tableIndex < Tables.Length;

    /// <summary>Starts another pass if the last one has ended, and the data has shrunk since it began.</summary>
    /// <param name="isUrgent">True if deletes wait for space, so that the data cannot shrink any further.</param>
    public void RecordSize(long retainedBytes, bool isUrgent)
    {
        _peakBytes = Math.Max(_peakBytes, retainedBytes);
        if (!HasWork && _peakBytes - retainedBytes > (isUrgent ? 0 : _peakBytes / DataToDeletedRatio))
        {
            (_tableIndex, _peakBytes) = (0, retainedBytes);
        }
    }

    /// <summary>Repacks the next range. Call inside a transaction. A failure leaves the rows unchanged.</summary>
    public void Step()
    {
        var table = Tables[_tableIndex];
        var after = _after ?? table.Start;
        var last = connection.ExecuteScalar(
            $"SELECT max(position) FROM (SELECT {table.Order} AS position FROM {table.Name} "
            + $"WHERE {table.Order} > @after ORDER BY {table.Order} LIMIT {table.RowsPerStep})",
            new { after });
        if (last is null or DBNull)
        {
            (_tableIndex, _after) = (_tableIndex + 1, null);
            return;
        }

        checkpoints.RecordTableChange();
        Rewrite(table, after, last);
        _after = last;
    }

    private void Rewrite(Table table, object after, object last)
    {
        var range = $"{table.Order} > @after AND {table.Order} <= @last AND length(versions) <= {MaxRowBytes}";
        connection.Execute("SAVEPOINT repack");
        try
        {
            connection.Execute(
                $"""
                CREATE TEMP TABLE IF NOT EXISTS moved_{table.Name} AS SELECT * FROM {table.Name} WHERE false;
                INSERT INTO moved_{table.Name} SELECT * FROM {table.Name} WHERE {range} ORDER BY {table.Order};
                DELETE FROM {table.Name} WHERE {range};
                INSERT INTO {table.Name} SELECT * FROM moved_{table.Name} ORDER BY rowid;
                DELETE FROM moved_{table.Name};
                RELEASE repack;
                """,
                new { after, last });
        }
        catch (SqliteException error) when (connection.IsInTransaction())
        {
            connection.Execute("ROLLBACK TO repack; RELEASE repack");

            // A corrupt row can violate a column's type. Its range is skipped, and a scan reports the row.
            if (error.SqliteErrorCode != raw.SQLITE_CONSTRAINT)
            {
                throw;
            }
        }
    }

    /// <param name="Order">The column by which the table is stored.</param>
    /// <param name="Start">A value that precedes every value of that column.</param>
    private sealed record Table(string Name, string Order, object Start, int RowsPerStep);
}
