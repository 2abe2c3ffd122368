// The options and the result of restoring a backup.
namespace DynamoKv.Engine.Storage.Backup;

/// <summary>
/// Controls whether an old backup may be restored. Once a tombstone is reaped, a deleted value in a backup is
/// indistinguishable from a value that the disk lost.
/// </summary>
/// <param name="Grace">The minimum time for which the cluster retains tombstones.</param>
/// <param name="DeletedKeysMayReturn">True to restore even if deleted values could be resurrected.</param>
internal sealed record RestoreTerms(Instant Now, TimeSpan Grace, bool DeletedKeysMayReturn)
{
    /// <summary>True to restore a backup even if it states another cluster identity than the store has.</summary>
    public bool AcceptsOtherCluster { get; init; }
}

/// <summary>The result of restoring a backup.</summary>
/// <param name="IsRestored">False if the restore was rejected and the store is unchanged.</param>
/// <param name="Returning">The number of rows with a live value that the store had lost or reaped.</param>
/// <param name="WasEmpty">True if the store was empty before the restore.</param>
/// <param name="Age">The backup's age, or null if the backup has no timestamp.</param>
/// <param name="HasForgotten">True if the node has reaped tombstones that are newer than the backup.</param>
internal sealed record RestoreReport(bool IsRestored, long Rows, long Returning, bool WasEmpty, TimeSpan? Age, bool HasForgotten)
{
    /// <summary>The tombstone grace period that the backup states, which replaces the one in the terms.</summary>
    internal TimeSpan? Grace { get; init; }

    /// <summary>The number of rows that gave the store a version that it lacked.</summary>
    internal long AddedRows { get; init; }

    /// <summary>The number of rows that changed nothing, because a newer write or delete replaced a version.</summary>
    internal long SupersededRows { get; init; }

    /// <summary>The number of rows whose versions the store already had.</summary>
    internal long PresentRows => Rows - AddedRows - SupersededRows;

    internal long MissingRows { get; init; }

    internal long CorruptRows { get; init; }

    internal bool IsSetAside { get; init; }

    internal bool WasRebuilding { get; init; }

    /// <summary>Compares only the public members, so that a report equals one that a caller has constructed.</summary>
    public bool Equals(RestoreReport? other) => other is not null && PublicMembers == other.PublicMembers;

    /// <inheritdoc/>
    public override int GetHashCode() => PublicMembers.GetHashCode();

    private (bool, long, long, bool, TimeSpan?, bool) PublicMembers =>
        (IsRestored, Rows, Returning, WasEmpty, Age, HasForgotten);
}
