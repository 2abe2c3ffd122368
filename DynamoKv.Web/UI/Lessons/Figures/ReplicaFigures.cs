namespace DynamoKv.Web.UI.Lessons.Figures;

/// <summary>Figures that show which nodes hold a write.</summary>
internal static class ReplicaFigures
{
    private const string Failed = "ink-bad is-dashed";

    private static readonly (int W, int R)[] QuorumSizes =
        [(1, 1), (2, 1), (1, 2), (2, 2), (3, 1), (1, 3), (3, 2), (2, 3), (3, 3)];

    public static IdeaFigure Replication { get; } = IdeaFigure.Over([1, 2, 3, 4, 5], FigureText.Copies, 3, PaintCopies);

    public static IdeaFigure Quorums { get; } =
        new([.. QuorumSizes.Select(size => TextTemplate.Format(FigureText.QuorumSizes, size.W, size.R))], 3, PaintQuorums);

    public static IdeaFigure HintedHandoff { get; } = new(
        [FigureText.HandoffDown, FigureText.HandoffPut, FigureText.HandoffBack, FigureText.HandoffDone], 1, PaintHandoff);

    public static IdeaFigure Cap { get; } = new([FigureText.CapStrict, FigureText.CapSloppy], 1, PaintCap);

    private static Bounds PlaceCard(int index, int count)
    {
        var step = (double)FigureCanvas.Width / count;
        return Bounds.Around(new((index + 0.5) * step, 110), Math.Min(78, step - 7), 78);
    }

    private static void PointAt(FigureCanvas canvas, double x, Bounds card) =>
        canvas.Drawing.Arrow(new(x, 26), card.At(card.Width / 2, -2), "");

    private static void PaintCopies(FigureCanvas canvas, int copies)
    {
        using var run = new FigureRun($$"""
            cluster: { ring: { tokens: 8 }, quorum: { n: {{copies}}, r: 1, w: 1 }, coordinator: any_replica, hints: off }
            faults: [ { id: lost, at: 200ms, crash: { node: A, lose: disk } } ]
            workload:
              script:
                - { at: 10ms, id: put, client: ann, via: B, put: { key: KEY, value: milk } }
                - { at: 300ms, id: get, client: ann, via: B, get: { key: KEY } }
            """);
        var (before, after) = (run.RunTo(150), run.RunTo(2_000));
        foreach (var (index, node) in after.Nodes.Values.Index())
        {
            var (card, isLost) = (PlaceCard(index, 5), node.Condition == NodeCondition.Down);
            canvas.Card(card, node.Id, isLost ? null : FigureRun.ValueOf(node), isLost ? FigureText.DiskLost : "", isLost ? Failed : "ink-quiet");
            if (FigureRun.ValueOf(before.Nodes[node.Id]) is not null)
            {
                PointAt(canvas, 170, card);
            }
        }

        var value = FigureRun.ValueOf(after.Operations[^1]);
        canvas.Heading(170, 14, FigureText.PutMilk);
        canvas.Heading(170, 204, value is null ? FigureText.GetFails : TextTemplate.Format(FigureText.GetReturns, value), value is null ? "ink-bad" : "ink-good");
        if (value is not null)
        {
            canvas.Drawing.Arrow(PlaceCard(1, 5).At(30, 80), new(170, 192), "ink-good");
        }

        canvas.Result = value is null ? FigureText.CopiesLost
            : TextTemplate.Format(FigureText.CopiesLeft, after.Nodes.Values.Count(node => FigureRun.ValueOf(node) is not null), copies);
    }

    // The write reaches the replicas from left to right, and the read from right to left, which is the worst case.
    private static void PaintQuorums(FigureCanvas canvas, int position)
    {
        var (w, r) = QuorumSizes[position];
        using var run = new FigureRun($$"""
            cluster: { ring: { tokens: 8 }, coordinator: entry_node, hints: off, read_repair: off, gossip: off }
            network:
              latency: 1ms
              links:
                - { from: D, to: B, latency: 100ms }
                - { from: D, to: C, latency: 200ms }
                - { from: E, to: B, latency: 5ms }
                - { from: E, to: A, latency: 10ms }
            workload:
              script:
                - { at: 10ms, id: old, client: ann, via: A, put: { key: KEY, value: old } }
                - { at: 100ms, id: put, client: ann, via: D, put: { key: KEY, value: new, w: {{w}}, context: old.context } }
                - { after: put.ok, id: get, client: ann, via: E, get: { key: KEY, r: {{r}} } }
            """);
        var state = run.RunTo((100 * w) + 50);
        var (written, read) = (state.Operations[1].Response!.Replicas.Succeeded, state.Operations[2].Response!.Replicas.Succeeded);
        var writeSet = new Bounds(4, 28, (113 * written.Length) - 8, 130);
        var readSet = new Bounds(348 - (113 * read.Length), 62, (113 * read.Length) - 16, 130);
        canvas.Drawing.Rect(writeSet, "figure-set", 12);
        canvas.Drawing.Rect(readSet, "figure-set is-read", 12);
        foreach (var (index, node) in state.Nodes.Values.Take(3).Index())
        {
            var isShared = written.Contains(node.Id) && read.Contains(node.Id);
            canvas.Card(
                PlaceCard(index, 3), node.Id, FigureRun.ValueOf(node), isShared ? FigureText.Overlap : "",
                isShared ? "ink-good is-thick" : "ink-quiet", isOld: !written.Contains(node.Id));
        }

        canvas.Heading(writeSet.Center.X, 44, TextTemplate.Format(FigureText.WriteSet, w));
        canvas.Heading(readSet.Center.X, 176, TextTemplate.Format(FigureText.ReadSet, r));
        canvas.Rows.Add((TextTemplate.Format(FigureText.WriteSet, w), TextTemplate.FormatList(written)));
        canvas.Rows.Add((TextTemplate.Format(FigureText.ReadSet, r), TextTemplate.FormatList(read)));
        canvas.Result = TextTemplate.Format(
            written.Intersect(read).Any() ? FigureText.Overlaps : FigureText.Disjoint, w, r, FigureRun.ValueOf(state.Operations[2]));
    }

    private static void PaintHandoff(FigureCanvas canvas, int position)
    {
        using var run = new FigureRun("""
            cluster: { nodes: 4, ring: { tokens: 8 }, anti_entropy: off }
            faults: [ { id: down, at: 100ms, for: 5030ms, crash: { node: C } } ]
            workload: { script: [ { at: 1s, id: put, client: ann, via: A, put: { key: KEY, value: milk } } ] }
            """);
        var state = run.RunTo(position switch { 0 => 500, 1 => 4_000, 2 => 5_131, _ => 20_000 });
        foreach (var (index, node) in state.Nodes.Values.Index())
        {
            var (card, hint, isDown) = (PlaceCard(index, 4), FigureRun.HintOf(node), node.Condition == NodeCondition.Down);
            var note = isDown ? FigureText.Down : hint is not null ? FigureText.HintFor : index < 3 ? FigureText.Replica : FigureText.Fallback;
            canvas.Card(card, node.Id, hint ?? FigureRun.ValueOf(node), note, isDown ? Failed : "ink-quiet");
            if (position == 1 && !isDown)
            {
                PointAt(canvas, 170, card);
            }
        }

        canvas.Heading(170, 14, position == 1 ? FigureText.PutMilk : "");
        if (position > 0)
        {
            var isOwed = state.Nodes.Values.Any(node => node.HintCount > 0);
            canvas.Drawing.Arrow(new(297, 151), new(213, 152), isOwed ? "ink-quiet is-dashed" : "ink-good is-thick", new(255, 205));
            canvas.Label(255, 194, isOwed ? FigureText.DeliverLater : FigureText.Delivered);
        }

        canvas.Result = position switch
        {
            0 => FigureText.HandoffDownResult,
            1 => FigureText.HandoffPutResult,
            2 => FigureText.HandoffBackResult,
            _ => FigureText.HandoffDoneResult,
        };
    }

    private static void PaintCap(FigureCanvas canvas, int position)
    {
        using var run = new FigureRun($$"""
            cluster: { ring: { tokens: 8 }, coordinator: any_replica, quorum: { sloppy: {{(position == 1 ? "true" : "false")}} } }
            faults: [ { id: cut, at: 2s, partition: { groups: [[A, B], [C, D, E]] } } ]
            workload:
              script:
                - { at: 20s, id: first, client: bob, via: C, get: { key: KEY } }
                - { at: 21500ms, id: left, client: ann, via: A, put: { key: KEY, value: tea } }
                - { at: 21501ms, id: right, client: bob, via: C, put: { key: KEY, value: eggs } }
            """);
        var state = run.RunTo(23_000);
        foreach (var (index, node) in state.Nodes.Values.Index())
        {
            var note = index < 3 ? FigureText.Replica : FigureText.Fallback;
            canvas.Card(PlaceCard(index, 5), node.Id, FigureRun.ValueOf(node) ?? FigureRun.HintOf(node), note);
        }

        canvas.Drawing.Line(new(136, 4), new(136, 196), "stroke is-thick " + Failed);
        canvas.Label(136, 208, FigureText.Partition, "ink-bad");
        foreach (var (side, put) in state.Operations.Skip(1).Index())
        {
            var (x, isAccepted) = (68 + (170 * side), put.State == OperationState.Succeeded);
            var (request, outcome) = (side == 0 ? FigureText.PutTea : FigureText.PutEggs, isAccepted ? FigureText.Accepted : FigureText.Refused);
            canvas.Heading(x, 14, request);
            PointAt(canvas, x, PlaceCard(2 * side, 5));
            canvas.Heading(x, 172, outcome, isAccepted ? "ink-good" : "ink-bad");
            canvas.Rows.Add((request, outcome));
        }

        canvas.Result = state.Operations[^1].State == OperationState.Succeeded ? FigureText.CapAvailable : FigureText.CapConsistent;
    }
}
