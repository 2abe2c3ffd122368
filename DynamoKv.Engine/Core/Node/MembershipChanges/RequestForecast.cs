using DynamoKv.Engine.Node.Coordination;
using DynamoKv.Engine.Node.Handoff;

namespace DynamoKv.Engine.Node.MembershipChanges;

/// <summary>Predicts whether requests with the default quorums fail during a change, while members are down.</summary>
/// <remarks>The forecast applies the rules of the coordinator and of the fallback nodes to every range.</remarks>
internal sealed class RequestForecast
{
    private readonly Placement _placement;
    private readonly ProtocolProfile _profile;
    private readonly IReadOnlySet<NodeId> _down;
    private readonly Quorum _quorum;
    private readonly Quorum _nextQuorum;
    private readonly List<AskedReplicas> _ranges;

    public RequestForecast(Placement placement, NodeOptions options, ProtocolProfile profile, IReadOnlySet<NodeId> down)
    {
        (_placement, _profile, _down) = (placement, profile, down);
        (_quorum, _nextQuorum) = ReplicaSelector.GetQuorums(RequestOptions.None, placement);
        var rules = options.IsSloppy(RequestOptions.None) ? new FallbackRules(placement.Current, profile, IsUp) : null;
        _ranges =
        [
            .. from position in RangeMoves.GetRangeBoundaries(placement.Current, placement.Next ?? placement.Current)
               let primaries = ReplicaSelector.SelectCurrentAndNextReplicas(placement.GroupOf(position))
               select rules?.ReplaceUnreachable(primaries, position) ?? primaries,
        ];
    }

    /// <summary>The number of running replicas of the worst-affected key.</summary>
    public int MinReplicas => _ranges.Min(range => range.Primaries.Count(IsUp));

    // A fallback node completes a read's quorum, but only a replica can say that a key is absent.
    public bool ReadsFail => MinReplicas == 0 || !_ranges.TrueForAll(CanRead);

    public bool WritesFail => !_ranges.TrueForAll(range => CanWrite(range, refusing: []));

    /// <summary>True if some writes depend on a fallback node that refuses hints.</summary>
    /// <remarks>The outcome then depends on which member coordinates, and on the next fallback node.</remarks>
    public bool WritesMayFail => _profile.Has(ProtocolFeatures.SafeHints) && _ranges.Exists(DependsOnRefusedHint);

    private bool DependsOnRefusedHint(AskedReplicas range)
    {
        var fallbacks = range.StandIns.Select(fallback => fallback.Holder);
        NodeId[] refusing = [.. fallbacks.Where(node => !SafeHintPolicy.StoresNewHints(_placement, node))];

        // Without a running replica, a fallback node may coordinate, and a coordinator must store its own copy.
        return refusing.Length > 0 && !(range.Primaries.Any(IsUp) && CanWrite(range, refusing));
    }

    private bool CanRead(AskedReplicas range) =>
        CanReach(new Tally(range, _quorum.R, _nextQuorum.R, _quorum.PrimariesRead), refusing: []);

    private bool CanWrite(AskedReplicas range, NodeId[] refusing) =>
        CanReach(new Tally(range, _quorum.W, _nextQuorum.W, _quorum.PrimariesWrite), refusing);

    private bool CanReach(Tally quorum, NodeId[] refusing)
    {
        var responding = quorum.Asked.RemoveAll(_down.Contains).RemoveRange(refusing.AsEnumerable());
        return quorum.CanBeReachedWith(NodeBitmask.GetMask(quorum.Asked, responding));
    }

    private bool IsUp(NodeId node) => !_down.Contains(node);
}
