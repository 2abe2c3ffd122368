namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>Decides which maintenance a store runs on a timer, and bounds the work of each run.</summary>
/// <remarks>
/// Commits flush and checkpoint in proportion to their writes. The timer does that work when there are too few writes,
/// and returns space at any load.
/// </remarks>
internal sealed class SqliteMaintenance(
    SqliteRowStore rows, FreeSpaceReclaimer freeSpace, SqliteRepacker repacker, SqliteCheckpointScheduler checkpoints,
    int chunkRows)
{
    // Each chunk has its own transaction, which keeps the WAL small.
    private const int MaxChunksPerRun = 8, MaxRepackStepsPerRun = 16;

    // SQLite keeps pages a third full, so a higher ratio means that the change buffer hides larger rows.
    private const int MaxUsedToRetainedRatio = 3;

    private long _lastLogId = rows.LastLogId;

    /// <param name="retainedBytes">The size of the rows and hints.</param>
    /// <param name="isShortOfSpace">True to also repack pages, which costs too much to do all the time.</param>
    /// <param name="tryCommit">Runs an action in a transaction, and returns false if the transaction failed.</param>
    public void Run(long retainedBytes, bool isShortOfSpace, ReserveLevel reserve, Func<Action, bool> tryCommit)
    {
        var isPacedByCommits = rows.LastLogId - _lastLogId > chunkRows;
        _lastLogId = rows.LastLogId;
        rows.Writer.IsDraining = rows.Writer.HasChanges
            && freeSpace.UsedBytes - rows.UnflushedBytes > MaxUsedToRetainedRatio * retainedBytes;

        for (var chunk = 0; chunk < MaxChunksPerRun; chunk++)
        {
            var isDue = chunk == 0 && !isPacedByCommits;
            var shouldFlush = rows.UnflushedRowCount > 0 && (isDue || rows.Flusher.IsHoldingSpace);
            var shouldMerge = rows.Writer.IsBufferTooLarge && (isDue || rows.Writer.IsDraining);
            if ((shouldFlush && !tryCommit(() => rows.Flusher.FlushChunkInPlace(chunkRows)))
                || (shouldMerge && !tryCommit(() => rows.Writer.MergeChanges(chunkRows))))
            {
                break;
            }
        }

        repacker.RecordSize(retainedBytes, isUrgent: reserve >= ReserveLevel.Low);
        var steps = isShortOfSpace ? MaxRepackStepsPerRun : 0;
        while (steps > 0 && repacker.HasWork && tryCommit(repacker.Step))
        {
            steps--;
        }

        var neededBytes = isPacedByCommits ? rows.Flusher.RemainingLogBytes : 0;
        if (freeSpace.HasSurplus(neededBytes) && tryCommit(freeSpace.ReclaimStep))
        {
            checkpoints.Truncate();
        }
        else if (!isPacedByCommits)
        {
            checkpoints.Checkpoint();
        }
    }
}
