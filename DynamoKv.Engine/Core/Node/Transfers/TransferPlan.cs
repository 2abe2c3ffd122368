namespace DynamoKv.Engine.Node.Transfers;

/// <summary>The range moves that the pending membership change requires, and the reason for each.</summary>
internal sealed class TransferPlan
{
    private readonly NodeId _self;
    private readonly HashRing _nextRing;
    private long? _replicatedPositionCount; // Computed on first use.

    private TransferPlan(NodeId self, Placement placement, HashRing next)
    {
        _self = self;
        Placement = placement;
        _nextRing = next;
        Moves = RangeMoves.Of(placement);
    }

    public Placement Placement { get; }

    public long Epoch => Placement.Epoch;

    public ImmutableArray<RangeMove> Moves { get; }

    /// <summary>Creates the plan for a placement. Returns null if no membership change is in progress.</summary>
    public static TransferPlan? FromPlacement(NodeId self, Placement? placement) =>
        placement?.Next is { } next ? new TransferPlan(self, placement, next) : null;

    /// <summary>Returns true if the key is in the move and this node is the source or a replica of the key.</summary>
    public bool CanSend(RangeMove move, Key key)
    {
        var position = RingPosition.OfKey(key);
        return move.Contains(position)
            && (_self == move.Source || Placement.Current.PreferenceList(position, Placement.Quorum.N).Contains(_self));
    }

    /// <summary>Returns true if this node is the source of a move that contains a key.</summary>
    public bool Sends(Key key)
    {
        var position = RingPosition.OfKey(key);
        return Moves.Any(move => move.Source == _self && move.Contains(position));
    }

    /// <summary>
    /// Returns true if other replicas may replace an unresponsive source. During a quorum change, a source that stays
    /// in the cluster cannot be replaced, because it may hold the only copy of some writes.
    /// </summary>
    public bool CanReplaceSource(NodeId source) =>
        Placement.Quorum == Placement.NextQuorum || Removes(source);

    public bool Removes(NodeId member) => !_nextRing.HasMember(member);

    /// <summary>Estimates the keys in a move, assuming that keys are spread evenly over this node's ranges.</summary>
    public long EstimateKeyCount(RangeMove move, long keys)
    {
        var positions = _replicatedPositionCount ??= CountReplicatedPositions();
        var movedShare = positions == 0 ? 0 : Math.Min(1.0, (double)move.Length / positions);
        return (long)Math.Round(keys * movedShare);
    }

    /// <summary>
    /// Returns the reason for a move, such as "F joins". If neither the source nor the target is joining or leaving,
    /// returns all reasons for the membership change.
    /// </summary>
    public string FormatReason(RangeMove move)
    {
        var joins = GetMembersNotIn(_nextRing, Placement.Current);
        var leaves = GetMembersNotIn(Placement.Current, _nextRing);
        var reasons = joins.Contains(move.Target) ? [FormatJoin(move.Target)]
            : leaves.Contains(move.Source) ? [FormatLeave(move.Source)]
            : joins.Select(FormatJoin).Concat(leaves.Select(FormatLeave)).ToArray();
        return reasons.Length > 0 ? string.Join(", ", reasons)
            : Placement.Quorum != Placement.NextQuorum ? FormatQuorumChange(Placement.NextQuorum)
            : "tokens are being reassigned";
    }

    private long CountReplicatedPositions() => Placement.Current.Partitions()
        .Where(range => Placement.Current.PreferenceList(range.End, Placement.Quorum.N).Contains(_self))
        .Sum(range => range.Length);

    private static string FormatJoin(NodeId node) => $"{node} is joining";

    private static string FormatLeave(NodeId node) => $"{node} is leaving";

    private static string FormatQuorumChange(Quorum next) =>
        $"N, R and W are changing to {next.N}, {next.R} and {next.W}";

    private static NodeId[] GetMembersNotIn(HashRing ring, HashRing from) =>
        [.. ring.Members.Select(member => member.Id).Except(from.Members.Select(member => member.Id))];
}
