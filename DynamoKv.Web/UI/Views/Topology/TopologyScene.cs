using DynamoKv.Web.UI.Shared.Board;

namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>The groups and nodes of the topology diagram at one moment and size.</summary>
internal sealed class TopologyScene
{
    public const int MaxHolderRows = 5;

    private const double CardWidth = 96;
    private const double WideCardWidth = 136;
    private const double ZoneWidth = 104;
    private const double ZoneHeight = 40;
    private const double MinWidthForZoneBeside = 520;
    private const double MaxZoom = 2;
    private const double ZoomStep = 0.95;

    /// <summary>The diagram is enlarged on a board that is a multiple of this size.</summary>
    private static readonly Extent NaturalSize = new(1100, 480);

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
        Router = network.IsPartitioned ? new SideLinkRouter(network) : null;
        hasDropZone &= !network.IsPartitioned;
        var isZoneBelow = hasDropZone && size.Width < MinWidthForZoneBeside;
        var reserved = !hasDropZone ? default : isZoneBelow ? new Extent(0, ZoneHeight + 8) : new(ZoneWidth + 8, 0);
        var (layout, fitted) = Fit(size, reserved, CreateRequest(members, verdicts));
        Size = fitted;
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

    /// <summary>The size of the diagram in its own units. The board scales it to fit.</summary>
    public Extent Size { get; }

    /// <summary>The links between the sides, or null if the groups are not sides.</summary>
    public SideLinkRouter? Router { get; }

    public bool IsCircle { get; }

    public ImmutableArray<TopologyNode> Nodes { get; }

    public ImmutableArray<TopologyGroup> Groups { get; }

    public TopologyDropZone? DropZone { get; }

    public static Bounds GetBox(BoardItem item) => new(item.X, item.Y, item.Width, item.Height);

    /// <summary>Returns the side that a point selects. The drop zone is the side after the last one.</summary>
    public int FindSide(Point point) => Network.IsPartitioned
        ? Groups.MinBy(group => group.Box.DistanceTo(point))!.Index
        : DropZone is { Box: var zone } && point.X >= zone.X - 8 && point.Y >= zone.Y - 8 ? 1 : 0;

    /// <summary>Enlarges the diagram on a large board, and shrinks it only if no arrangement fits otherwise.</summary>
    private static (TopologyLayout Layout, Extent Size) Fit(
        BoardSize board, Extent reserved, TopologyLayout.Request request)
    {
        var (width, height) = (Math.Max(1, board.Width), Math.Max(1, board.Height));
        var multiple = Math.Min(width / NaturalSize.Width, height / NaturalSize.Height);
        var zoom = Math.Clamp(Math.Floor(4 * multiple) / 4, 1, MaxZoom);
        while (true)
        {
            var size = new Extent(Math.Floor(width / zoom), Math.Floor(height / zoom));
            var room = new Extent(size.Width - reserved.Width, size.Height - reserved.Height);
            if (TopologyLayout.Create(room, request) is { } layout)
            {
                return (layout, size);
            }

            zoom = zoom > 1 ? zoom - 0.25 : zoom * ZoomStep;
        }
    }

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
                    group.Length, Math.Min(MaxHolderRows, group.Count(node => node.IsInvolved)),
                    verdict?.RowCount ?? 0)),
            ],
            new Extent(isWide ? WideCardWidth : CardWidth, TopologyLayout.CardHeight),
            new Extent(dotWidth, TopologyLayout.DotHeight), gap, Router);
    }

    private TopologyGroup CreateGroup(int index, TopologyLayout layout, TopologyNode[] members, SideVerdict? verdict)
    {
        var side = Network.IsPartitioned ? Network.Model.Sides[index] : null;
        var title = side?.Name
            ?? (layout.Groups.Length == 1 ? TopologyText.AllNodes : Network.GetRackName(members[0].Node));
        var cssClass = side is null ? "is-rack" : HasCutInside(index) ? "is-broken" : "is-side " + side.TintClass;
        var holders = members.Where(node => node.IsInvolved)
            .OrderBy(node => !node.IsReplica).ThenBy(node => !node.IsJoining);
        return new TopologyGroup(index, layout.Groups[index], title, cssClass)
        {
            NodeCount = members.Length,
            DownCount = members.Count(node => node.Condition == NodeCondition.Down),
            Holders = Nodes.Any(node => node.IsDot) ? [.. holders] : [],
            Verdict = verdict,
        };
    }

    private bool HasCutInside(int side) =>
        Network.Exceptions.Any(link => link.IsBlocked
            && Network.GetGroup(link.First) == side && Network.GetGroup(link.Second) == side);

    /// <summary>Says whether a clean side has quorums for the key. A real node may report a cut inside.</summary>
    private SideVerdict? Judge(int side)
    {
        if (Network.IsPartitioned && HasCutInside(side))
        {
            return new SideVerdict(TopologyText.CutInside, TopologyText.CutInsideBrief, "ink-bad");
        }

        if (!Network.IsPartitioned || !Network.Model.IsClean(Network.Model.Sides[side])
            || _context.Selection.IsKeyHiddenForPrediction || _context.Key is not { } key)
        {
            return null;
        }

        return new PartitionAvailability(_context, _snapshot).Judge(Network.Sides[side], key);
    }
}
