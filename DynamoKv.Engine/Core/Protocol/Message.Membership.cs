// Messages for membership and failure detection (Dynamo paper, section 4.8).

namespace DynamoKv.Engine.Protocol;

public closed partial record Message
{
    public closed record OfMembership(MembershipView View) : Message
    {
        /// <summary>The send time on a real node's monotonic clock, or zero if not set.</summary>
        internal Instant SentAt { get; init; }

        /// <summary>The send time on a real node's wall clock, or zero if not set.</summary>
        internal Instant SenderWallTime { get; init; }

        /// <summary>Null if the sender does not rebuild replicas.</summary>
        internal DiskRegistry? DiskRegistry { get; init; }

        /// <summary>Null if the sender does not detect rollbacks.</summary>
        internal ReapHorizon? Horizon { get; init; }

        /// <summary>Null if the sender knows of no such decision.</summary>
        internal GivenUpMembers? GivenUp { get; init; }
    }

    /// <summary>Sends the sender's membership view and requests the receiver's view.</summary>
    public sealed record Gossip(MembershipView View) : OfMembership(View);

    /// <summary>Responds to gossip with the responder's merged membership view.</summary>
    public sealed record GossipReply(MembershipView View) : OfMembership(View);
}
