namespace DynamoKv.Engine.Node.Rollback;

/// <summary>Keeps a new disk from mistaking its previous disks' revisions for a rollback (docs/adr/0068).</summary>
/// <remarks>
/// A peer remembers only a member's highest revision, and not which disk had it. A new disk therefore stores a
/// <see cref="Boundary"/> at its first start, and gossips only revisions above it. Its own revisions are then never
/// excused, even on a snapshot that holds the exemption. The boundary follows the clock, which advances faster than
/// revisions do. A wrong clock can therefore cause an unneeded audit after a restart, but cannot hide a rollback.
/// </remarks>
internal sealed class NewDiskExemption(NodeScope scope, IReplicaStore store)
{
    private const string StorageKey = "history/new-disk";

    // A revision would need about a thousand changes per second, each with its own gossip message, to keep up.
    private const long RevisionsPerMicrosecond = 1 << 10;
    private const long MaxBoundary = 1L << 62; // Leaves the upper half of the range for later revisions.

    private bool _isFirstStart;

    /// <summary>The highest revision that is attributed to a previous disk, or zero without an exemption.</summary>
    public long Boundary { get; private set; }

    /// <summary>Starts or resumes the exemption of a disk that has no revision yet.</summary>
    public void Begin()
    {
        if (ReadBoundary() is { } stored)
        {
            Boundary = stored;
            return;
        }

        _isFirstStart = true;
        Boundary = Math.Clamp(scope.WallTime.Microseconds, 0, MaxBoundary / RevisionsPerMicrosecond)
            * RevisionsPerMicrosecond;
        TryStore(Encoding.ASCII.GetBytes(Boundary.ToString(CultureInfo.InvariantCulture)));
    }

    /// <summary>Returns true if a revision that a peer remembers, and this disk lacks, is a previous disk's.</summary>
    /// <remarks>A disk cannot be rolled back during its first run, so that run needs no correct clock.</remarks>
    public bool Excuses(long revision) => _isFirstStart || revision <= Boundary;

    /// <summary>Returns true if the exemption has not ended, and its disk first started after a time.</summary>
    public bool BeganAfter(Instant time) => ReadBoundary() / RevisionsPerMicrosecond > time.Microseconds;

    /// <summary>Ends the exemption, because every member has reported the revision that it remembers.</summary>
    public void End()
    {
        (_isFirstStart, Boundary) = (false, 0);
        if (store.ReadMetadata(StorageKey) is not null)
        {
            TryStore(null);
        }
    }

    private long? ReadBoundary() => store.ReadMetadata(StorageKey) is { } stored
        ? long.Parse(Encoding.ASCII.GetString(stored), CultureInfo.InvariantCulture)
        : null;

    // A full disk is harmless. Without the record, the next start counts as the first, unless the disk has a revision
    // by then. That revision is above the boundary, so it also makes a remaining record irrelevant.
    private void TryStore(ReadOnlyMemory<byte>? content)
    {
        try
        {
            store.WriteMetadata(StorageKey, content);
        }
        catch (StoreFullException)
        {
            // The next start tries again.
        }
    }
}
