using DynamoKv.Web.UI.Views.Ring;

namespace DynamoKv.Web.UI.Player.Membership;

/// <summary>Finds the ranges whose owner, which is their first replica, differs between two rings.</summary>
internal sealed class RingComparison
{
    public RingComparison(HashRing before, HashRing after)
    {
        (Before, After) = (before, after);
        RingPosition[] ends =
            [.. before.Partitions().Concat(after.Partitions()).Select(range => range.End).Distinct().Order()];
        var arcs = Split(ends);
        var changed = arcs.Where(arc => arc.IsChanged).ToArray();
        ChangedShare = changed.Sum(arc => arc.Share);
        Givers = [.. changed.Select(arc => arc.OldOwner).Distinct()];
        Takers = [.. changed.Select(arc => arc.NewOwner).Distinct()];
        Arcs = arcs.Length <= RingBands.SegmentCount ? arcs : Split(ListSegmentEnds());
    }

    public HashRing Before { get; }

    public HashRing After { get; }

    /// <summary>The exact fraction of the ring that gets a new owner.</summary>
    public double ChangedShare { get; }

    public IReadOnlyList<NodeId> Givers { get; }

    public IReadOnlyList<NodeId> Takers { get; }

    /// <summary>The ranges to draw. A ring with too many ranges to see is sampled in equal segments.</summary>
    public IReadOnlyList<OwnedArc> Arcs { get; }

    private static RingPosition[] ListSegmentEnds() =>
    [
        .. Enumerable.Range(0, RingBands.SegmentCount)
            .Select(segment => new RingPosition((uint)(segment * RingPosition.Count / RingBands.SegmentCount))),
    ];

    private OwnedArc[] Split(RingPosition[] ends) =>
    [
        .. ends.Select((end, index) => new OwnedArc(
            new RingRange(ends[index == 0 ? ^1 : index - 1], end),
            RingSteps.OwnerOf(Before, end),
            RingSteps.OwnerOf(After, end))),
    ];

    internal readonly record struct OwnedArc(RingRange Range, NodeId OldOwner, NodeId NewOwner)
    {
        public bool IsChanged => OldOwner != NewOwner;

        public double Share => (double)Range.Length / RingPosition.Count;
    }
}
