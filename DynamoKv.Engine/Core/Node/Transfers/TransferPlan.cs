namespace DynamoKv.Engine.Node.Transfers;

/// <summary>What moves in the change that is under way, and why.</summary>
internal sealed class TransferPlan
{
    private readonly NodeId _self;
    private readonly HashRing _next;
    private long _held = -1; // not counted yet

    private TransferPlan(NodeId self, Placement placement, HashRing next)
    {
        _self = self;
        Placement = placement;
        _next = next;
        Moves = RangeMoves.Of(placement);
    }

    public Placement Placement { get; }

    public long Epoch => Placement.Epoch;

    public ImmutableArray<RangeMove> Moves { get; }

    /// <summary>The plan of a placement as one node sees it; null: no change is under way.</summary>
    public static TransferPlan? Of(NodeId self, Placement? placement) =>
        placement?.Next is { } next ? new TransferPlan(self, placement, next) : null;

    /// <summary>
    /// Whether this node can send a row of a move: it is the source, or stands in for it and holds the row too.
    /// </summary>
    public bool CanSend(RangeMove move, Key key)
    {
        var position = RingPosition.OfKey(key);
        return move.Contains(position)
            && (_self == move.Source || Placement.Current.PreferenceList(position, Placement.Quorum.N).Contains(_self));
    }

    /// <summary>
    /// Whether others may give what a silent source does not. While N, R or W change, who stays a member is waited for:
    /// what it alone holds may be missed by the smaller reads to come.
    /// </summary>
    public bool CanReplace(NodeId source) =>
        Placement.Quorum == Placement.NextQuorum || !_next.HasMember(source);

    /// <summary>About how many of this node's keys move, when they lie evenly on the ranges that it holds.</summary>
    public long Estimate(RangeMove move, long keys)
    {
        _held = _held >= 0 ? _held : CountHeld();
        return _held == 0 ? 0 : (long)Math.Round(keys * Math.Min(1.0, (double)move.Length / _held));
    }

    /// <summary>"F joins", "C leaves"; all of a change's reasons where the two nodes are none of them.</summary>
    public string ReasonOf(RangeMove move)
    {
        // The reasons are hashed in the event log and must not change. LoggedText rewords them for display.
        var joins = Missing(_next, Placement.Current);
        var leaves = Missing(Placement.Current, _next);
        var reasons = joins.Contains(move.Target) ? [Joins(move.Target)]
            : leaves.Contains(move.Source) ? [Leaves(move.Source)]
            : joins.Select(Joins).Concat(leaves.Select(Leaves)).ToArray();
        return reasons.Length > 0 ? string.Join(", ", reasons)
            : Placement.Quorum != Placement.NextQuorum ? $"N, R and W become {Placement.NextQuorum.N}, {Placement.NextQuorum.R} and {Placement.NextQuorum.W}"
            : "the tokens are dealt anew";
    }

    private long CountHeld() => Placement.Current.Partitions()
        .Where(range => Placement.Current.PreferenceList(range.End, Placement.Quorum.N).Contains(_self))
        .Sum(range => range.Length);

    private static string Joins(NodeId node) => $"{node} joins";

    private static string Leaves(NodeId node) => $"{node} leaves";

    private static NodeId[] Missing(HashRing ring, HashRing from) =>
        [.. ring.Members.Select(member => member.Id).Except(from.Members.Select(member => member.Id))];
}
