using DynamoKv.Engine.Node.Coordination;

namespace DynamoKv.Engine.Node.Reads;

/// <summary>Tracks and merges the replica responses for one read.</summary>
/// <param name="doubtsFutureReplicas">See <see cref="ProtocolProfile.DoubtsFutureReplicas"/>.</param>
internal sealed class PendingRead(CoordinatedOperation operation, bool doubtsFutureReplicas)
{
    private readonly SiblingSet?[] _responses = new SiblingSet?[operation.Replicas.Nodes.Length];
    private List<(NodeId, SiblingSet?)>? _deferredResponses;
    private List<NodeId>? _staleRingRejections;
    // The nodes that have not yet responded to an earlier attempt, once per missing response.
    private List<NodeId>? _obsoleteResponders;
    private int _primaryResponseCount;
    private bool _isWithheldByPrimary;

    public CoordinatedOperation Operation { get; } = operation;

    public QuorumCounter QuorumCounter { get; } = operation.CreateReadQuorumCounter();

    /// <summary>The replicas that a hedged read has not asked yet (<see cref="ReadFanOut"/>).</summary>
    public ImmutableArray<NodeId> Unasked { get; set; } = [];

    /// <summary>The request to send to the replicas in <see cref="Unasked"/>.</summary>
    public Message.ReplicaGet? Request { get; set; }

    public Instant LastAskedAt { get; set; }

    /// <summary>The replicas that were asked and have not responded.</summary>
    public ImmutableArray<NodeId> Silent =>
        Unasked.IsEmpty ? QuorumCounter.Silent : QuorumCounter.Silent.RemoveRange(Unasked);

    public bool HaveAllResponded => Unasked.IsEmpty ? QuorumCounter.IsComplete : Silent.IsEmpty;

    /// <summary>The coordinator's local row, if its digest was sent to the other replicas.</summary>
    public SiblingSet? RowSentAsDigest { get; set; }

    public SiblingSet MergedVersions { get; private set; } = SiblingSet.Empty;

    /// <summary>
    /// The responses that arrived during a synchronous repair. They are deferred so that the client sees only the
    /// versions being written back.
    /// </summary>
    public IReadOnlyList<(NodeId Replica, SiblingSet? Versions)> DeferredResponses => _deferredResponses ?? [];

    /// <summary>The first replica to respond. It may coordinate the next write (Dynamo paper, section 5).</summary>
    public NodeId? FastestReplica { get; private set; }

    /// <summary>True once the client has a response or, for a read before a write, the write has started.</summary>
    public bool IsCompleted { get; set; }

    /// <summary>True if a node refused because it withholds the key after a disk rollback.</summary>
    public bool IsKeyWithheld { get; private set; }

    /// <summary>True once the read has started its limited wait for a replica that may withhold the key.</summary>
    public bool HasAbsenceWaitStarted { get; set; }

    public bool HasAbsenceWaitEnded { get; set; }

    public bool IsAwaitingSlowReplicas { get; set; }

    /// <summary>Counts the up-to-date replicas in a synchronous read repair. Null until the repair starts.</summary>
    public QuorumCounter? RepairQuorumCounter { get; set; }

    /// <summary>Creates the retry of this read on a newer ring.</summary>
    /// <remarks>
    /// Outstanding responses from nodes that have since become primary replicas are ignored, because those nodes may
    /// have responded before receiving their keys. If the quorum changed, all outstanding responses are ignored.
    /// </remarks>
    public PendingRead CreateRetry(CoordinatedOperation retry)
    {
        var obsolete = Silent.Except(_staleRingRejections ?? []).Where(node => retry.Quorum != Operation.Quorum
            || (retry.Replicas.Primaries.Contains(node) && !Operation.Replicas.Primaries.Contains(node)));
        return new(retry, doubtsFutureReplicas) { _obsoleteResponders = [.. _obsoleteResponders ?? [], .. obsolete] };
    }

    /// <summary>Discards a replica's response if it belongs to an earlier attempt. Returns true if discarded.</summary>
    public bool TryDiscardObsoleteResponse(NodeId replica) => _obsoleteResponders?.Remove(replica) == true;

    public void RecordStaleRingRejection(NodeId replica) => (_staleRingRejections ??= []).Add(replica);

    /// <summary>Returns true if a node's empty response is evidence that the key is absent.</summary>
    public bool IsPrimary(NodeId replica) => Operation.Replicas.IntendedOf(replica) is null && !MayAwaitKey(replica);

    public void RecordWithheld(NodeId replica)
    {
        IsKeyWithheld = true;
        _isWithheldByPrimary |= IsPrimary(replica);
    }

    public bool HasRejectedRing(NodeId replica) => _staleRingRejections?.Contains(replica) == true;

    /// <summary>
    /// Records a replica's response. Pass null versions for a failure. Returns false if the replica already responded
    /// or was not contacted.
    /// </summary>
    public bool TryRecordResponse(NodeId replica, SiblingSet? versions, VersionRules rules)
    {
        if (Unasked.Contains(replica) || !CountResponse(replica, versions))
        {
            return false;
        }

        _primaryResponseCount += versions is not null && IsPrimary(replica) ? 1 : 0;
        FastestReplica ??= versions is null ? null : replica;
        _responses[Operation.Replicas.Nodes.IndexOf(replica)] = versions ?? SiblingSet.Empty;
        MergedVersions = versions is null ? MergedVersions : rules.Merge(MergedVersions, versions);
        return true;
    }

    /// <summary>
    /// Returns true if no live value was found and the quorum failed only because "not found" responses do not count
    /// toward it. The key is then reported as missing, as in riak_kv_get_core.
    /// </summary>
    public bool IsNotFound(Instant now) => QuorumCounter is { State: QuorumState.Missed, FailedByAbsence: true } && !IsInconclusive && !MergedVersions.AsOf(now).HasLiveValue;

    /// <summary>
    /// True if nothing was found, and no primary replica responded or one withholds the key. A fallback node sees only
    /// recent writes, so it cannot confirm that a key is absent.
    /// </summary>
    public bool IsInconclusive =>
        (AbsenceDependsOnFallbacks && _primaryResponseCount == 0) || (_isWithheldByPrimary && MayMissUndecidedKey);

    /// <summary>
    /// True if nothing was found, but too few primary replicas responded to rule out that one of them withholds the key
    /// while its audit waits for another.
    /// </summary>
    public bool MayMissUndecidedKey => AbsenceDependsOnFallbacks
        || (MergedVersions.IsEmpty && _primaryResponseCount < Operation.Replicas.Primaries.Length - 1);

    /// <summary>True if nothing was found, and the quorum needs the response of a fallback node.</summary>
    public bool AbsenceDependsOnFallbacks =>
        MergedVersions.IsEmpty && Operation.Replicas.HasSubstitutes && _primaryResponseCount < QuorumCounter.Needed;

    private bool CountResponse(NodeId replica, SiblingSet? versions) => versions switch
    {
        null => QuorumCounter.Fail(replica),
        { IsEmpty: true } when !Operation.Request.Options.NotFoundCounts && !MayAwaitKey(replica) =>
            QuorumCounter.FailAsAbsent(replica),
        _ => QuorumCounter.Succeed(replica),
    };

    // A future replica may not have received the key yet.
    private bool MayAwaitKey(NodeId replica) => doubtsFutureReplicas && Operation.Replicas is { IsMoving: true } replicas
        && replicas.Next.Contains(replica) && !replicas.Primaries.Contains(replica);

    /// <summary>Defers a response until the synchronous repair ends. Returns false if none is in progress.</summary>
    public bool TryDeferResponse(NodeId replica, SiblingSet? versions)
    {
        if (RepairQuorumCounter is null || IsCompleted)
        {
            return false;
        }

        (_deferredResponses ??= []).Add((replica, versions));
        return true;
    }

    public bool IsUpToDate(NodeId replica) => MergedVersions.Equals(_responses[Operation.Replicas.Nodes.IndexOf(replica)]);

    /// <summary>Returns the replicas that sent stale versions, in preference order, excluding fallbacks.</summary>
    public ImmutableArray<NodeId> GetStaleReplicas()
    {
        ImmutableArray<NodeId> stale = [];
        for (var i = 0; i < _responses.Length; i++)
        {
            var node = Operation.Replicas.Nodes[i];
            if (_responses[i] is { } response && !response.Equals(MergedVersions) && Operation.Replicas.IntendedOf(node) is null)
            {
                stale = stale.Add(node);
            }
        }

        return stale;
    }
}
