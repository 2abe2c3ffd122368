namespace DynamoKv.Engine.Node.Coordination;

/// <summary>The parameters of a client operation that this node coordinates.</summary>
/// <param name="Entry">The node that received the request from the client and gets the response.</param>
/// <param name="Quorum">The cluster's quorum with the request's overrides applied.</param>
/// <param name="NextQuorum">The effective quorum after the pending membership change.</param>
/// <param name="RingEpoch">The membership epoch used to choose the replicas.</param>
internal sealed record CoordinatedOperation(
    ClientRequest Request, NodeId Entry, AskedReplicas Replicas, Quorum Quorum, Quorum NextQuorum, bool IsSloppy, Instant StartedAt, long RingEpoch)
{
    public OperationId Id => Request.Operation;

    public Key Key => Request.Key;

    public int RequiredResponses => Request.Kind == OperationKind.Get ? Math.Max(Quorum.R, NextQuorum.R) : Math.Max(Quorum.W, NextQuorum.W);

    /// <inheritdoc cref="QuorumCounter.CountsEachReplicaOnce"/>
    public bool CountsEachReplicaOnce { get; init; }

    /// <summary>True for a delete or put-if-absent that arrived in a batch with others (docs/adr/0036).</summary>
    public bool MayJoinBulkWrite { get; init; }

    /// <summary>Returns the operation of a request in the same bulk write, which may have entered elsewhere.</summary>
    public CoordinatedOperation For(ClientRequest request) =>
        request.Operation == Id ? this : this with { Request = request, Entry = request.Operation.Entry };

    public QuorumCounter CreateWriteQuorumCounter() =>
        new(Replicas, Quorum.W, NextQuorum.W, Quorum.PrimariesWrite) { CountsEachReplicaOnce = CountsEachReplicaOnce };

    /// <summary>Creates the quorum counter for a synchronous read repair, which needs W acknowledgements.</summary>
    public QuorumCounter CreateRepairQuorumCounter() => new(Replicas, Quorum.W, NextQuorum.W, primariesNeeded: 0);

    /// <summary>
    /// Creates the quorum counter for a read. With the basic quorum option, the read fails as soon as most replicas
    /// have failed.
    /// </summary>
    public QuorumCounter CreateReadQuorumCounter() => new(Replicas, Quorum.R, NextQuorum.R, Quorum.PrimariesRead)
    {
        FailuresThatEnd = Request.Options.IsBasicQuorum ? (Quorum.N / 2) + 1 : null,
    };
}
