// Events that one member observes while monitoring a real (not simulated) cluster.

namespace DynamoKv.Engine.Protocol;

public closed partial record WorldEvent
{
    /// <summary>The base type of events observed in a real cluster.</summary>
    /// <param name="Node">The member that the event describes.</param>
    public closed record OfLive(NodeId Node) : WorldEvent;

    public sealed record MemberFound(NodeId Node, string Address) : OfLive(Node);

    public sealed record MemberGone(NodeId Node) : OfLive(Node);

    /// <summary>A polled member reported a changed status.</summary>
    /// <param name="Since">The start time of the member's current incarnation.</param>
    /// <param name="Keys">The number of rows on the member's disk.</param>
    /// <param name="Kept">The member's hints per target, sorted.</param>
    /// <param name="Suspects">The sorted peers that the member suspects are down.</param>
    public sealed record MemberTold(
        NodeId Node, long Incarnation, Instant Since, long Keys, ImmutableArray<HintBacklog> Kept, ImmutableArray<NodeId> Suspects) : OfLive(Node)
    {
        public long Tombstones { get; init; }

        /// <summary>The member's view of every member, sorted. It is not part of the event's JSON.</summary>
        internal ImmutableArray<PeerAssessment> Peers { get; init; } = [];

        /// <inheritdoc/>
        public bool Equals(MemberTold? other) =>
            other is not null && Node == other.Node && Incarnation == other.Incarnation && Since == other.Since && Keys == other.Keys
            && Tombstones == other.Tombstones && Kept.AsSpan().SequenceEqual(other.Kept.AsSpan()) && Suspects.AsSpan().SequenceEqual(other.Suspects.AsSpan())
            && Peers.SequenceEqual(other.Peers);

        /// <inheritdoc/>
        public override int GetHashCode() => unchecked((Node.GetHashCode() * 31) + (int)Keys);
    }

    /// <summary>A member is not responding. It may be down or only partitioned.</summary>
    /// <param name="SeenBy">The observing member.</param>
    /// <param name="CountsAsDown">Whether the failure detector considers the member down.</param>
    public sealed record MemberSilent(NodeId Node, NodeId SeenBy, bool CountsAsDown) : OfLive(Node);

    /// <summary>The initial rows that a member reported when the live view started following it.</summary>
    /// <param name="Rows">The member's first rows, in key order.</param>
    public sealed record RowsShown(NodeId Node, ImmutableArray<ShownRow> Rows) : OfLive(Node)
    {
        /// <summary>True if the member may have more rows than it reported.</summary>
        public bool HasMore { get; init; }
    }

    /// <summary>A member reported its versions of a key that the live view had selected but not loaded.</summary>
    public sealed record KeyShown(NodeId Node, Key Key, SiblingSet Versions) : OfLive(Node);

    /// <summary>Some of a member's events are missing from the log.</summary>
    /// <param name="Events">
    /// The number of missing events, or null if all are missing until the member is followed again.
    /// </param>
    /// <param name="Reason">A one-sentence explanation.</param>
    public sealed record TraceMissing(NodeId Node, long? Events, string Reason) : OfLive(Node)
    {
        /// <summary>True if events are missing only because no viewer was connected.</summary>
        public bool IsUnwatched { get; init; }
    }

    /// <summary>
    /// A message inferred from the events of its sender and receiver, and logged when its effect is observed.
    /// </summary>
    /// <param name="Number">The sequence number, starting at 1.</param>
    /// <param name="Node">The sender.</param>
    /// <param name="What">The type of the message.</param>
    /// <param name="LeftAt">
    /// The time of the sender's event that caused the message. The message arrived no later than this log entry.
    /// </param>
    public sealed record MessageSeen(
        long Number, NodeId Node, NodeId Receiver, OperationId Operation, SeenMessage What, Instant LeftAt) : OfLive(Node);
}

/// <summary>A summary of the hints that a member stores for one target.</summary>
/// <param name="Oldest">The time at which the oldest hint was first stored.</param>
public readonly record struct HintBacklog(NodeId Target, long Count, Instant Oldest);

/// <summary>A row as reported by a member.</summary>
public readonly record struct ShownRow(Key Key, SiblingSet Versions);

/// <summary>The type of a message that was inferred from events.</summary>
public enum SeenMessage
{
    /// <summary>A request forwarded to its coordinator.</summary>
    Request,

    /// <summary>A write sent to a replica or a fallback node.</summary>
    Copy,

    Acknowledgement,

    /// <summary>A request to a replica and its response, of which only the round-trip time is known.</summary>
    RoundTrip,

    Repair,

    /// <summary>A coordinator's response to the entry node.</summary>
    Answer,
}
