using DynamoKv.Engine.Practice;
using DynamoKv.Web.UI.Views.Ring;

namespace DynamoKv.Web.UI.Course.Lessons.Figures;

/// <summary>Figures that show how the ring assigns keys to nodes.</summary>
internal static class PlacementFigures
{
    private const int KeyCount = 30;
    private const int StrategyNodes = 4;
    private const int LoadNodes = 5;
    private const int Replicas = 3;

    /// <summary>Enough keys that the loads depend on the ring, and hardly on where the keys happen to fall.</summary>
    private const int LoadKeyCount = 5_000;

    private static readonly RingPosition[] Keys = CreateKeys(KeyCount);

    public static IdeaFigure Modulo { get; } = IdeaFigure.Over([4, 5, 6, 7], FigureText.AddNode, 6, PaintModulo);

    public static IdeaFigure Strategies { get; } =
        IdeaFigure.Over([12, 24, 48, 96], FigureText.MetadataSize, 24, PaintStrategies);

    public static IdeaFigure ConsistentHashing { get; } =
        IdeaFigure.Over([3, 4, 5, 6, 7], FigureText.AddNode, 5, PaintMoves);

    public static IdeaFigure VirtualNodes { get; } =
        IdeaFigure.Over([4, 16, 64, 256], FigureText.Tokens, 256, PaintLoads);

    private static RingPosition[] CreateKeys(int count) =>
        [.. Enumerable.Range(1, count).Select(number => RingPosition.OfKey(Key.Of($"cart:{number}")))];

    private static HashRing BuildRing(int nodes, int tokens) =>
        HashRing.Build(PaperNotation.Nodes(nodes).Select(node => new RingMember(node, tokens)), new());

    private static double ToTurn(double position) => position / RingPosition.Count;

    private static void PaintRing(FigureCanvas canvas, HashRing ring, Point center, double radius = 66)
    {
        foreach (var owned in ring.Partitions().GroupBy(range => ring.PreferenceList(range.End, 1)[0]))
        {
            var arcs = owned.Select(range =>
                RingGeometry.BuildArcPath(center, ToTurn(range.Start.Value), ToTurn(range.Length), radius));
            canvas.Drawing.Path(string.Concat(arcs), "figure-band " + FigureCanvas.StyleOf(owned.Key).HueClass);
        }
    }

    private static void PaintKey(FigureCanvas canvas, Point at, bool hasMoved) => canvas.Drawing.Rect(
        Bounds.Around(at, 7, 7), hasMoved ? "solid ink-bad" : "hollow is-thin ink-quiet", hasMoved ? 0 : 4);

    private static void PaintColumns(FigureCanvas canvas, double middle, int count, Func<RingPosition, bool> moves)
    {
        foreach (var (column, node) in PaperNotation.Nodes(count).Index())
        {
            var x = middle + ((column - ((count - 1) / 2.0)) * 23.5);
            canvas.Badge(new(x, 168), node);
            foreach (var (row, key) in Keys.Where(key => key.Value % count == column).OrderBy(moves).Index())
            {
                PaintKey(canvas, new(x, 149 - (row * 9.5)), moves(key));
            }
        }
    }

    private static Func<RingPosition, bool> MovesByModulo(int count) =>
        key => key.Value % count != key.Value % (count - 1);

    private static void PaintModulo(FigureCanvas canvas, int count)
    {
        var before = TextTemplate.Format(FigureText.Modulo, count - 1);
        PaintColumns(canvas, 76, count - 1, _ => false);
        PaintColumns(canvas, 254, count, MovesByModulo(count));
        canvas.Heading(76, 11, before);
        canvas.Drawing.Arrow(new(140, 11), new(190, 11), "");
        canvas.Rows.Add((before, TextTemplate.Format(FigureText.KeysStored, KeyCount)));
        canvas.Heading(76, 204, canvas.Rows[^1].Value);
        Summarize(canvas, 254, TextTemplate.Format(FigureText.Modulo, count), Keys.Count(MovesByModulo(count)));
        canvas.Result = TextTemplate.Format(FigureText.MovesResult, PaperNotation.Nodes(count)[^1]);
    }

    private static void Summarize(FigureCanvas canvas, double x, string rule, int moved)
    {
        canvas.Rows.Add((rule, TextTemplate.Format(FigureText.KeysMove, moved, KeyCount)));
        canvas.Heading(x, 11, rule);
        canvas.Heading(x, 204, canvas.Rows[^1].Value, "ink-bad");
    }

    // A lesson asks which strategy balances best, so the figure shows how each ring is cut, but not the shares.
    private static void PaintStrategies(FigureCanvas canvas, int entries)
    {
        var nodes = PaperNotation.Nodes(StrategyNodes);
        foreach (var (index, tokens) in new[] { entries, entries / 3, 0 }.Index())
        {
            var (center, partitions) = (new Point(57 + (113 * index), 82), entries - tokens);
            var ring = HashRing.Build(
                nodes.Select(node => new RingMember(node, Math.Max(1, tokens / StrategyNodes))),
                new((PartitionStrategy)(index + 1), Math.Max(1, partitions)));
            PaintRing(canvas, ring, center, 44);
            var cuts = ring.Partitions().Select(range => ToTurn(range.End.Value))
                .Select(turn => $"M{center.Orbit(turn, 36)}L{center.Orbit(turn, 52)}");
            canvas.Drawing.Path(string.Concat(cuts), "stroke ink-stage");
            foreach (var token in ring.Tokens.Take(tokens))
            {
                var hue = FigureCanvas.StyleOf(token.Node).HueClass;
                canvas.Drawing.Circle(center.Orbit(ToTurn(token.Position.Value), 31), 2.5, "solid ink-hue " + hue);
            }

            var random = TextTemplate.Format(FigureText.RandomTokens, tokens);
            var equal = TextTemplate.Format(FigureText.Partitions, partitions);
            canvas.Rows.Add((TextTemplate.Format(FigureText.Strategy, index + 1), $"{random}, {equal}"));
            canvas.Heading(center.X, 14, canvas.Rows[^1].Name);
            canvas.Label(center.X, 150, random);
            canvas.Label(center.X, 167, equal);
        }

        foreach (var (index, node) in nodes.Index())
        {
            canvas.Badge(new(125 + (30 * index), 202), node);
        }

        canvas.Result = TextTemplate.Format(FigureText.StrategiesResult, StrategyNodes, entries);
    }

    private static void PaintMoves(FigureCanvas canvas, int count)
    {
        var (before, after, center) = (BuildRing(count - 1, 1), BuildRing(count, 1), new Point(254, 105));
        var nodes = PaperNotation.Nodes(count);
        PaintColumns(canvas, 84, count, MovesByModulo(count));
        PaintRing(canvas, after, center);
        List<Point> taken = [];
        foreach (var key in Keys)
        {
            // Neighbors on the ring are stacked toward its center.
            taken.Add(Enumerable.Range(0, 6).Select(depth => center.Orbit(ToTurn(key.Value), 53 - (9 * depth)))
                .First(place => taken.TrueForAll(other => other.DistanceTo(place) > 8)));
            PaintKey(canvas, taken[^1], MovesOnRing(key));
        }

        canvas.Badge(center.Orbit(ToTurn(after.Tokens.First(token => token.Node == nodes[^1]).Position.Value), 70), nodes[^1]);
        Summarize(canvas, 84, TextTemplate.Format(FigureText.Modulo, count), Keys.Count(MovesByModulo(count)));
        Summarize(canvas, center.X, FigureText.Ring, Keys.Count(MovesOnRing));
        canvas.Result = TextTemplate.Format(FigureText.MovesResult, nodes[^1]);

        bool MovesOnRing(RingPosition key) => before.PreferenceList(key, 1)[0] != after.PreferenceList(key, 1)[0];
    }

    private static void PaintLoads(FigureCanvas canvas, int tokens)
    {
        var keys = CreateKeys(LoadKeyCount);
        var (single, many) = (PaintLoad(canvas, 0, 1, keys), PaintLoad(canvas, FigureCanvas.Width / 2.0, tokens, keys));
        canvas.Result = TextTemplate.Format(FigureText.LoadResult, single, tokens, many);
    }

    /// <summary>Draws a ring above its nodes' loads, and returns the ratio of the highest load to the lowest.</summary>
    private static double PaintLoad(FigureCanvas canvas, double left, int tokens, RingPosition[] keys)
    {
        var (ring, middle) = (BuildRing(LoadNodes, tokens), left + (FigureCanvas.Width / 4.0));
        var loads = keys.SelectMany(key => ring.PreferenceList(key, Replicas)).CountBy(node => node).ToDictionary();
        var title = TextTemplate.Format(FigureText.Tokens, tokens);
        canvas.Heading(middle, 11, title);
        PaintRing(canvas, ring, new(middle, 51), 22);
        foreach (var (row, node) in PaperNotation.Nodes(LoadNodes).Index())
        {
            var bar = new Bounds(left + 34, 88 + (row * 23), 110.0 * loads[node] / keys.Length, 14);
            var count = TextTemplate.Format("{0:N0}", loads[node]);
            canvas.Badge(new(left + 19, bar.Center.Y), node);
            canvas.Drawing.Rect(bar, "solid ink-hue " + FigureCanvas.StyleOf(node).HueClass, 2);
            canvas.Drawing.Text(new(bar.Right + 5, bar.Center.Y), count, PictureFont.Small);
            canvas.Rows.Add(($"{title}, {node}", count));
        }

        var (lowest, highest) = (loads.Values.Min(), loads.Values.Max());
        canvas.Heading(middle, 210, TextTemplate.Format(FigureText.LoadRange, lowest, highest));
        return (double)highest / lowest;
    }
}
