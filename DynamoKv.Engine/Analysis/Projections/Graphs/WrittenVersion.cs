namespace DynamoKv.Engine.Projections.Graphs;

/// <summary>One write in the history of a key.</summary>
/// <param name="Ordinal">The 1-based position among the key's writes, or 0 if the write predates the log.</param>
/// <param name="EventNumber">The log entry in which the write first appears, or 0 if it predates the log.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record WrittenVersion(int Ordinal, Sibling Version, long EventNumber)
{
    /// <summary>The client operation that created the version, or null if unknown.</summary>
    public OperationId? Operation { get; init; }

    /// <summary>The name of the client that issued the write, or null for an anonymous client.</summary>
    public string? Client { get; init; }

    /// <summary>The time at which the write was acknowledged to the client, or null if unacknowledged.</summary>
    public Instant? AnsweredAt { get; init; }

    /// <summary>The causal context of the write, excluding its own dot.</summary>
    public VectorClock Seen { get; init; } = Version.Past;

    /// <summary>True if the client sent no context, so the write overwrote the coordinator's versions.</summary>
    public bool IsBlind { get; init; }

    /// <summary>True if the coordinator discarded the write at once, so that no client can have read it.</summary>
    internal bool IsDiscarded { get; init; }

    public Dot Dot => Version.Dot;

    public NodeId Coordinator => Version.Dot.Actor.Node;

    /// <summary>Returns true if this write causally descends from the other write.</summary>
    public bool HasSeen(WrittenVersion other) => Dot != other.Dot && !other.IsDiscarded && Seen.Covers(other.Dot);

    /// <summary>Returns true if this write has a later timestamp. Ties are broken by dot.</summary>
    public bool IsLaterThan(WrittenVersion other)
    {
        var byTime = Version.WrittenAt.CompareTo(other.Version.WrittenAt);
        return byTime > 0 || (byTime == 0 && Dot.CompareTo(other.Dot) > 0);
    }
}
