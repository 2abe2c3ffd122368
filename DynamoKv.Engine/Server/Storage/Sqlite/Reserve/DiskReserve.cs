using DynamoKv.Engine.Storage.Files;

namespace DynamoKv.Engine.Storage.Sqlite.Reserve;

/// <summary>Applies the <see cref="DiskBudget"/> to a node's folder, and manages its ballast file.</summary>
/// <remarks>It is thread-safe, and outlives the node's stores, which are reopened after a failure.</remarks>
/// <param name="measure">Measures the volume that holds a folder, or returns null if its space is unknown.</param>
internal sealed class DiskReserve(StoreFiles files, TimeProvider time, Func<string, VolumeSpace?> measure)
{
    // A quota can refuse a write although the volume reports free space.
    private static readonly TimeSpan BallastRetryDelay = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private readonly BallastFile _ballast = new(files.Ballast);
    private DatabaseUsage? _usage;
    private long? _writeFailedAt;
    private volatile DiskLevel _level;
    private volatile ReserveLevel _reserveLevel;

    /// <summary>If false, the disk never counts as full and has no ballast, but can still be nearly full.</summary>
    public bool IsEnabled { get; init; } = true;

    public TimeProvider Time => time;

    /// <summary>The level at the last refresh.</summary>
    public DiskLevel Level => _level;

    /// <summary>How much of the reserve was used at the last refresh.</summary>
    public ReserveLevel ReserveLevel => _reserveLevel;

    /// <summary>Releases the ballast if necessary, and limits the WAL and the commit log on a small volume.</summary>
    public SqliteStoreOptions PrepareToOpen(SqliteStoreOptions options)
    {
        if (Refresh() is not { Volume.TotalBytes: var total } || !IsEnabled)
        {
            return options;
        }

        var limit = Math.Max(total / 40, options.PageBytes);
        return options with
        {
            CheckpointPages = (int)Math.Min(options.CheckpointPages, limit / options.PageBytes),
            TableCheckpointPages = options.TableCheckpointPages,
            FoldAfterBytes = Math.Min(options.FoldAfterBytes, limit),
            MaxMemtableBytes = Math.Min(options.MaxMemtableBytes, limit),
        };
    }

    /// <summary>Measures the volume, and updates the level and the ballast. Returns null if that fails.</summary>
    /// <param name="usage">The database's current usage, or null to keep the last one.</param>
    public DiskBudget? Refresh(DatabaseUsage? usage = null)
    {
        lock (_lock)
        {
            _usage = usage ?? _usage;
            var budget = Measure();
            budget = budget is { } before && AdjustBallast(before) ? Measure() : budget;
            var level = budget?.GetLevel(_level) ?? DiskLevel.Normal;
            _level = level == DiskLevel.Full && !IsEnabled ? DiskLevel.NearlyFull : level;
            _reserveLevel = _level == DiskLevel.Full && budget is { } full
                ? full.GetReserveLevel(_reserveLevel)
                : ReserveLevel.Unused;
            return budget;
        }
    }

    /// <summary>Releases the ballast, because a write has failed, possibly for lack of space.</summary>
    public void OnDiskFull()
    {
        lock (_lock)
        {
            _writeFailedAt = time.GetTimestamp();
            _ballast.Release();
        }
    }

    private DiskBudget? Measure() => measure(files.Folder) is { TotalBytes: > 0 } volume
        ? new(volume, _usage ?? default, DiskSpace.GetFileBytes(files.Database),
            DiskSpace.GetFileBytes(files.WriteAheadLog), _ballast.Bytes)
        : null;

    // Returns true if the file has changed.
    private bool AdjustBallast(DiskBudget budget)
    {
        if (budget.ShouldReleaseBallast || (!IsEnabled && budget.BallastBytes > 0))
        {
            _ballast.Release();
            return true;
        }

        // The database is opened first, so the ballast never takes space that a start needs.
        if (!IsEnabled || _usage is null || !budget.ShouldCreateBallast
            || (_writeFailedAt is { } failedAt && time.GetElapsedTime(failedAt) < BallastRetryDelay))
        {
            return false;
        }

        _writeFailedAt = _ballast.TryCreate(budget.FullBallastBytes) ? null : time.GetTimestamp();
        return true;
    }
}
