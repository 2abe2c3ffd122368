namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>Places the nodes on a circle if they are few and ungrouped, and otherwise in rows inside groups.</summary>
/// <param name="Groups">The box of each group. Empty for a circle.</param>
/// <param name="Nodes">The boxes of the nodes, group by group.</param>
internal sealed record TopologyLayout(Bounds[] Groups, Bounds[] Nodes)
{
    public const double CardHeight = 54;
    public const double DotHeight = 24;
    public const double Padding = 12;
    public const double HeaderHeight = 32;
    public const double FooterRowHeight = 24;

    /// <summary>Up to this many nodes show all their links unless they are grouped.</summary>
    public const int SmallCluster = 6;

    private const int MaxNodesInCircle = 12;
    private const int MaxCards = 24;
    private const double MinGroupWidth = 120;
    private const double PreferredGroupWidth = 230;
    private const double GroupGap = 10;

    public bool IsCircle => Groups.Length == 0;

    /// <summary>The height of the groups and of the lanes around them.</summary>
    private double Height { get; init; }

    /// <summary>Returns the best arrangement that fits, or null if none does.</summary>
    public static TopologyLayout? Create(Extent size, Request request)
    {
        var count = request.Groups.Sum(group => group.NodeCount);
        if (count == 0)
        {
            return new TopologyLayout([], []);
        }

        if (request.Groups.Length == 1 && count <= MaxNodesInCircle
            && TryCircle(size, count, request.Card) is { } circle)
        {
            return circle;
        }

        Extent[] shapes = count <= MaxCards ? [request.Card, request.Dot] : [request.Dot];
        var chosen = shapes
            .SelectMany(node => request.Router is { } router
                ? ArrangeSides(size.Width, request.Groups, router, node)
                : Arrange(size.Width, request, node))
            .FirstOrDefault(layout =>
                layout.Height <= size.Height && layout.Groups.All(box => box.Right <= size.Width));
        return chosen?.Shift(0, Math.Floor((size.Height - chosen.Height) / 2));
    }

    private static TopologyLayout? TryCircle(Extent size, int count, Extent card)
    {
        var start = count == 2 ? -0.25 : 0;
        var points = Enumerable.Range(0, count).Select(index => default(Point).Orbit(start + (1.0 * index / count), 1))
            .ToArray();
        var height = Math.Min(size.Height - card.Height - 8, 420);
        var width = Math.Min(size.Width - card.Width - 8, Math.Max(1.8 * height, 50.0 * count));
        var (right, bottom) = (Math.Max(0.01, points.Max(point => point.X)), points.Max(point => point.Y));
        Point Scale(Point point) => new(
            Math.Round((size.Width + (width * point.X / right)) / 2),
            Math.Round((size.Height / 2) + (count < 3 ? 0 : height * (((point.Y + 1) / (bottom + 1)) - 0.5))));
        var nodes = points.Select(point => Bounds.Around(Scale(point), card.Width, card.Height)).ToArray();
        var overlaps = nodes.Where((node, index) => nodes.Skip(index + 1).Any(node.Grow(8).Overlaps)).Any();
        return overlaps || !nodes.All(node => node.IsInside(size)) ? null : new TopologyLayout([], nodes);
    }

    /// <summary>Lists the sides in a row and then in a column, each only if it fits the width.</summary>
    private static IEnumerable<TopologyLayout> ArrangeSides(
        double width, GroupRequest[] sides, SideLinkRouter router, Extent node)
    {
        var minWidth = Math.Max(MinGroupWidth, node.Width + (2 * Padding));
        var (gap, before, after, breadth) = router.Measure(isRow: true);
        var room = width - (gap * (sides.Length - 1));
        if (room >= sides.Length * minWidth)
        {
            var least = Math.Clamp(room / sides.Length, minWidth, Math.Max(minWidth, PreferredGroupWidth));
            var perNode = Math.Max(0, room - (sides.Length * least)) / sides.Sum(side => side.NodeCount);
            var blocks = sides.Select(side => Measure(side, node, least + (perNode * side.NodeCount)))
                .Select(block => block with { Height = Math.Max(block.Height, breadth) }).ToArray();
            var row = PlaceGroups(width, blocks, sides.Length, new Extent(gap, 0), node, isStaggered: false);
            yield return row.Shift(0, before) with { Height = before + row.Height + after };
        }

        (gap, before, after, breadth) = router.Measure(isRow: false);
        room = width - before - after;
        if (room >= Math.Max(minWidth, breadth))
        {
            var blocks = sides.Select(side => Measure(side, node, room)).ToArray();
            var widest = Math.Max(breadth, blocks.Max(block => block.Width));
            blocks = [.. blocks.Select(block => block with { Width = widest })];
            yield return PlaceGroups(room, blocks, 1, new Extent(0, gap), node, isStaggered: false).Shift(before, 0);
        }
    }

    /// <summary>Lists the arrangements of racks, or of one group, best first.</summary>
    private static IEnumerable<TopologyLayout> Arrange(double width, Request request, Extent node)
    {
        var count = request.Groups.Length;
        var isBridged = count is > 1 and <= TopologyNetwork.MaxBridgedGroups;
        var gap = isBridged ? request.BridgeGap : new Extent(GroupGap, GroupGap);
        var minWidth = Math.Max(MinGroupWidth, node.Width + (2 * Padding));
        TopologyLayout Place(int columns, Func<int, double> getWidth, bool isStaggered = false) =>
            PlaceGroups(width, [.. request.Groups.Select((group, index) => Measure(group, node, getWidth(index)))],
                columns, gap, node, isStaggered);

        var room = width - gap.Width;
        if (count == 2 && room >= 2 * minWidth)
        {
            var share = room * request.Groups[0].NodeCount / request.Groups.Sum(group => group.NodeCount);
            var least = Math.Clamp(room / 2, minWidth, Math.Max(minWidth, PreferredGroupWidth));
            var first = Math.Clamp(share, least, room - least);
            yield return Place(2, index => index == 0 ? first : room - first);
        }

        var most = Math.Min(isBridged ? 2 : count, (int)((width + gap.Width) / (minWidth + gap.Width)));
        foreach (var columns in Enumerable.Range(2, Math.Max(0, most - 1)))
        {
            yield return Place(columns, _ => ((width + gap.Width) / columns) - gap.Width);
        }

        // Staggering leaves a lane for the line that passes the group in between.
        var staggers = isBridged && count > 2;
        yield return Place(1, _ => Math.Max(minWidth, staggers ? Math.Min(0.62 * width, room) : width), staggers);
    }

    private static Block Measure(GroupRequest group, Extent node, double maxWidth)
    {
        var pitch = GetPitch(node);
        var spacing = pitch.Width - node.Width;
        var fitting = Math.Max(1, (int)((maxWidth - (2 * Padding) + spacing) / pitch.Width));
        var wanted = (int)Math.Ceiling(Math.Sqrt(4 * group.NodeCount * pitch.Height / pitch.Width));
        var rows = Math.Max(1, (int)Math.Ceiling((double)group.NodeCount / Math.Clamp(wanted, 1, fitting)));
        var columns = Math.Max(1, (int)Math.Ceiling((double)group.NodeCount / rows));
        var footerRows = group.VerdictRows + (node.Height < CardHeight ? group.HolderRows : 0);
        var width = Math.Max(
            (columns * pitch.Width) - spacing + (2 * Padding), Math.Min(maxWidth, PreferredGroupWidth));
        var height = HeaderHeight + (rows * pitch.Height) + (footerRows * FooterRowHeight) + 4;
        return new Block(group.NodeCount, columns, Math.Floor(width), height);
    }

    private static TopologyLayout PlaceGroups(
        double width, Block[] blocks, int columns, Extent gap, Extent node, bool isStaggered)
    {
        List<Bounds> groups = [], nodes = [];
        var (top, pitch) = (0.0, GetPitch(node));
        foreach (var (index, row) in blocks.Chunk(columns).Index())
        {
            var spare = width - row.Sum(block => block.Width + gap.Width) + gap.Width;
            var left = Math.Floor(Math.Max(0, isStaggered ? index % 2 * spare : spare / 2));
            var height = row.Max(block => block.Height);
            foreach (var block in row)
            {
                var box = new Bounds(left, top, block.Width, height);
                groups.Add(box);
                nodes.AddRange(Enumerable.Range(0, block.NodeCount).Select(place => new Bounds(
                    box.X + Padding + (place % block.Columns * pitch.Width),
                    box.Y + HeaderHeight + (pitch.Height * (place / block.Columns)), node.Width, node.Height)));
                left += block.Width + gap.Width;
            }

            top += height + gap.Height;
        }

        return new TopologyLayout([.. groups], [.. nodes]) { Height = top - gap.Height };
    }

    private static Extent GetPitch(Extent node) =>
        node.Height < CardHeight ? new(node.Width + 4, node.Height + 4) : new(node.Width + 8, node.Height + 8);

    private TopologyLayout Shift(double x, double y)
    {
        Bounds[] Move(Bounds[] boxes) => [.. boxes.Select(box => box with { X = box.X + x, Y = box.Y + y })];
        return this with { Groups = Move(Groups), Nodes = Move(Nodes) };
    }

    /// <param name="BridgeGap">The space between two racks that the label of their line needs.</param>
    /// <param name="Router">The links between the groups if they are sides, or else null.</param>
    public sealed record Request(
        GroupRequest[] Groups, Extent Card, Extent Dot, Extent BridgeGap, SideLinkRouter? Router);

    /// <param name="HolderRows">The rows that list the values if the nodes are dots.</param>
    public sealed record GroupRequest(int NodeCount, int HolderRows, int VerdictRows);

    private sealed record Block(int NodeCount, int Columns, double Width, double Height);
}
