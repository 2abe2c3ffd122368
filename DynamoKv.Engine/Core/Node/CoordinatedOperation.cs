namespace DynamoKv.Engine.Node;

/// <summary>An operation that this node coordinates.</summary>
/// <param name="Request">What the client asked.</param>
/// <param name="Entry">Where the request entered and the answer goes: this node or the one that forwarded it.</param>
/// <param name="Replicas">Whom it asks.</param>
/// <param name="Quorum">The cluster's quorum with what the request overrides.</param>
/// <param name="NextQuorum">The same after the change of the membership that is under way.</param>
/// <param name="IsSloppy">Whether fallbacks may take part.</param>
/// <param name="StartedAt">When this node took it up.</param>
/// <param name="RingEpoch">Of the membership by which its replicas were chosen.</param>
internal sealed record CoordinatedOperation(
    ClientRequest Request, NodeId Entry, AskedReplicas Replicas, Quorum Quorum, Quorum NextQuorum, bool IsSloppy, Instant StartedAt, long RingEpoch)
{
    public OperationId Id => Request.Operation;

    public Key Key => Request.Key;

    /// <summary>How many have to succeed before the client has its answer.</summary>
    public int Required => Request.Kind == OperationKind.Get ? Math.Max(Quorum.R, NextQuorum.R) : Math.Max(Quorum.W, NextQuorum.W);

    /// <summary>The count of a write.</summary>
    public Tally NewWriteTally() => new(Replicas, Quorum.W, NextQuorum.W, Quorum.PrimariesWrite);

    /// <summary>
    /// The count of a repair before the answer: as many hold what the client is told as a write needs.
    /// </summary>
    public Tally NewRepairTally() => new(Replicas, Quorum.W, NextQuorum.W, primariesNeeded: 0);

    /// <summary>The count of a read: with a basic quorum it ends with more failures than half of N.</summary>
    public Tally NewReadTally() => new(Replicas, Quorum.R, NextQuorum.R, Quorum.PrimariesRead)
    {
        FailuresThatEnd = Request.Options.IsBasicQuorum ? (Quorum.N / 2) + 1 : null,
    };
}
