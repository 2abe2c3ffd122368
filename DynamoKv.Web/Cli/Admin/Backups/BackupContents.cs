using DynamoKv.Engine.Storage.Backup;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>What reading a node's backup to its end has shown.</summary>
/// <param name="MayLackWrites">True if the file may lack writes that the node acknowledged.</param>
internal readonly record struct BackupContents(long Rows, bool MayLackWrites)
{
    // Reaping and handoff can remove some rows while a backup runs.
    private const double MaxMissingShare = 0.01;

    /// <inheritdoc cref="BackupReader.Ring"/>
    public string? Ring { get; init; }

    /// <inheritdoc cref="BackupReader.ReplicationFactor"/>
    public long? ReplicationFactor { get; init; }

    /// <inheritdoc cref="BackupReader.HasRingChanged"/>
    public bool HasRingChanged { get; init; }

    /// <inheritdoc cref="BackupReader.CreatedAt"/>
    public Instant? CreatedAt { get; init; }

    /// <inheritdoc cref="BackupReader.Cluster"/>
    public string? Cluster { get; init; }

    /// <inheritdoc cref="BackupReader.ReapedUntil"/>
    public Instant? ReapedUntil { get; init; }

    public bool IsSetAside { get; init; }

    public static BackupContents From(BackupReader reader, long rows) =>
        new(rows, reader.WasRebuilding || HasSkippedRows(reader, rows))
        {
            Ring = reader.Ring,
            ReplicationFactor = reader.ReplicationFactor,
            HasRingChanged = reader.HasRingChanged,
            CreatedAt = reader.CreatedAt,
            Cluster = reader.Cluster,
            ReapedUntil = reader.ReapedUntil,
            IsSetAside = reader.IsSetAside,
        };

    /// <summary>Says why the file may lack keys that its node should have, or returns null.</summary>
    public string? DescribeIncompleteness() =>
        MayLackWrites ? "the node was rebuilding or had corrupt rows"
        : HasRingChanged ? "the members or N changed during the backup"
        : null;

    /// <summary>Says why one member's file lacks keys, or returns null if every member stores every key.</summary>
    public static string? DescribeShare(string? ring, long? replicationFactor) =>
        ring is not null && BackupOrigin.ListMembers(ring).Count() is var members && members > replicationFactor
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"The cluster has {members} members and N is {replicationFactor}, so one member's backup lacks keys.")
            : null;

    /// <summary>Returns true if the file lacks rows that the node had.</summary>
    public static bool HasSkippedRows(BackupReader reader, long rows) =>
        reader.CorruptRows > 0 || reader.MissingRows > rows * MaxMissingShare;
}
