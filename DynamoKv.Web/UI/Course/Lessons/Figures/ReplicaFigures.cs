using DynamoKv.Engine.Practice;

namespace DynamoKv.Web.UI.Course.Lessons.Figures;

/// <summary>Figures that show which nodes hold a write.</summary>
internal static class ReplicaFigures
{
    private const string Failed = "ink-bad is-dashed";
    private const int ReplicaCount = 3;

    // The low bits of the position are the members of the write set, and the high bits those of the read set.
    private static readonly string[] QuorumMembers =
    [
        .. from label in new[] { FigureText.WriteTo, FigureText.ReadFrom }
           from node in PaperNotation.Nodes(ReplicaCount)
           select TextTemplate.Format(label, node),
    ];

    public static IdeaFigure Replication { get; } = IdeaFigure.Over([1, 2, 3, 4, 5], FigureText.Copies, 3, PaintCopies);

    public static IdeaFigure Quorums { get; } = new(QuorumMembers, 0b110_011, PaintQuorums) { HasToggles = true };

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

    // D coordinates the write, and E the read. Their links to the replicas outside a set are too slow to count.
    private static void PaintQuorums(FigureCanvas canvas, int position)
    {
        var replicas = PaperNotation.Nodes(ReplicaCount);
        var (written, read) = (Choose(0), Choose(ReplicaCount));
        var links = replicas.SelectMany(node => new[] { Link("D", node, written), Link("E", node, read) });
        var quorum = new Quorum(ReplicaCount, R: Math.Max(1, read.Length), W: Math.Max(1, written.Length));
        using var run = new FigureRun($$"""
            cluster: { ring: { tokens: 8 }, coordinator: entry_node, hints: off, read_repair: off, gossip: off }
            network: { latency: 1ms, links: [ {{string.Join(", ", links)}} ] }
            workload:
              script:
                - { at: 10ms, id: old, client: ann, via: A, put: { key: KEY, value: old } }
                - { at: 100ms, id: put, client: ann, via: D, put: { key: KEY, value: new, w: {{quorum.W}}, context: old.context } }
                - { after: put.ok, id: get, client: ann, via: E, get: { key: KEY, r: {{quorum.R}} } }
            """);
        var state = run.RunTo(150);
        var shared = written.Intersect(read).ToList();
        PaintMembers(canvas, position);
        foreach (var (index, node) in replicas.Index())
        {
            var (note, ink) = shared.Contains(node) ? (FigureText.Overlap, "ink-good is-thick") : ("", "ink-quiet");
            var value = FigureRun.ValueOf(state.Nodes[node]);
            canvas.Card(PlaceCard(index, ReplicaCount), node, value, note, ink, isOld: !written.Contains(node));
        }

        Summarize(10, FigureText.WriteSet, written);
        Summarize(210, FigureText.ReadSet, read);
        canvas.Result = written.Length == 0 || read.Length == 0 ? FigureText.EmptyQuorum : TextTemplate.Format(
            quorum.Overlaps ? FigureText.Overlaps : shared is [] ? FigureText.Disjoint : FigureText.OverlapsByChance,
            quorum.W, quorum.R, FigureRun.ValueOf(state.Operations[2]));

        NodeId[] Choose(int firstBit) => [.. replicas.Where((_, index) => IdeaFigure.IsOn(position, firstBit + index))];

        static string Link(string from, NodeId to, NodeId[] members) =>
            $"{{ from: {from}, to: {to}, latency: {(members.Contains(to) ? "1ms" : "200ms")} }}";

        void Summarize(double y, string heading, NodeId[] members)
        {
            canvas.Rows.Add((TextTemplate.Format(heading, members.Length), TextTemplate.FormatList(members)));
            canvas.Heading(170, y, canvas.Rows[^1].Name);
        }
    }

    private static void PaintMembers(FigureCanvas canvas, int position)
    {
        foreach (var (bit, label) in QuorumMembers.Index())
        {
            var (x, isRead) = (PlaceCard(bit % ReplicaCount, ReplicaCount).Center.X, bit >= ReplicaCount);
            var (box, isMember) = (Bounds.Around(new(x, isRead ? 176 : 44), 102, 34), IdeaFigure.IsOn(position, bit));
            if (isMember)
            {
                var set = new Bounds(box.X, isRead ? 66 : box.Y, box.Width, 127);
                canvas.Drawing.Rect(set, isRead ? "figure-set is-read" : "figure-set", 6);
            }

            var button = canvas.Toggle(box, label, position, bit);
            button.Rect(Bounds.Around(box.At(13, 17), 14, 14), "hollow", 2);
            button.Path(isMember ? $"M{box.At(9, 17)}l3 3.5l5 -7" : "", "stroke is-thick");
            button.Text(box.At(25, 17), label, PictureFont.Small);
        }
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
        // A coordinator that already knows that a strict quorum is out of reach refuses the write without storing it.
        // The course teaches the other case, so the strict writes come before the partition is detected.
        var (isSloppy, cutAt) = position == 1 ? ("true", "2s") : ("false", "21400ms");
        using var run = new FigureRun($$"""
            cluster: { ring: { tokens: 8 }, coordinator: any_replica, quorum: { sloppy: {{isSloppy}} } }
            faults: [ { id: cut, at: {{cutAt}}, partition: { groups: [[A, B], [C, D, E]] } } ]
            workload:
              script:
                - { at: 20s, id: first, client: bob, via: C, get: { key: KEY } }
                - { at: 21500ms, id: left, client: ann, via: A, put: { key: KEY, value: tea } }
                - { at: 21501ms, id: right, client: bob, via: C, put: { key: KEY, value: eggs } }
            """);
        var state = run.RunTo(30_000);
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
