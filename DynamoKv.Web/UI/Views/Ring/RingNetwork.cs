using DynamoKv.Web.UI.Views.Topology;

namespace DynamoKv.Web.UI.Views.Ring;

/// <summary>The sides of a partition, and the links that are cut within a side.</summary>
/// <param name="Sides">The groups between which no message passes. Empty if the network is not partitioned.</param>
/// <param name="Cuts">The other blocked links. A link that is cut in both directions is listed once.</param>
internal sealed record RingNetwork(
    ImmutableArray<ImmutableArray<NodeId>> Sides, ImmutableArray<(NodeId Sender, NodeId Receiver, bool IsTwoWay)> Cuts)
{
    public const int MaxNamesPerSide = 6;

    private const int MaxListed = 5;

    public static RingNetwork Connected { get; } = new([], []);

    public bool IsConnected => Sides.IsEmpty && Cuts.IsEmpty;

    /// <summary>Names the sides and the cut links. Null if no link is blocked.</summary>
    public string? Description => IsConnected ? null : string.Join(' ', DescribeSides().Concat(DescribeCuts()));

    public static RingNetwork Create(ClusterSnapshot snapshot, IEnumerable<NodeId> nodes)
    {
        if (snapshot.Faults.Values.All(fault => fault.Barriers.IsEmpty))
        {
            return Connected;
        }

        var network = NetworkReachability.FromFaults(snapshot.Faults.Values);
        var sides = network.GetConnectedComponents(nodes);
        var cuts =
            from side in sides
            from sender in side
            from receiver in side
            where sender != receiver && network.IsCut(sender, receiver)
            let isTwoWay = network.IsCut(receiver, sender)
            where !isTwoWay || sender.CompareTo(receiver) < 0
            select (sender, receiver, isTwoWay);
        return new RingNetwork(sides.Length > 1 ? sides : [], [.. cuts]);
    }

    public static string FormatCut((NodeId Sender, NodeId Receiver, bool IsTwoWay) cut) =>
        $"{cut.Sender} {(cut.IsTwoWay ? '↔' : '→')} {cut.Receiver}";

    /// <summary>Returns the 1-based number of a node's side, or null if the node is on none.</summary>
    public int? GetSide(NodeId node) =>
        Sides.TakeWhile(side => !side.Contains(node)).Count() is var index && index < Sides.Length ? index + 1 : null;

    private string[] DescribeSides() => Sides.IsEmpty ? []
        : Sides.Length > MaxNamesPerSide ? [TextTemplate.Format(RingText.LeadManySides, Sides.Length)]
        : [TextTemplate.Format(RingText.LeadSides, string.Join(
            " | ", Sides.Select(side => RingSummaryText.FormatSome(side, MaxNamesPerSide))))];

    private string[] DescribeCuts() => Cuts.IsEmpty ? []
        : [TextTemplate.Format(RingText.LeadCuts, RingSummaryText.FormatSome([.. Cuts.Select(FormatCut)], MaxListed))];
}
