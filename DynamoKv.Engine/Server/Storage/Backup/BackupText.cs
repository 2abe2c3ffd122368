namespace DynamoKv.Engine.Storage.Backup;

/// <summary>
/// Formats a backup from rows that are read page by page from a running node. The result is not a point-in-time
/// snapshot, which is safe because a restore merges rows.
/// </summary>
internal sealed class BackupText(NodeId node, long incarnation)
{
    private readonly BackupLineFormatter _formatter = new();
    private long _rowCount;

    /// <summary>The cluster's tombstone grace period, or null if it is unknown.</summary>
    internal TimeSpan? Grace { get; init; }

    internal BackupOrigin? Origin { get; init; }

    /// <summary>True if the caller writes the footer only after it has verified that no row was skipped.</summary>
    internal bool IsComplete { get; init; }

    /// <summary>True if the rows are values that a node removed after a disk rollback.</summary>
    internal bool IsSetAside { get; init; }

    /// <summary>The number of corrupt rows that a partial backup skipped, or null if they were not counted.</summary>
    internal int? CorruptRows { get; set; }

    /// <summary>True if a page was read under another ring or N than the header states.</summary>
    internal bool HasRingChanged { get; set; }

    /// <summary>The time of the cluster's latest reaped delete, zero if there is none, or null if unknown.</summary>
    /// <remarks>It is in the footer, because a delete can be reaped while the rows are read.</remarks>
    internal Instant? ReapedUntil { get; set; }

    /// <summary>Returns the header line.</summary>
    /// <param name="keys">The approximate number of rows that follow.</param>
    /// <param name="madeAt">The time at which the first row is read, or null to omit the timestamp.</param>
    public string Header(long keys, Instant? madeAt = null) =>
        _formatter.AddToDigest(
            BackupLineFormatter.FormatHeader(node, incarnation, keys, madeAt, Grace, IsComplete, Origin, IsSetAside));

    /// <summary>Returns the line for a row. Rows must be supplied in <see cref="Utf8KeyOrder"/>.</summary>
    public string Row(Key key, SiblingSet versions)
    {
        _rowCount++;
        return _formatter.AddToDigest(BackupLineFormatter.FormatRow(key, versions.Encode()));
    }

    /// <summary>Returns the footer line. A backup without a footer is treated as truncated.</summary>
    public string Footer() =>
        BackupLineFormatter.FormatFooter(_rowCount, _formatter.CurrentDigest, CorruptRows, HasRingChanged, ReapedUntil);
}
