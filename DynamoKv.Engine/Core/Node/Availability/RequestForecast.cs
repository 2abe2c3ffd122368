using DynamoKv.Engine.Node.Coordination;
using DynamoKv.Engine.Node.Handoff;
using DynamoKv.Engine.Node.Reads;

namespace DynamoKv.Engine.Node.Availability;

/// <summary>Says which keys a set of nodes can read and write with the default quorums, and why not.</summary>
/// <remarks>
/// Every statement about availability in a page or a command comes from this type. It selects replicas and counts
/// responses with the coordinator's own types. It assumes that the nodes share the placement, and have detected that
/// all other nodes are unreachable. It covers the requests that clients send to the members among them.
/// </remarks>
internal sealed class RequestForecast
{
    // With these limits, any request may fail, and even a request that a full disk would refuse may take another path.
    private const NodeLimits Unpredictable = NodeLimits.Auditing | NodeLimits.Unreliable | NodeLimits.Unaware;

    private static readonly ClientRequest.Get AnyRequest = new(default, Key.Of("key"), RequestOptions.None);

    private readonly Placement _placement;
    private readonly NodeOptions _options;
    private readonly ProtocolProfile _profile;
    private readonly ImmutableSortedDictionary<NodeId, NodeLimits> _nodes;
    private readonly NodeLimits _allLimits;
    private readonly FallbackRules? _fallbackRules;
    private readonly RefusedWriteForecast _refusedWrites;

    /// <param name="nodes">The running nodes that can reach each other, and the limits of each.</param>
    public RequestForecast(
        Placement placement, NodeOptions options, ProtocolProfile profile,
        IEnumerable<KeyValuePair<NodeId, NodeLimits>> nodes)
    {
        (_placement, _options, _profile) = (placement, options, profile);
        _nodes = nodes.Where(node => placement.HasMember(node.Key))
            .ToImmutableSortedDictionary(node => node.Key, node => ApplyProfile(node.Key, node.Value));
        _allLimits = CombineLimits(_nodes.Keys);
        _fallbackRules = options.IsSloppy(RequestOptions.None) ? new(placement.Current, profile, IsReachable) : null;
        _refusedWrites = new(options, profile, _nodes, _fallbackRules);
    }

    /// <summary>Returns the number of reachable replicas of the worst-affected key.</summary>
    public int CountMinReplicas() =>
        GetRanges().Min(range => _placement.GroupOf(range.End).Primaries.Count(IsReachable));

    public RingAvailability ForEveryKey()
    {
        Dictionary<RequestOutlook, long> reads = [], writes = [];
        Dictionary<int, (RequestOutlook, RequestOutlook)> byReplicaCount = [];
        foreach (var range in GetRanges())
        {
            // Without limits, the identity of the nodes does not matter, so thousands of ranges share a few outcomes.
            var group = _placement.GroupOf(range.End);
            var count = group.Primaries.Count(IsReachable);
            var needsOnlyReplicas = count == group.Primaries.Length && !HasAny(Unpredictable);
            var isCommon = !group.IsMoving
                && (needsOnlyReplicas ? CombineLimits(group.Primaries) : _allLimits) == NodeLimits.None;
            if (!isCommon || !byReplicaCount.TryGetValue(count, out var outlooks))
            {
                outlooks = (Read(range.End), Write(range.End));
            }

            if (isCommon)
            {
                byReplicaCount[count] = outlooks;
            }

            var (read, write) = outlooks;
            reads[read] = reads.GetValueOrDefault(read) + range.Length;
            writes[write] = writes.GetValueOrDefault(write) + range.Length;
        }

        return new(RingOutlook.Sum(reads), RingOutlook.Sum(writes), _nodes);
    }

    /// <summary>Returns the outlook of a get, which is never <see cref="Outlook.OnlyIfHeld"/>.</summary>
    /// <param name="holds">Says whether a node has a row or a hint for the key, or null if that is unknown.</param>
    public RequestOutlook Read(Key key, Func<NodeId, bool?> holds)
    {
        var position = RingPosition.OfKey(key);
        var outlook = Read(position);
        if (outlook.Outcome != Outlook.OnlyIfHeld)
        {
            return outlook;
        }

        var operation = CreateOperation(position);
        var answers = operation.Replicas.Nodes.Where(IsReachable).Select(holds).ToList();
        return HasAny(Unpredictable) ? RequestOutlook.Unknown(_allLimits & Unpredictable)
            : answers.Contains(true) ? CompleteRead(operation)
            : outlook with { Outcome = answers.Contains(null) ? Outlook.Unknown : Outlook.Fails };
    }

    public RequestOutlook Write(Key key) => Write(RingPosition.OfKey(key));

    private RequestOutlook Read(RingPosition position)
    {
        var operation = CreateOperation(position);
        var read = CollectEmptyResponses(operation, refusing: NodeLimits.None);
        var needsRepair = _options.ReadRepair == ReadRepairMode.Sync;
        if (read.QuorumCounter.State != QuorumState.Reached
            || (needsRepair && !CanReach(operation.CreateRepairQuorumCounter(), refusing: NodeLimits.None)))
        {
            return RequestOutlook.NoQuorum;
        }

        if (read.IsInconclusive)
        {
            return RequestOutlook.NoQuorum with { Outcome = Outlook.OnlyIfHeld };
        }

        return CollectEmptyResponses(operation, NodeLimits.Rebuilding).QuorumCounter.State == QuorumState.Reached
            ? CompleteRead(operation)
            : RequestOutlook.Unknown(NodeLimits.Rebuilding);
    }

    // A synchronous repair is a write, but only to the nodes whose versions are stale, which is not known.
    private RequestOutlook CompleteRead(CoordinatedOperation operation) =>
        HasAny(Unpredictable) ? RequestOutlook.Unknown(_allLimits & Unpredictable)
        : _options.ReadRepair == ReadRepairMode.Sync
            && !CanReach(operation.CreateRepairQuorumCounter(), RefusedWriteForecast.AnyRefusal)
            ? RequestOutlook.Unknown(CombineLimits(operation.Replicas.Nodes) & RefusedWriteForecast.AnyRefusal)
            : RequestOutlook.Success;

    private RequestOutlook Write(RingPosition position)
    {
        var operation = CreateOperation(position);
        return !CanReach(operation.CreateWriteQuorumCounter(), refusing: NodeLimits.None) ? RequestOutlook.NoQuorum
            : HasAny(Unpredictable) ? RequestOutlook.Unknown(_allLimits & Unpredictable)
            : HasAny(RefusedWriteForecast.AnyRefusal) ? _refusedWrites.Predict(operation, position)
            : RequestOutlook.Success;
    }

    private CoordinatedOperation CreateOperation(RingPosition position)
    {
        var primaries = ReplicaSelector.SelectCurrentAndNextReplicas(_placement.GroupOf(position));
        var (quorum, nextQuorum) = ReplicaSelector.GetQuorums(RequestOptions.None, _placement);
        return new(
            AnyRequest, Entry: default, _fallbackRules?.ReplaceUnreachable(primaries, position) ?? primaries,
            quorum, nextQuorum, IsSloppy: _fallbackRules is not null, Instant.Zero, _placement.Epoch);
    }

    private PendingRead CollectEmptyResponses(CoordinatedOperation operation, NodeLimits refusing)
    {
        var read = new PendingRead(operation, _profile.DoubtsFutureReplicas);
        foreach (var node in operation.Replicas.Nodes.Where(node => Responds(node, refusing)))
        {
            read.TryRecordResponse(node, SiblingSet.Empty, _options.VersionRules);
        }

        return read;
    }

    private bool CanReach(QuorumCounter quorum, NodeLimits refusing) => quorum.CanBeReachedWith(
        NodeBitmask.GetMask(quorum.Asked, quorum.Asked.RemoveAll(node => !Responds(node, refusing))));

    // Keeps the limits that have an effect under the profile and the options.
    private NodeLimits ApplyProfile(NodeId node, NodeLimits limits)
    {
        var isSloppy = _options.IsSloppy(RequestOptions.None);
        if (isSloppy || !_profile.Has(ProtocolFeatures.ReplicaRebuild))
        {
            limits &= ~NodeLimits.Rebuilding;
        }

        return !isSloppy || !_profile.Has(ProtocolFeatures.SafeHints) ? limits & ~NodeLimits.HintLimit
            : SafeHintPolicy.StoresNewHints(_placement, node) ? limits
            : limits | NodeLimits.Leaving;
    }

    private IEnumerable<RingRange> GetRanges()
    {
        var ends = RangeMoves.GetRangeBoundaries(_placement.Current, _placement.Next ?? _placement.Current);
        return ends.Select((end, index) => new RingRange(ends[index == 0 ? ^1 : index - 1], end));
    }

    private NodeLimits CombineLimits(IEnumerable<NodeId> nodes) =>
        nodes.Aggregate(NodeLimits.None, (all, node) => all | _nodes.GetValueOrDefault(node));

    private bool HasAny(NodeLimits limits) => (_allLimits & limits) != NodeLimits.None;

    private bool Responds(NodeId node, NodeLimits refusing) =>
        _nodes.TryGetValue(node, out var limits) && (limits & refusing) == NodeLimits.None;

    private bool IsReachable(NodeId node) => _nodes.ContainsKey(node);
}
