using Dapper;
using Microsoft.Data.Sqlite;

namespace DynamoKv.Engine.Storage.Sqlite.Reserve;

/// <summary>Reports an open database's usage to the reserve, as rarely as the written bytes allow.</summary>
internal sealed class SqliteSpaceMeter(
    DiskReserve reserve, SqliteConnection connection, SqliteRowStore rows, SqliteCheckpointScheduler checkpoints,
    Func<StoreCounts> getCounts)
{
    // Unmeasured writes can take at most this fraction of the reserve, plus one value.
    private const int MeasurementsPerReserve = 32;

    // Bounds the WAL space of one transaction, in which each row can change a different page.
    private const int RowsPerStep = 256;

    private static readonly TimeSpan MaxAge = TimeSpan.FromMilliseconds(250);

    private readonly long _pageBytes = connection.QuerySingle<long>("PRAGMA page_size");
    private long _measuredAt, _bytesUntilMeasurement, _uncommittedBytes, _rowsSinceFlush;

    public ReserveLevel ReserveLevel
    {
        get
        {
            // Every write asks for the level, so only the first write of a transaction reads the clock.
            if (_uncommittedBytes == 0 || _bytesUntilMeasurement <= 0)
            {
                MeasureIfDue();
            }

            return reserve.ReserveLevel;
        }
    }

    /// <summary>True while the reserve is enabled and the disk is nearly full or full.</summary>
    public bool IsEnforced => reserve.IsEnabled && IsNearlyFull;

    public bool IsNearlyFull => reserve.Level != DiskLevel.Normal;

    public void RecordWrite(long bytes)
    {
        _rowsSinceFlush++;
        _uncommittedBytes += bytes + StoreCounts.RowOverheadBytes;
        _bytesUntilMeasurement -= bytes + StoreCounts.RowOverheadBytes;
    }

    public void MeasureIfDue()
    {
        if (_bytesUntilMeasurement <= 0 || reserve.Time.GetElapsedTime(_measuredAt) >= MaxAge)
        {
            Measure();
        }
    }

    /// <summary>Near the reserve, every commit is measured, because any of them may be the last for a while.</summary>
    public void AfterCommit()
    {
        _uncommittedBytes = 0;
        _bytesUntilMeasurement = reserve.Level == DiskLevel.Normal ? _bytesUntilMeasurement : 0;
        MeasureIfDue();
    }

    public void AfterFailure(bool mayLackSpace)
    {
        (_uncommittedBytes, _bytesUntilMeasurement) = (0, 0);
        if (mayLackSpace)
        {
            reserve.OnDiskFull();
        }
    }

    /// <summary>
    /// On a nearly full disk, moves rows from the commit log and the change buffer to the main table twice as fast as
    /// they arrive. A tombstone needs space of its own until it replaces its row there.
    /// </summary>
    /// <param name="tryFlush">Moves the given number of rows in a transaction of its own.</param>
    public void FlushIfNearlyFull(Func<int, bool> tryFlush)
    {
        if (!IsEnforced)
        {
            _rowsSinceFlush = 0;
        }
        else if (reserve.Level == DiskLevel.Full || _rowsSinceFlush >= RowsPerStep)
        {
            (var left, _rowsSinceFlush) = (2 * _rowsSinceFlush, 0);
            while (left > 0 && (rows.UnflushedRowCount > 0 || rows.Writer.HasChanges) && tryFlush(RowsPerStep))
            {
                left -= RowsPerStep;
            }
        }
    }

    private void Measure()
    {
        DatabaseUsage usage;
        try
        {
            usage = ReadUsage();
        }
        catch (SqliteException)
        {
            return; // The next read or write reports the failure.
        }

        var budget = reserve.Refresh(usage);
        if (IsEnforced && budget?.WalBytes > budget?.WalAllowanceBytes && !connection.IsInTransaction())
        {
            rows.ReadLock.Release();
            checkpoints.Truncate();
            budget = reserve.Refresh();
        }

        _measuredAt = reserve.Time.GetTimestamp();
        _bytesUntilMeasurement = budget?.ReserveBytes / MeasurementsPerReserve ?? long.MaxValue;
    }

    private DatabaseUsage ReadUsage()
    {
        // Larger rows than the threshold bypass the commit log.
        var counts = getCounts();
        var rowBytes = Math.Min(
            counts.EstimatedBytes / Math.Max(1, counts.Keys), SqliteRowStore.DirectWriteThresholdBytes);
        return new(
            connection.QuerySingle<long>("PRAGMA page_count") * _pageBytes,
            connection.QuerySingle<long>("PRAGMA freelist_count") * _pageBytes,
            Math.Min(rows.MemtableKeyCount * rowBytes, counts.EstimatedBytes),
            _uncommittedBytes);
    }
}
