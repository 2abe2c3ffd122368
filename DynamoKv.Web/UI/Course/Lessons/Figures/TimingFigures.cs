namespace DynamoKv.Web.UI.Course.Lessons.Figures;

/// <summary>Figures that show how long information takes to spread or to reach a disk.</summary>
internal static class TimingFigures
{
    private static readonly int[] FlushSeconds = [1, 3, 9];

    public static IdeaFigure Staleness { get; } =
        IdeaFigure.Over([20, 100, 180, 260, 340, 420], FigureText.ReadAfter, 180, PaintStaleness);

    public static IdeaFigure Gossip { get; } = IdeaFigure.Over([0, 1, 2, 3, 4], FigureText.Rounds, 2, PaintGossip);

    public static IdeaFigure WriteBuffer { get; } = IdeaFigure.Over(FlushSeconds, FigureText.FlushEvery, 3, PaintBuffer);

    private static void PaintStaleness(FigureCanvas canvas, int delay)
    {
        using var run = new FigureRun($$"""
            cluster: { ring: { tokens: 8 }, quorum: { r: 1, w: 1 }, coordinator: any_replica, read_repair: off, gossip: off }
            network: { latency: 1ms, links: [ { from: A, to: B, latency: 130ms }, { from: A, to: C, latency: 300ms } ] }
            workload:
              script:
                - { at: 10ms, id: old, client: ann, via: B, put: { key: KEY, value: old } }
                - { at: 1s, id: put, client: ann, via: A, put: { key: KEY, value: new } }
                - { at: {{1_000 + delay}}ms, id: get, client: bob, via: C, get: { key: KEY } }
            """);
        var operations = run.RunTo(2_000).Operations;
        var arrivals = run.Log.Where(entry => (entry.What as TraceEvent.VersionsStored)?.Operation == operations[1].Id).ToList();
        foreach (var (row, entry) in arrivals.Index())
        {
            var (y, time) = (62 + (row * 38), (entry.At - operations[1].StartedAt).TotalMilliseconds);
            canvas.Badge(new(14, y), entry.Node!.Value);
            canvas.Drawing.Rect(new(30, y - 12, ToX(time) - 30, 24), "soft", 0);
            canvas.Drawing.Rect(new(ToX(time), y - 12, 336 - ToX(time), 24), "slip-paper", 0);
            canvas.Label(48, y, FigureText.Old);
            canvas.Value(new(315, y), FigureText.New);
            canvas.Rows.Add((entry.Node.Value.Value, TextTemplate.Format(FigureText.NewAfter, time)));
        }

        var isStale = operations[2].StartedAt < arrivals[^1].At;
        var ink = isStale ? "ink-bad" : "ink-good";
        canvas.Heading(ToX(0), 14, FigureText.Acknowledged);
        canvas.Drawing.Arrow(new(ToX(0), 24), new(ToX(0), 49), "");
        canvas.Label(266, 14, FigureText.Time, "ink-quiet");
        canvas.Drawing.Arrow(new(284, 14), new(334, 14), "ink-quiet");
        canvas.Drawing.Arrow(new(ToX(delay), 151), new(ToX(delay), 186), "is-thick " + ink);
        canvas.Heading(ToX(delay), 198, TextTemplate.Format(FigureText.ReadAt, FigureRun.ValueOf(operations[2])), ink);
        canvas.Result = isStale ? FigureText.StaleResult : FigureText.FreshResult;

        static double ToX(double milliseconds) => 72 + (milliseconds / 2);
    }

    private static void PaintGossip(FigureCanvas canvas, int rounds)
    {
        const int NodeCount = 11;
        using var run = new FigureRun($$"""
            cluster: { nodes: {{NodeCount}}, ring: { tokens: 1 }, gossip: { every: 1s }, anti_entropy: off }
            network: { latency: 300ms }
            faults: [ { id: news, at: 2s, join: { node: L, tokens: 1 } } ]
            """);
        var nodes = run.RunTo(2_010 + (rounds * 1_000)).Nodes.Keys.Take(NodeCount).ToList();
        var learned = run.Log.Where(entry => entry is { What: TraceEvent.PlacementChanged, At.SinceStart.TotalSeconds: >= 2 })
            .DistinctBy(entry => entry.Node).ToDictionary(entry => entry.Node!.Value, entry => entry.At);
        foreach (var node in nodes)
        {
            var knows = learned.TryGetValue(node, out var time);
            var source = run.Log.Select(entry => entry.What).OfType<WorldEvent.MessageSent>()
                .LastOrDefault(sent => knows && node != nodes[0] && sent.Receiver == node && sent.ArrivesAt <= time)?.Sender;
            if (source is { } sender)
            {
                var (from, to) = (Place(sender), Place(node));
                var gap = 13 / from.DistanceTo(to);
                canvas.Drawing.Arrow(from.Toward(to, gap), to.Toward(from, gap), "");
            }

            canvas.Badge(Place(node), node, knows ? "" : "is-absent");
            canvas.Rows.Add((node.Value, source is not null ? TextTemplate.Format(FigureText.LearnedFrom, source) : knows ? FigureText.Origin : FigureText.Unaware));
        }

        canvas.Result = TextTemplate.Format(FigureText.GossipResult, learned.Count, NodeCount);

        Point Place(NodeId node) => new Point(170, 110).Orbit((double)nodes.IndexOf(node) / NodeCount, 96);
    }

    private static void PaintBuffer(FigureCanvas canvas, int seconds)
    {
        var (direct, buffered) = (MeasureWrites("off", 0), MeasureWrites($"{{ flush_every: {seconds}s }}", seconds));
        canvas.Heading(170, 14, FigureText.SlowestPut);
        canvas.Bar(44, FigureText.ToDisk, 1, TextTemplate.Format(FigureText.Milliseconds, direct.Slowest), "ink-quiet");
        canvas.Bar(72, FigureText.ToMemory, buffered.Slowest / direct.Slowest, TextTemplate.Format(FigureText.Milliseconds, buffered.Slowest), "ink-good");
        canvas.Heading(170, 124, FigureText.AtRisk);
        canvas.Bar(154, FigureText.ToDisk, direct.AtRisk / 200.0, TextTemplate.Format(FigureText.CopyCount, direct.AtRisk), "ink-quiet");
        canvas.Bar(182, FigureText.ToMemory, buffered.AtRisk / 200.0, TextTemplate.Format(FigureText.CopyCount, buffered.AtRisk), "ink-bad");
        canvas.Result = FigureText.BufferResult;
    }

    // The power fails just before the first flush.
    private static (double Slowest, int AtRisk) MeasureWrites(string buffer, int seconds)
    {
        using var run = new FigureRun($$"""
            cluster:
              nodes: 3
              ring: { tokens: 1 }
              gossip: off
              buffered_writes: {{buffer}}
              disk: { latency: { dist: lognormal, median: 8ms, sigma: 1 } }
            workload: { clients: 4, stop: 9s, rate: { open: 10/s }, keys: { count: 10000 }, mix: { put: 1 }, put: { context: none } }
            """);
        var atRisk = run.RunTo((Math.Max(1, seconds) * 1_000) - 10).Nodes.Values.Sum(node => node.Buffered.Count);
        return (run.RunTo(10_000).Operations.Max(put => (put.EndedAt!.Value - put.StartedAt).TotalMilliseconds), atRisk);
    }
}
