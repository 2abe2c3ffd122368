// Computes the positions of boxes and arrows in a key's version graph.
using DynamoKv.Engine.Projections.Graphs;

namespace DynamoKv.Web.UI.Views.Versions;

/// <summary>A version box and its position in the graph; X and Y are the top-left corner.</summary>
public sealed record PlacedVersion(GraphVersion Version, int Row, double X, double Y, Extent Box)
{
    public double CenterX => X + (Box.Width / 2);

    public double Right => X + Box.Width;

    public double Bottom => Y + Box.Height;
}

/// <summary>An arrow from a version to a descendant, or to a frame whose versions all descend from it.</summary>
/// <param name="Path">The SVG path data.</param>
/// <param name="IsBlind">True if the later write replaced a version that its client had not read.</param>
public sealed record VersionEdge(Dot From, Dot To, string Path, bool IsBlind = false);

/// <summary>
/// The immutable layout of a key's version graph. Ancestors are above their descendants and concurrent versions are
/// side by side (Dynamo paper, figure 3).
/// </summary>
public sealed record VersionLayout(ImmutableArray<PlacedVersion> Versions, ImmutableArray<VersionEdge> Edges, double Width, double Height)
{
    public const double GapX = 16;

    public const double GapY = 26;

    /// <summary>The margin around the graph, wide enough for an arrow to pass through.</summary>
    public const double Margin = 8;

    public const double CollapsedCardHeight = 18;

    /// <summary>The arrows from the card of collapsed older versions. Empty if no versions are collapsed.</summary>
    public ImmutableArray<VersionEdge> EdgesFromHidden { get; init; } = [];

    public ImmutableArray<SiblingFrame> Frames { get; init; } = [];

    /// <summary>The number of older versions that are collapsed into one card.</summary>
    public int HiddenCount { get; init; }

    public static double GetWidth(int versions, double boxWidth) =>
        (2 * Margin) + (versions * boxWidth) + ((versions - 1) * GapX);

    /// <summary>Lays out the visible versions, wrapping any layer that is wider than the available width.</summary>
    internal static VersionLayout Create(VisibleVersionGraph visible, double availableWidth, VersionCard card)
    {
        var graph = DetachSiblings(visible.Graph);
        var layers = AssignLayers(graph.Versions);
        var widest = layers.Count == 0 ? 1 : layers.Values.CountBy(layer => layer).Max(row => row.Value);
        var columns = Math.Clamp((int)((availableWidth + GapX - (2 * Margin)) / (card.Width + GapX)), 1, widest);
        var width = GetWidth(columns, card.Width);
        var top = visible.HiddenCount == 0 ? Margin : Margin + CollapsedCardHeight + GapY;
        var placed = PlaceBoxes(graph, layers, columns, card, top);
        ImmutableArray<SiblingFrame> frames = [.. placed.Values.OrderBy(box => box.Row)
            .GroupBy(box => layers[box.Version.Written.Dot])
            .Where(layer => layer.Count() > columns).Select(layer => new SiblingFrame([.. layer]))];
        var edges = graph.Versions.SelectMany(version => version.Parents.Select(parent => CreateEdge(
            placed[parent], placed[version.Written.Dot])));
        return new VersionLayout(
            [.. graph.Versions.Select(version => placed[version.Written.Dot])], [.. MergeEqualPaths(edges)], width,
            placed.Values.Select(version => version.Bottom).DefaultIfEmpty(Margin).Max() + Margin)
        {
            EdgesFromHidden = [.. MergeEqualPaths(visible.ChildrenOfHidden.Select(dot => CreateEdge(null, placed[dot])))],
            Frames = frames,
            HiddenCount = visible.HiddenCount,
        };

        // A null parent stands for the card of collapsed versions.
        VersionEdge CreateEdge(PlacedVersion? parent, PlacedVersion child)
        {
            var from = (parent ?? child).Version.Written.Dot;
            var frame = frames.FirstOrDefault(frame => frame.Members.Contains(child)
                && (parent is null || frame.Members.All(member => member.Version.Parents.Contains(from))));
            var path = VersionPaths.BuildArrow(
                parent?.CenterX ?? (width / 2), parent?.Bottom ?? (Margin + CollapsedCardHeight), (parent?.Row + 1) ?? 0,
                frame is null ? (child.CenterX, child.Y, child.Row) : (width / 2, frame.Y, frame.Members[0].Row),
                placed.Values);
            return new VersionEdge(from, child.Version.Written.Dot, path, child.Version.Written.IsBlind);
        }
    }

    // With plain vector clocks, one sibling's clock can dominate another's. A version that is still current has not been
    // superseded, so it must not be drawn as an ancestor.
    private static VersionGraph DetachSiblings(VersionGraph graph)
    {
        var current = graph.Current.Select(version => version.Written.Dot).ToHashSet();
        return graph with
        {
            Versions = [.. graph.Versions.Select(version => version with { Parents = version.Parents.RemoveAll(current.Contains) })],
        };
    }

    private static IEnumerable<VersionEdge> MergeEqualPaths(IEnumerable<VersionEdge> edges) => edges
        .GroupBy(edge => edge.Path).Select(same => same.First() with { IsBlind = same.All(edge => edge.IsBlind) });

    /// <summary>
    /// Assigns each version to a layer below its parents. A version is never placed above a concurrent version that was
    /// current at write time, so a late sibling does not appear at the top. All current versions share a layer.
    /// </summary>
    private static Dictionary<Dot, int> AssignLayers(ImmutableArray<GraphVersion> versions)
    {
        var layers = new Dictionary<Dot, int>();
        var newest = new List<GraphVersion>();
        foreach (var version in versions)
        {
            var layer = 0;
            foreach (var parent in version.Parents)
            {
                layer = Math.Max(layer, layers.GetValueOrDefault(parent, -1) + 1);
            }

            foreach (var concurrent in newest.Where(concurrent => !version.Written.HasSeen(concurrent.Written)))
            {
                layer = Math.Max(layer, layers[concurrent.Written.Dot]);
            }

            layers[version.Written.Dot] = layer;
            newest.RemoveAll(other => version.Written.HasSeen(other.Written));
            newest.Add(version);
        }

        Dot[] current = [.. versions.Where(version => version.IsCurrent).Select(version => version.Written.Dot)];
        var siblingLayer = current.Select(dot => layers[dot]).DefaultIfEmpty().Max();
        Array.ForEach(current, dot => layers[dot] = siblingLayer);
        return layers;
    }

    private static Dictionary<Dot, PlacedVersion> PlaceBoxes(
        VersionGraph graph, Dictionary<Dot, int> layers, int columns, VersionCard card, double top)
    {
        var placed = new Dictionary<Dot, PlacedVersion>();
        var (width, rowIndex) = (GetWidth(columns, card.Width), 0);
        foreach (var layer in graph.Versions.GroupBy(one => layers[one.Written.Dot]).OrderBy(layer => layer.Key))
        {
            var ordered = layer.OrderBy(version => GetMeanParentX(version, placed, width))
                .ThenBy(version => version.Written.Ordinal).ToArray();
            var isFramed = ordered.Length > columns;
            var gap = isFramed && !NeedsRoomForArrows(graph, ordered) ? GapX : GapY;
            top += isFramed ? SiblingFrame.LabelHeight : 0;
            foreach (var row in ordered.Chunk(columns))
            {
                var left = (width - (row.Length * card.Width) - ((row.Length - 1) * GapX)) / 2;
                foreach (var version in row)
                {
                    placed[version.Written.Dot] = new PlacedVersion(
                        version, rowIndex, left, top, card.Measure(version));
                    left += card.Width + GapX;
                }

                top = row.Max(version => placed[version.Written.Dot].Bottom) + gap;
                rowIndex++;
            }

            top += GapY - gap + (isFramed ? Margin : 0);
        }

        return placed;
    }

    /// <summary>Returns true if arrows start or end at individual versions of a framed layer.</summary>
    private static bool NeedsRoomForArrows(VersionGraph graph, GraphVersion[] layer) =>
        layer.Any(version => !version.Parents.SequenceEqual(layer[0].Parents)
            || graph.Versions.Any(other => other.Parents.Contains(version.Written.Dot)));

    private static double GetMeanParentX(GraphVersion version, Dictionary<Dot, PlacedVersion> placed, double width)
    {
        var parents = version.Parents.Where(placed.ContainsKey).Select(parent => placed[parent].CenterX).ToArray();
        return parents.Length == 0 ? width : parents.Average();
    }
}
