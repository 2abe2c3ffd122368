using DynamoKv.Web.UI.Shared.Board;

namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>The groups and nodes of the topology diagram at one moment and size.</summary>
internal sealed class TopologyScene
{
    public const int MaxHolderRows = 4;

    private const double CardWidth = 96;
    private const double WideCardWidth = 136;
    private const double ZoneWidth = 104;
    private const double ZoneHeight = 40;
    private const double MinWidthForZoneBeside = 520;

    private readonly ViewContext _context;
    private readonly ClusterSnapshot _snapshot;

    /// <param name="hasDropZone">True to leave an area for starting a partition, if there is no partition.</param>
    public TopologyScene(
        ViewContext context, ClusterSnapshot snapshot, TopologyNetwork network, BoardSize size, bool hasDropZone)
    {
        (_context, _snapshot, Network) = (context, snapshot, network);
        var nodes = TopologyNode.CreateAll(context, snapshot, network).ToDictionary(node => node.Node);
        var members = network.Groups.Select(group => group.Select(node => nodes[node]).ToArray()).ToArray();
        var verdicts = members.Select((_, group) => Judge(group)).ToArray();
        hasDropZone &= !network.IsPartitioned;
        var isZoneBelow = hasDropZone && size.Width < MinWidthForZoneBeside;
        var reserved = !hasDropZone ? default : isZoneBelow ? new Extent(0, ZoneHeight + 8) : new(ZoneWidth + 8, 0);
        var layout = TopologyLayout.Create(
            new Extent(size.Width - reserved.Width, size.Height - reserved.Height), CreateRequest(members, verdicts));
        MinHeight = layout.MinHeight + reserved.Height;
        Size = new Extent(size.Width, Math.Max(size.Height, MinHeight));
        DropZone = !hasDropZone ? null : new TopologyDropZone(isZoneBelow
            ? new Bounds(1, Size.Height - ZoneHeight - 1, Size.Width - 2, ZoneHeight)
            : new Bounds(Size.Width - ZoneWidth - 1, 1, ZoneWidth, Size.Height - 2));
        Nodes =
        [
            .. members.SelectMany(group => group).Zip(layout.Nodes, (node, box) =>
                    node with { X = box.X, Y = box.Y, Width = box.Width, Height = box.Height })
                .OrderBy(node => node.Node),
        ];
        Groups = [.. layout.Groups.Select((_, index) => CreateGroup(index, layout, members[index], verdicts[index]))];
        IsCircle = layout.IsCircle;
    }

    public TopologyNetwork Network { get; }

    /// <summary>The size of the diagram, which is taller than the board if the nodes do not fit otherwise.</summary>
    public Extent Size { get; }

    public double MinHeight { get; }

    public bool IsCircle { get; }

    public ImmutableArray<TopologyNode> Nodes { get; }

    public ImmutableArray<TopologyGroup> Groups { get; }

    public TopologyDropZone? DropZone { get; }

    public static Bounds GetBox(BoardItem item) => new(item.X, item.Y, item.Width, item.Height);

    /// <summary>Returns the side that a point selects. The drop zone is the side after the last one.</summary>
    public int FindSide(Point point) => Network.IsPartitioned
        ? Groups.MinBy(group => group.Box.DistanceTo(point))!.Index
        : DropZone is { Box: var zone } && point.X >= zone.X - 8 && point.Y >= zone.Y - 8 ? 1 : 0;

    private TopologyLayout.Request CreateRequest(TopologyNode[][] members, SideVerdict?[] verdicts)
    {
        var nodes = members.SelectMany(group => group).ToArray();
        var isWide = nodes.Any(node => node.Suspicion is not null || DrawingMarks.MeasureBadge(node.Id) > 40);
        var dotWidth = nodes.Select(node => Math.Ceiling(PictureFont.SmallBold.Measure(node.ShortName)) + 6)
            .Append(TopologyLayout.DotHeight).Max();
        var labels = Network.Bridges.Keys.Select(pair => TopologyWiring.DescribeBridge(Network, pair))
            .OfType<LinkCaption>().Select(caption => LinkLabelPlacer.Measure(caption.Text)).DefaultIfEmpty().ToArray();
        var gap = new Extent(labels.Max(label => label.Width) + 36, labels.Max(label => label.Height) + 40);
        return new TopologyLayout.Request(
            [
                .. members.Zip(verdicts, (group, verdict) => new TopologyLayout.GroupRequest(
                    group.Length, Math.Min(MaxHolderRows, group.Count(node => node.IsInvolved)), verdict is not null)),
            ],
            new Extent(isWide ? WideCardWidth : CardWidth, TopologyLayout.CardHeight),
            new Extent(dotWidth, TopologyLayout.DotHeight), gap);
    }

    private TopologyGroup CreateGroup(int index, TopologyLayout layout, TopologyNode[] members, SideVerdict? verdict)
    {
        var title = layout.Groups.Length == 1 ? TopologyText.AllNodes
            : !Network.IsPartitioned ? Network.GetRackName(members[0].Node)
            : layout.Groups.Length > 2 ? TextTemplate.Format(TopologyText.Side, index + 1)
            : layout.Groups[0].Y < layout.Groups[1].Y ? (index == 0 ? TopologyText.UpperSide : TopologyText.LowerSide)
            : index == 0 ? TopologyText.LeftSide : TopologyText.RightSide;
        var cssClass = !Network.IsPartitioned ? "is-rack" : HasCutInside(index) ? "is-broken" : $"is-side-{index % 2}";
        return new TopologyGroup(index, layout.Groups[index], title, cssClass)
        {
            NodeCount = members.Length,
            DownCount = members.Count(node => node.Condition == NodeCondition.Down),
            Holders = Nodes.Any(node => node.IsDot) ? [.. members.Where(node => node.IsInvolved)] : [],
            Verdict = verdict,
        };
    }

    private bool HasCutInside(int side) =>
        Network.Exceptions.Any(link => link.IsBlocked && Network.GetGroup(link.First) == side);

    /// <summary>Says whether a side has quorums for the key. A cut inside makes its nodes differ.</summary>
    private SideVerdict? Judge(int side)
    {
        if (Network.IsPartitioned && HasCutInside(side))
        {
            return new SideVerdict(TopologyText.CutInside, TopologyText.CutInsideBrief, "ink-bad");
        }

        if (!Network.IsPartitioned || _context.Selection.IsKeyHiddenForPrediction || _context.Key is not { } key)
        {
            return null;
        }

        return new PartitionAvailability(_context, _snapshot).Judge(Network.Sides[side], key);
    }
}
