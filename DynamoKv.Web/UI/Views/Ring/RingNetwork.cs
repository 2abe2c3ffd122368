namespace DynamoKv.Web.UI.Views.Ring;

/// <summary>Selects what the ring draws of the network's sides and cuts, and describes it.</summary>
internal sealed class RingNetwork(NetworkSides model)
{
    public const int MaxNamesPerSide = 6;

    private const int MaxDrawnCuts = 12;

    public static RingNetwork Connected { get; } = new(new NetworkSides([], []));

    /// <summary>The sides to shade. Empty if the ring draws or counts single cuts instead.</summary>
    public ImmutableArray<NetworkSide> Sides => model.Form == NetworkForm.Sides ? model.Sides : [];

    /// <summary>The cuts to draw as single links.</summary>
    public ImmutableArray<NetworkCut> Cuts => Sides.IsEmpty && CutCount <= MaxDrawnCuts ? model.Cuts : [];

    public int CutCount => model.Cuts.Length;

    public bool IsConnected => model.Form == NetworkForm.Connected;

    /// <summary>True if the network has too many sides to draw, so that the ring must count the cuts.</summary>
    public bool IsCounted => model.Form == NetworkForm.Count;

    /// <summary>The blocked links between sides. Empty for a clean partition, which needs no labels.</summary>
    public ImmutableArray<(int Sender, int Receiver, bool IsTwoWay)> SideLinks => Sides.All(model.IsClean) ? [] :
    [
        .. from sender in Sides
           from receiver in Sides
           where !model.CanSend(sender, receiver)
           let isTwoWay = !model.CanSend(receiver, sender)
           where !isTwoWay || sender.Number < receiver.Number
           select (sender.Number, receiver.Number, isTwoWay),
    ];

    /// <summary>Names the sides or the cut links. Null if no link is blocked.</summary>
    public string? Description => model.Form switch
    {
        NetworkForm.Links => TextTemplate.Format(RingText.LeadCuts, TextTemplate.FormatList(Cuts.Select(FormatCut))),
        NetworkForm.Sides => DescribeSides() + DescribeSideLinks(),
        NetworkForm.Count => TextTemplate.Format(RingText.LeadManyCuts, CutCount),
        _ => null,
    };

    /// <summary>Returns the side with a 1-based number.</summary>
    public NetworkSide this[int side] => Sides[side - 1];

    public static RingNetwork Create(ClusterSnapshot snapshot, Placement placement) =>
        snapshot.Faults.Values.All(fault => fault.Barriers.IsEmpty)
            ? Connected
            : new RingNetwork(NetworkSides.Create(snapshot, placement));

    public static string FormatCut(NetworkCut cut) => FormatLink(cut.Sender, cut.Receiver, cut.IsTwoWay);

    /// <summary>Returns the 1-based number of a node's side, or null if the node is on no shaded side.</summary>
    public int? GetSide(NodeId node) => Sides.IsEmpty ? null : model.GetSide(node)?.Number;

    /// <summary>Returns true if at least one direction between two sides is blocked.</summary>
    public bool HasWall(int side, int other) =>
        !model.CanSend(this[side], this[other]) || !model.CanSend(this[other], this[side]);

    private static string FormatLink(object sender, object receiver, bool isTwoWay) =>
        TextTemplate.Format(isTwoWay ? "{0} ↔ {1}" : "{0} → {1}", sender, receiver);

    private string DescribeSides() => TextTemplate.Format(
        RingText.LeadSides,
        string.Join(" | ", Sides.Select(side => RingSummaryText.FormatSome(side.Nodes, MaxNamesPerSide))));

    private string DescribeSideLinks() => SideLinks.IsEmpty ? "" : " " + TextTemplate.Format(
        RingText.LeadSideLinks,
        TextTemplate.FormatList(SideLinks.Select(link => FormatLink(link.Sender, link.Receiver, link.IsTwoWay))));
}
