namespace DynamoKv.Web.UI.Course.Lessons.Figures;

/// <summary>A timeline of the paper's failure detector, which needs no heartbeats (section 4.8.3).</summary>
internal static class RequestTimeoutFigure
{
    private const string Scenario = """
        cluster:
          ring: { tokens: 8 }
          hints: { fallback_after: 900ms }
          gossip: off
          anti_entropy: off
          timeout: 1300ms
        network: { latency: 150ms }
        faults: [ { id: down, at: 100ms, for: 1750ms, crash: { node: C } } ]
        workload:
          script:
            - { at: 300ms, id: first, client: ann, via: A, put: { key: KEY, value: milk } }
            - { at: 2s, id: second, client: ann, via: A, put: { key: KEY, value: tea, context: first.context } }
        """;

    private const double PixelsPerSecond = 98;
    private const double AxisY = 200;

    private static readonly Lane Replica = new(new("C"), 36);
    private static readonly Lane Coordinator = new(new("A"), 98);
    private static readonly Lane Fallback = new(new("D"), 160);
    private static readonly Lane[] Lanes = [Replica, Coordinator, Fallback];

    public static IdeaFigure Figure { get; } = new(
        [FigureText.TimeoutWait, FigureText.TimeoutFallback, FigureText.TimeoutRestart, FigureText.TimeoutRetry],
        1, Paint);

    private static void Paint(FigureCanvas canvas, int position)
    {
        (var milliseconds, canvas.Result) = position switch
        {
            0 => (1_100, FigureText.TimeoutWaitResult),
            1 => (1_800, FigureText.TimeoutFallbackResult),
            2 => (2_500, FigureText.TimeoutRestartResult),
            _ => (3_100, FigureText.TimeoutRetryResult),
        };
        using var run = new FigureRun(Scenario);
        run.RunTo(milliseconds);
        var now = Instant.After(TimeSpan.FromMilliseconds(milliseconds));
        PaintLanes(canvas, now);
        PaintOutage(canvas, run.Log, now);
        PaintSuspicion(canvas, run.Log, now);
        foreach (var entry in run.Log)
        {
            if (entry.What is WorldEvent.MessageSent sent)
            {
                var isLost = run.Log.Any(later => (later.What as WorldEvent.MessageDropped)?.Number == sent.Number);
                PaintMessage(canvas, entry.At, sent, isLost);
            }
        }
    }

    private static void PaintLanes(FigureCanvas canvas, Instant now)
    {
        foreach (var lane in Lanes)
        {
            canvas.Drawing.Line(lane.At(Instant.Zero), lane.At(now), "stroke ink-quiet is-thin");
            canvas.Badge(new(14, lane.Y), lane.Node);
        }

        canvas.Drawing.Text(new(3, Replica.Y - 21), FigureText.Replica, PictureFont.Small, "ink-quiet");
        canvas.Drawing.Text(new(3, Coordinator.Y + 21), FigureText.CoordinatorRole, PictureFont.Small, "ink-quiet");
        canvas.Drawing.Text(new(3, Fallback.Y + 21), FigureText.Fallback, PictureFont.Small, "ink-quiet");
        canvas.Drawing.Arrow(new(ToX(Instant.Zero), AxisY), new(FigureCanvas.Width - 2, AxisY), "ink-quiet");
        foreach (var second in Enumerable.Range(0, 4))
        {
            var x = ToX(Instant.After(TimeSpan.FromSeconds(second)));
            canvas.Drawing.Line(new(x, AxisY - 3), new(x, AxisY + 3), "stroke ink-quiet is-thin");
            canvas.Label(x, AxisY + 11, TextTemplate.Format(FigureText.WholeSeconds, second), "ink-quiet");
        }
    }

    private static void PaintOutage(FigureCanvas canvas, IReadOnlyList<LogEntry> log, Instant now)
    {
        var crash = log.First(entry => entry.What is WorldEvent.NodeCrashed).At;
        var restart = log.FirstOrDefault(entry => entry.What is WorldEvent.NodeRestarted)?.At;
        PaintSpan(canvas, Replica, crash, restart ?? now);
        canvas.Drawing.Text(Replica.At(crash).Offset(52, -14), FigureText.Down, PictureFont.SmallBold, "ink-bad");
        if (restart is { } at)
        {
            canvas.Drawing.Text(Replica.At(at).Offset(0, -14), FigureText.UpAgain, PictureFont.SmallBold, "ink-good");
        }
    }

    private static void PaintSuspicion(FigureCanvas canvas, IReadOnlyList<LogEntry> log, Instant now)
    {
        if (log.FirstOrDefault(entry => entry.What is TraceEvent.PeerSuspected)?.At is not { } start)
        {
            return;
        }

        var end = log.FirstOrDefault(entry => entry.What is TraceEvent.PeerHeardAgain)?.At ?? now;
        PaintSpan(canvas, Coordinator, start, end);
        var label = Coordinator.At(start).Offset(0, -14);
        canvas.Drawing.Text(label, FigureText.PeerMarkedDown, PictureFont.Small, "ink-bad");
        canvas.Rows.Add((FigureText.PeerMarkedDown, FormatTime(start)));
    }

    private static void PaintSpan(FigureCanvas canvas, Lane lane, Instant start, Instant end) =>
        canvas.Drawing.Rect(new(ToX(start), lane.Y - 3, ToX(end) - ToX(start), 6), "solid ink-bad", 2);

    private static void PaintMessage(FigureCanvas canvas, Instant sentAt, WorldEvent.MessageSent sent, bool isLost)
    {
        // The third replica answers normally, so it is left out.
        if (FindLane(sent.Sender) is not { } sender || FindLane(sent.Receiver) is not { } receiver)
        {
            return;
        }

        var (from, to) = (sender.At(sentAt), receiver.At(sent.ArrivesAt ?? sentAt));
        var middle = from.Toward(to, 0.5);
        var value = (sent.Message as Message.ReplicaPut)?.Versions.Siblings[0].ValueAsText();
        var content = value ?? (sent.Message is Message.Ping ? FigureText.Retry : FigureText.Answer);
        canvas.Drawing.Arrow(from, isLost ? from.Toward(to, 0.78) : to, sender == Coordinator ? "" : "ink-good");
        if (isLost)
        {
            canvas.Drawing.Cross(from.Toward(to, 0.85), 4);
            canvas.Drawing.Text(middle.Offset(10, 0), FigureText.NoAnswer, PictureFont.Small, "ink-bad");
        }

        if (value is not null)
        {
            canvas.Value(middle.Offset(-26, 0), value);
        }
        else if (sent.Message is Message.Ping)
        {
            canvas.Label(middle.X - 20, middle.Y - 8, content);
        }

        var name = TextTemplate.Format(FigureText.SentMessage, sent.Sender, sent.Receiver, content);
        canvas.Rows.Add((name, isLost ? $"{FormatTime(sentAt)}, {FigureText.NoAnswer}" : FormatTime(sentAt)));
    }

    private static Lane? FindLane(NodeId node) => Array.Find(Lanes, lane => lane.Node == node);

    private static string FormatTime(Instant time) =>
        TextTemplate.Format(FigureText.PreciseSeconds, (time - Instant.Zero).TotalSeconds);

    private static double ToX(Instant time) => 30 + ((time - Instant.Zero).TotalSeconds * PixelsPerSecond);

    private sealed record Lane(NodeId Node, double Y)
    {
        public Point At(Instant time) => new(ToX(time), Y);
    }
}
