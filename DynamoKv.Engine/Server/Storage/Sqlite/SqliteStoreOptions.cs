// Settings for a node's SQLite database.
using DynamoKv.Engine.Storage.Sqlite.Reserve;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>Specifies which failures an acknowledged write survives.</summary>
internal enum SqliteDurability
{
    /// <summary>Writes survive a power failure, because each commit waits for fsync.</summary>
    Full,

    /// <summary>Writes survive a process crash. A power failure may lose recent commits but corrupts nothing.</summary>
    Normal,
}

/// <summary>Settings for a node's SQLite database. The defaults are recommended for production.</summary>
internal sealed record SqliteStoreOptions
{
    private readonly int? _checkpointPages, _tableCheckpointPages;

    public static SqliteStoreOptions Default { get; } = new();

    public SqliteDurability Durability { get; init; } = SqliteDurability.Full;

    /// <summary>
    /// The page size for new databases, a power of two from 512 to 65,536. Small pages suit scattered writes, and large
    /// pages suit writes to adjacent keys.
    /// </summary>
    public int PageBytes { get; init; } = 8192;

    /// <summary>
    /// The WAL size, in pages of <see cref="PageBytes"/>, that triggers a checkpoint. Higher values reduce the cost per
    /// write but lengthen the commit that runs the checkpoint.
    /// </summary>
    public int CheckpointPages { get => _checkpointPages ?? 6_000; init => _checkpointPages = value; }

    /// <summary>
    /// A checkpoint threshold that counts only WAL pages from commits that change the row, hint or metadata tables. If
    /// only <see cref="CheckpointPages"/> is set, its value is used.
    /// </summary>
    public int TableCheckpointPages { get => _tableCheckpointPages ?? _checkpointPages ?? 1_000; init => _tableCheckpointPages = value; }

    /// <summary>The WAL file is truncated to this size after growing beyond it.</summary>
    public long JournalLimitBytes { get; init; } = 64 << 20;

    /// <summary>The maximum size of SQLite's page cache, in KiB.</summary>
    public int CacheKibibytes { get; init; } = 16 << 10;

    /// <summary>
    /// The commit log row count at which an incremental flush starts. At most twice this many rows, plus one commit,
    /// are held in memory and replayed at startup.
    /// </summary>
    public int FoldAfterRows { get; init; } = 64_000;

    /// <summary>The commit log size that starts a flush, unless <see cref="FoldAfterRows"/> is reached first.</summary>
    public long FoldAfterBytes { get; init; } = 32 << 20;

    /// <summary>The number of rows that <see cref="IReplicaStore.Tidy"/> flushes per call.</summary>
    public int TidyRows { get; init; } = 500;

    /// <summary>The page limit, or null for SQLite's default. Reaching it counts as a full disk.</summary>
    public long? MaxPages { get; init; }

    /// <summary>Lets a memtable exceed its other limits, up to this size or that of the stored data.</summary>
    internal long MaxMemtableBytes { get; init; }

    /// <summary>The reserve of the node's disk, or null if the store may fill the disk.</summary>
    internal DiskReserve? Reserve { get; init; }
}
