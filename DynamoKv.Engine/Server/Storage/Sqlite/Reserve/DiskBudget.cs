// The rules that decide when a node's disk counts as nearly full or full.
using DynamoKv.Engine.Storage.Files;

namespace DynamoKv.Engine.Storage.Sqlite.Reserve;

internal enum DiskLevel
{
    Normal,
    NearlyFull,

    /// <summary>Only the reserve is left.</summary>
    Full,
}

/// <summary>The space that an open database uses or is about to use.</summary>
/// <param name="PageBytes">The size of the database file after the next checkpoint.</param>
/// <param name="FreePageBytes">The part of that size that new rows can reuse.</param>
/// <param name="UnflushedBytes">The estimated space that the rows in the commit log need in the main table.</param>
/// <param name="UncommittedBytes">The writes of the open transaction, which still need space in the WAL.</param>
internal readonly record struct DatabaseUsage(
    long PageBytes, long FreePageBytes, long UnflushedBytes, long UncommittedBytes);

/// <summary>Divides a volume's free space between new values, the reserve and the ballast file.</summary>
/// <param name="DatabaseBytes">The current size of the database file.</param>
/// <param name="WalBytes">The current size of the WAL file.</param>
/// <param name="BallastBytes">The current size of the ballast file.</param>
internal readonly record struct DiskBudget(
    VolumeSpace Volume, DatabaseUsage Usage, long DatabaseBytes, long WalBytes, long BallastBytes)
{
    private const long MaxReserveBytes = 64 << 20, MaxBallastBytes = 16 << 20, MaxFixedWarningBytes = 1 << 30;

    /// <summary>Half of the reserve is for the WAL, and half is for tombstones and metadata.</summary>
    /// <remarks>Both are bounded by the work between two checkpoints, and not by the size of the data.</remarks>
    public long ReserveBytes => Math.Min(Volume.TotalBytes / 10, MaxReserveBytes);

    public long WalAllowanceBytes => ReserveBytes / 2;

    public long FullBallastBytes => Math.Min(ReserveBytes / 2, MaxBallastBytes);

    /// <summary>The space for new values. It is negative while the reserve is in use.</summary>
    /// <remarks>Free pages can hold rows, but not the WAL. A released ballast is never used for new values.</remarks>
    public long RoomBytes => UnclaimedBytes + Math.Min(WalBytes, WalAllowanceBytes) - MissingBallastBytes
        - Math.Max(WalAllowanceBytes, ReserveBytes + Usage.UnflushedBytes - Usage.FreePageBytes);

    /// <summary>The space that tombstones may still use. It is about half of the reserve when the disk fills.</summary>
    /// <remarks>
    /// It excludes the WAL's allowance and the ballast, whether or not their files exist, so neither file moves a
    /// threshold. Both remain for metadata, reaping and changes that free space. Rows in the commit log count once,
    /// because flushing them frees the log's pages.
    /// </remarks>
    public long TombstoneRoomBytes => UnclaimedBytes + Usage.FreePageBytes - MissingBallastBytes
        - Math.Max(0, WalAllowanceBytes - WalBytes - Usage.UncommittedBytes);

    /// <summary>The ballast goes at the first threshold, because the WAL space of a commit is only estimated.</summary>
    public bool ShouldReleaseBallast =>
        BallastBytes > 0 && (UnclaimedBytes < ReserveBytes / 4 || TombstoneRoomBytes < LowThresholdBytes);

    public bool ShouldCreateBallast => MissingBallastBytes > 0
        && UnclaimedBytes - MissingBallastBytes >= WalAllowanceBytes
        && TombstoneRoomBytes >= LowThresholdBytes + ThresholdMarginBytes;

    // The gap between the thresholds holds the tombstones of members that have not reached the first one yet.
    private long LowThresholdBytes => ReserveBytes / 4;

    private long ThresholdMarginBytes => ReserveBytes / 16;

    private long MissingBallastBytes => Math.Max(0, FullBallastBytes - BallastBytes);

    // The free space that remains after the next commit and checkpoint.
    private long UnclaimedBytes =>
        Volume.AvailableBytes - Math.Max(0, Usage.PageBytes - DatabaseBytes) - Usage.UncommittedBytes;

    // A large volume is nearly full only if the free space is also small in comparison with the data.
    private long WarningBytes => Math.Max(
        Math.Min(Volume.TotalBytes / 10, MaxFixedWarningBytes), (Usage.PageBytes - Usage.FreePageBytes) / 10);

    /// <summary>Leaving a level takes an eighth more space than entering it, so the level does not flap.</summary>
    public DiskLevel GetLevel(DiskLevel previous) =>
        RoomBytes < (previous == DiskLevel.Full ? ReserveBytes / 8 : 0) ? DiskLevel.Full
        : RoomBytes < WarningBytes + (previous == DiskLevel.Normal ? 0 : WarningBytes / 8) ? DiskLevel.NearlyFull
        : DiskLevel.Normal;

    /// <summary>Returns the level of a full disk. Leaving a level takes a margin, so the level does not flap.</summary>
    public ReserveLevel GetReserveLevel(ReserveLevel previous) =>
        TombstoneRoomBytes < (previous == ReserveLevel.Exhausted ? ThresholdMarginBytes : 0) ? ReserveLevel.Exhausted
        : TombstoneRoomBytes < LowThresholdBytes + (previous >= ReserveLevel.Low ? ThresholdMarginBytes : 0)
            ? ReserveLevel.Low
        : ReserveLevel.InUse;
}
