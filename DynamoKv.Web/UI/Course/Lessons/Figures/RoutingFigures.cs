using DynamoKv.Engine.Practice;

namespace DynamoKv.Web.UI.Course.Lessons.Figures;

/// <summary>Figures that show to which nodes a coordinator sends a write, and for which of them it waits.</summary>
internal static class RoutingFigures
{
    private const int NodeCount = 5;
    private const int Tokens = 8;
    private const int ReplicaCount = 3;
    private const double Pitch = (double)FigureCanvas.Width / NodeCount;

    /// <summary>The key of the lesson on sloppy quorums, whose cluster has the same ring as the figure.</summary>
    private static readonly Key Cart = Key.Of("cart:nina");

    private static readonly ImmutableArray<NodeId> Candidates = HashRing
        .Build(PaperNotation.Nodes(NodeCount).Select(node => new RingMember(node, Tokens)), new())
        .PreferenceListOf(Cart, NodeCount);

    public static IdeaFigure PreferenceList { get; } = new(
        [.. Candidates.Select(node => TextTemplate.Format(FigureText.CrashNode, node))], 0, PaintPreferenceList)
    {
        HasToggles = true,
    };

    public static IdeaFigure DataCenters { get; } =
        IdeaFigure.Over([1, 2, 3], FigureText.WriteSet, 2, PaintDataCenters);

    private static void PaintPreferenceList(FigureCanvas canvas, int position)
    {
        NodeId[] down = [.. Candidates.Where((_, bit) => IdeaFigure.IsOn(position, bit))];
        var crashes = down.Select(node => $"{{ id: crash{node}, at: 1s, crash: {{ node: {node} }} }}");
        var via = Candidates.Except(down).FirstOrDefault(Candidates[0]);
        using var run = new FigureRun($$"""
            cluster:
              ring: { tokens: {{Tokens}} }
              gossip: { every: 1s }
              failure_detector: { kind: timeout, after: 4s }
              anti_entropy: off
            faults: [ {{string.Join(", ", crashes)}} ]
            workload:
              script: [ { at: 8s, id: put, client: nina, via: {{via}}, put: { key: '{{Cart}}', value: milk } } ]
            """);
        var nodes = run.RunTo(10_000).Nodes;
        NodeId[] used = [.. Candidates.Where(node => nodes[node].KeyCount + nodes[node].HintCount > 0)];

        canvas.Heading(170, 10, TextTemplate.Format(FigureText.PreferenceListOf, Cart));
        PaintBracket(canvas, 0, ReplicaCount, FigureText.PrimaryReplicas);
        PaintBracket(canvas, ReplicaCount, NodeCount, FigureText.FallbackNodes);
        foreach (var (index, node) in Candidates.Index())
        {
            var (card, isDown) = (Bounds.Around(new((index + 0.5) * Pitch, 108), 56, 78), down.Contains(node));
            var (note, ink) = isDown ? (FigureText.Down, "ink-bad is-dashed")
                : used.Contains(node) ? (FigureText.Used, "ink-good is-thick")
                : (FigureText.Unused, "ink-quiet");
            canvas.Card(card, node, used.Contains(node) ? FigureText.Milk : null, note, ink);
            if (index > 0)
            {
                canvas.Drawing.Arrow(card.At(-11, 17), card.At(-1, 17), "ink-quiet");
            }

            var (box, label) = (new Bounds(card.X - 3, 160, card.Width + 6, 34), PreferenceList.Positions[index]);
            var button = canvas.Toggle(box, label, position, index);
            button.Rect(box.Grow(-2), "soft", 5);
            button.CenteredText(box.Center, label, isDown ? PictureFont.SmallBold : PictureFont.Small);
        }

        canvas.Result = used.Length < ReplicaCount
            ? FigureText.TooFewHealthy
            : TextTemplate.Format(FigureText.FirstHealthy, TextTemplate.FormatList(used));
    }

    private static void PaintBracket(FigureCanvas canvas, int first, int end, string name)
    {
        var (left, right) = (new Point((first * Pitch) + 6, 54), new Point((end * Pitch) - 6, 54));
        canvas.Drawing.Path($"M{left.Offset(0, 8)}L{left}L{right}L{right.Offset(0, 8)}", "stroke");
        canvas.Label((left.X + right.X) / 2, 43, name);
    }

    // The delays between the data centers are those of the experiment latency-across-data-centers.
    private static void PaintDataCenters(FigureCanvas canvas, int writeQuorum)
    {
        using var run = new FigureRun($$"""
            cluster: { nodes: 3, ring: { tokens: 1 }, coordinator: entry_node, gossip: off, hints: off }
            network:
              latency: 15ms
              links: [ { from: A, to: C, latency: 40ms }, { from: C, to: A, latency: 40ms } ]
            workload:
              script:
                - { at: 1s, id: put, client: ann, via: A, put: { key: KEY, value: milk, w: {{writeQuorum}} } }
            """);
        var put = run.RunTo(2_000).Operations.Single();
        var acknowledgements = run.Log.Where(entry => entry.What is TraceEvent.AnswerCounted)
            .ToDictionary(entry => ((TraceEvent.AnswerCounted)entry.What).Replica, entry => entry.At - put.StartedAt);
        (string Name, Bounds Box)[] sites =
        [
            (FigureText.East, new(1, 66, 112, 88)), (FigureText.West, new(227, 2, 112, 88)),
            (FigureText.North, new(227, 130, 112, 88)),
        ];
        foreach (var (node, (name, box)) in PaperNotation.Nodes(ReplicaCount).Zip(sites))
        {
            var isAwaited = put.Response!.Replicas.Succeeded.Contains(node);
            var (note, ink) = isAwaited
                ? (FigureText.Awaited, "ink-good is-thick")
                : (FigureText.NotAwaited, "ink-quiet");
            var delay = TextTemplate.Format(FigureText.Milliseconds, acknowledgements[node].TotalMilliseconds);
            canvas.Drawing.Rect(box, "hollow " + ink, 8);
            canvas.Label(box.Center.X, box.Y + 14, name);
            canvas.Badge(box.At(34, 44), node);
            canvas.Value(box.At(72, 44), FigureText.Milk);
            canvas.Label(box.Center.X, box.Y + 73, note, ink);
            canvas.Rows.Add((TextTemplate.Format("{0}, {1}", node, name), TextTemplate.Format("{0}, {1}", delay, note)));
            if (box != sites[0].Box)
            {
                PaintRoundTrip(canvas, sites[0].Box, box, delay, ink);
            }
        }

        canvas.Heading(sites[0].Box.Center.X, sites[0].Box.Y - 12, FigureText.Coordinator);
        canvas.Result = TextTemplate.Format(
            FigureText.DataCentersResult, writeQuorum, (put.EndedAt!.Value - put.StartedAt).TotalMilliseconds);
    }

    private static void PaintRoundTrip(FigureCanvas canvas, Bounds coordinator, Bounds replica, string delay, string ink)
    {
        var side = Math.Sign(replica.Y - coordinator.Y);
        var from = new Point(coordinator.Right + 3, coordinator.Center.Y + (side * 16));
        var to = new Point(replica.X - 3, replica.Center.Y);
        var middle = from.Toward(to, 0.5);
        canvas.Drawing.Arrow(middle, to, ink);
        canvas.Drawing.Arrow(middle, from, ink);
        canvas.Heading(middle.X - 10, middle.Y + (side * 22), delay, ink);
        canvas.Label(middle.X - 10, middle.Y + (side * 38), FigureText.RoundTrip, "ink-quiet");
    }
}
