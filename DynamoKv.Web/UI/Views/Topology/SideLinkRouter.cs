// The links between the sides of a partition, and their routes.
namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>A link between two sides, given by their indexes. It has an arrow if it is for one direction.</summary>
internal sealed record SideLink(int From, int To, LinkCaption Caption)
{
    public int First => Math.Min(From, To);

    public int Last => Math.Max(From, To);

    public bool IsDirect => Last - First == 1;
}

/// <summary>A line with two bends, which lie on the line if it is straight.</summary>
internal sealed record WireRoute(Point Start, Point FirstBend, Point LastBend, Point End)
{
    public string PathData => $"M{Start}L{FirstBend}L{LastBend}L{End}";
}

/// <summary>
/// Routes the links between sides that form a row or a column. A link between sides that are not neighbors goes around
/// in a lane of its own. The calculations are for a row, and are transposed for a column.
/// </summary>
internal sealed class SideLinkRouter
{
    private const double StubSpacing = 12;
    private const double RoomForArrows = 26;

    private readonly SideLink[] _links;
    private readonly Extent _label;

    public SideLinkRouter(TopologyNetwork network)
    {
        _links = [.. network.Bridges.OrderBy(bridge => bridge.Key).SelectMany(bridge =>
            CreateLinks(bridge.Key.First, bridge.Key.Second, bridge.Value.Forward, bridge.Value.Back))];
        Extent[] labels = [.. _links.Select(link => LinkLabelPlacer.Measure(link.Caption.Text))];
        _label = new Extent(labels.Max(label => label.Width), labels.Max(label => label.Height));
    }

    /// <summary>Returns the gap between neighbors, the space for lanes, and the least breadth of a side.</summary>
    public (double Gap, double Before, double After, double Breadth) Measure(bool isRow)
    {
        var label = GetLabelSize(isRow);
        double MeasureLanes(bool isBefore) =>
            GetLanes(isBefore).Length is > 0 and var count ? (count + 1) * GetLanePitch(label) : 0;
        var parallel = _links.Where(link => link.IsDirect).CountBy(link => link.First).Max(pair => pair.Value);
        return (label.Width + RoomForArrows, MeasureLanes(true), MeasureLanes(false), parallel * (label.Height + 8));
    }

    /// <summary>Returns each link with its route and the center of its label.</summary>
    public IEnumerable<(SideLink Link, WireRoute Route, Point Label)> Route(Bounds[] sides)
    {
        var isRow = sides[1].X >= sides[0].Right;
        var label = GetLabelSize(isRow);
        Point Turn(Point point) => isRow ? point : new Point(point.Y, point.X);
        Bounds[] row = [.. sides.Select(box => isRow ? box : new Bounds(box.Y, box.X, box.Height, box.Width))];
        foreach (var link in _links)
        {
            var (points, center) = link.IsDirect ? RouteDirectly(link, row, label) : RouteAround(link, row, label);
            if (link.From > link.To)
            {
                Array.Reverse(points);
            }

            var route = new WireRoute(Turn(points[0]), Turn(points[1]), Turn(points[2]), Turn(points[3]));
            yield return (link, route, Turn(center));
        }
    }

    private static SideLink[] CreateLinks(int first, int second, LinkQuality forward, LinkQuality back) =>
        forward == back
            ? [new(first, second, Describe(forward, isOneWay: false))]
            : [new(first, second, Describe(forward, true)), new(second, first, Describe(back, true))];

    private static LinkCaption Describe(LinkQuality quality, bool isOneWay)
    {
        var text = quality.IsCut ? (isOneWay ? TopologyText.BlockedSign : TopologyText.PartitionSign)
            : quality.Describe() is { Length: > 0 } known ? known : TopologyText.Up;
        var ink = quality.IsCut ? "ink-bad" : quality.Loss > 0 ? "ink-warning" : "";
        return new LinkCaption(text, text, ink) { PointsAtSecond = isOneWay };
    }

    private static double GetLanePitch(Extent label) => Math.Ceiling(label.Height / 2) + 6;

    private Extent GetLabelSize(bool isRow) => isRow ? _label : new Extent(_label.Height, _label.Width);

    // The first side's links pass on one edge and the second side's on the other, so that no two links cross.
    private SideLink[] GetLanes(bool isBefore) =>
        Array.FindAll(_links, link => !link.IsDirect && (link.First == 0) == isBefore);

    private (Point[] Points, Point Label) RouteDirectly(SideLink link, Bounds[] row, Extent label)
    {
        var parallel = Array.FindAll(_links, other => other.First == link.First && other.IsDirect);
        var place = Array.IndexOf(parallel, link) - ((parallel.Length - 1) / 2.0);
        var y = row[0].Center.Y + (place * (label.Height + 8));
        var (start, end) = (new Point(row[link.First].Right, y), new Point(row[link.Last].X, y));
        var middle = start.Toward(end, 0.5);
        return ([start, middle, middle, end], middle);
    }

    private (Point[] Points, Point Label) RouteAround(SideLink link, Bounds[] row, Extent label)
    {
        var isBefore = link.First == 0;
        var lanes = GetLanes(isBefore);
        var lane = Array.IndexOf(lanes, link);
        var edge = isBefore ? row[0].Y : row[0].Bottom;
        var y = edge + ((isBefore ? -1 : 1) * (lane + 1) * GetLanePitch(label));
        var spread = (lane - ((lanes.Length - 1) / 2.0)) * StubSpacing;
        var (left, right) = (row[link.First].Center.X - spread, row[link.Last].Center.X + spread);

        // The labels of neighboring lanes alternate around the first side that the lanes pass.
        var shift = lanes.Length == 1 ? 0 : (lane % 2 == 0 ? -1 : 1) * ((label.Width / 2) + 2);
        Point[] points = [new(left, edge), new(left, y), new(right, y), new(right, edge)];
        return (points, new Point(row[link.First + 1].Center.X + shift, y));
    }
}
