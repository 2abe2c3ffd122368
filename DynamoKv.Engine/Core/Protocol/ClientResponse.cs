using System.Buffers;
using System.Text.Json.Serialization;

namespace DynamoKv.Engine.Protocol;

/// <summary>The base type of all responses to client requests.</summary>
/// <param name="Coordinator">The node that coordinated the request.</param>
/// <param name="Replicas">The replicas that took part.</param>
public closed record ClientResponse(OperationId Operation, NodeId Coordinator, Participation Replicas)
{
    /// <summary>Returns the context for the client's next write to the key, or null if the response has none.</summary>
    /// <remarks>
    /// The context of a rejected write includes versions that the client has not read, so it is never returned. A
    /// rejection for too many siblings has an empty context instead, because clients recognize it by that field.
    /// </remarks>
    public CausalContext? GetContext() => this switch
    {
        Read read => read.Context,
        Stored stored => stored.Context,
        NothingToDelete nothing => nothing.Context,
        TooManySiblings => new CausalContext(VectorClock.Empty, null),
        _ => null,
    };

    /// <summary>Returns the context that the event log shows, to which a step of a script can refer.</summary>
    internal CausalContext? GetLoggedContext() => this switch
    {
        AlreadyExists exists => exists.Context,
        Changed changed => changed.Context,
        TooManySiblings many => many.Context,
        _ => GetContext(),
    };

    /// <summary>
    /// The result of a read that reached its quorum. If the key has no live value, <see cref="Versions"/> is empty or
    /// holds only tombstones.
    /// </summary>
    public sealed record Read(
        OperationId Operation, NodeId Coordinator, Participation Replicas, SiblingSet Versions, CausalContext Context,
        ImmutableArray<NodeId> Repaired) : ClientResponse(Operation, Coordinator, Replicas);

    /// <summary>The result of a write that reached its quorum.</summary>
    /// <param name="Versions">All versions that the coordinator holds after the write.</param>
    /// <param name="Dot">The dot of the new version.</param>
    public closed record Stored(OperationId Operation, NodeId Coordinator, Participation Replicas, SiblingSet Versions, Dot Dot)
        : ClientResponse(Operation, Coordinator, Replicas)
    {
        /// <summary>The new version, or null if last-write-wins discarded it immediately.</summary>
        public Sibling? NewVersion => FindByDot(Versions, Dot);

        /// <summary>The context for the client's next put.</summary>
        /// <remarks>
        /// The new version's clock includes all earlier writes by the same actor, so it may include a sibling that the
        /// client never read. In that case, the client gets its previous context back and must read the key before
        /// merging.
        /// </remarks>
        public CausalContext Context =>
            new(Versions.Count == 1 ? Versions.Context : GetSafeContext(NewVersion), Coordinator);

        /// <summary>Writes <see cref="Context"/> as ASCII text without allocating a string.</summary>
        public void EncodeContext(IBufferWriter<byte> to) => Context.Encode(to);

        private VectorClock GetSafeContext(Sibling? newVersion) => newVersion is null ? Versions.Context : CoversNoOtherSibling(newVersion) ? newVersion.Clock : newVersion.Past;

        private bool CoversNoOtherSibling(Sibling newVersion)
        {
            foreach (var sibling in Versions.Siblings)
            {
                if (sibling.Dot != Dot && newVersion.Clock.Covers(sibling.Dot))
                {
                    return false;
                }
            }

            return true;
        }

        private static Sibling? FindByDot(SiblingSet versions, Dot dot)
        {
            foreach (var sibling in versions.Siblings)
            {
                if (sibling.Dot == dot)
                {
                    return sibling;
                }
            }

            return null;
        }
    }

    public sealed record Written(OperationId Operation, NodeId Coordinator, Participation Replicas, SiblingSet Versions, Dot Dot)
        : Stored(Operation, Coordinator, Replicas, Versions, Dot);

    /// <summary>The result of a delete that reached its quorum. The new version is a tombstone.</summary>
    public sealed record Deleted(OperationId Operation, NodeId Coordinator, Participation Replicas, SiblingSet Versions, Dot Dot)
        : Stored(Operation, Coordinator, Replicas, Versions, Dot);

    /// <summary>The delete wrote nothing, because a quorum read found no live value.</summary>
    public sealed record NothingToDelete(OperationId Operation, NodeId Coordinator, Participation Replicas, CausalContext Context)
        : ClientResponse(Operation, Coordinator, Replicas);

    /// <summary>The result of a put-if-absent that was rejected because the key has a live value.</summary>
    public sealed record AlreadyExists(OperationId Operation, NodeId Coordinator, Participation Replicas, CausalContext Context)
        : ClientResponse(Operation, Coordinator, Replicas);

    /// <summary>A conditional write was rejected because the client has not seen all versions.</summary>
    public sealed record Changed(OperationId Operation, NodeId Coordinator, Participation Replicas, CausalContext Context)
        : ClientResponse(Operation, Coordinator, Replicas);

    /// <summary>
    /// The write was rejected because the key has too many siblings. The client must read the key, merge the siblings
    /// and write with the context of that read.
    /// </summary>
    public sealed record TooManySiblings(OperationId Operation, NodeId Coordinator, Participation Replicas, int Count, int Limit, CausalContext Context)
        : ClientResponse(Operation, Coordinator, Replicas);

    /// <summary>
    /// The quorum was not reached. If <see cref="MayBeSeen"/> is true, some replica holds the write and later reads may
    /// return it.
    /// </summary>
    public sealed record QuorumMissed(OperationId Operation, NodeId Coordinator, Participation Replicas, OperationKind Kind, bool MayBeSeen)
        : ClientResponse(Operation, Coordinator, Replicas)
    {
        /// <summary>True if a node refused because it withholds the key after a disk rollback.</summary>
        internal bool IsKeyWithheld { get; init; }

        /// <summary>True if a replica refused the write because its disk is full.</summary>
        internal bool IsDiskFull { get; init; }

        /// <summary>Returns true if the coordinator contacted no replicas because too few were reachable.</summary>
        public bool IsUnasked() => this is { MayBeSeen: false, Replicas: { Succeeded.IsEmpty: true, Failed.IsEmpty: true } };

        /// <summary>
        /// Returns true if every replica was unreachable. The required count may then be the one replica that is needed
        /// as a coordinator, instead of R or W.
        /// </summary>
        internal bool HasNoReachableReplica() =>
            IsUnasked() && !Replicas.Silent.IsEmpty && Replicas.Silent.Length == Replicas.Asked.Length;
    }

    /// <summary>The operation timed out before reaching its quorum. The outcome of a write is unknown.</summary>
    public sealed record TimedOut(OperationId Operation, NodeId Coordinator, Participation Replicas, OperationKind Kind, TimeSpan Waited)
        : ClientResponse(Operation, Coordinator, Replicas)
    {
        /// <summary>Why the entry node's response is missing, or null if a node reported the timeout.</summary>
        internal MissingResponse? Missing { get; init; }
    }

    /// <summary>The request was rejected and had no effect.</summary>
    public sealed record Refused(OperationId Operation, NodeId Coordinator, Participation Replicas, string Reason)
        : ClientResponse(Operation, Coordinator, Replicas)
    {
        /// <summary>The code to base decisions on. Data from 0.11.0 or earlier has it only in the reason.</summary>
        [JsonInclude]
        internal RejectionCode Code { get; init; } = RejectionText.FindCode(Reason);

        /// <summary>True if the same request may succeed later.</summary>
        public bool IsTransient => Code != RejectionCode.InvalidRequest;
    }

    /// <summary>The node has too many operations in flight. The client can retry later.</summary>
    public sealed record Overloaded(OperationId Operation, NodeId Coordinator, Participation Replicas, int Limit)
        : ClientResponse(Operation, Coordinator, Replicas);
}
