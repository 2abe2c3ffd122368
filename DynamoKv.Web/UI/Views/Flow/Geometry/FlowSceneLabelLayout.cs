namespace DynamoKv.Web.UI.Views.Flow.Geometry;

/// <summary>
/// Lays out the diagram's labels, except message labels. Operations have the highest priority, followed by node states,
/// faults and time ticks.
/// </summary>
internal static class FlowSceneLabelLayout
{
    /// <summary>The approximate number of time ticks at maximum zoom.</summary>
    private const int MaxTicks = 32;

    /// <summary>Ticks are at least 1 ms apart because their labels have millisecond precision.</summary>
    private const long MinTickStepMicroseconds = 1_000;

    /// <summary>Adds time ticks to a scene and computes the minimum zoom at which each label is visible.</summary>
    /// <param name="isCausal">True if the axis shows causal order, so only its ends have ticks.</param>
    public static FlowScene LayOutLabels(FlowScene scene, bool isCausal)
    {
        FlowTick[] ticks = [.. CreateTicks(scene, isCausal)];
        // Give the focused operation's label the highest priority.
        FlowOperationShape[] operations = [.. scene.Operations.OrderBy(operation => operation.Bar.Operation != scene.FocusedOperation?.Operation)];
        var minZooms = new Queue<double>(FlowLabelLayout.ComputeMinZooms([
            .. operations.Select(CreateLabel),
            .. scene.NodeSpans.Select(stretch => FlowLabel.StartingAt(stretch.X1, stretch.Y + 4, FlowFormatter.FormatLabel(stretch.Span), 4)),
            .. scene.FaultBands.Select(band => FlowLabel.StartingAt(band.X1, band.Baseline, band.Name, 5)),
            .. ticks.Select(tick => FlowLabel.CenteredAt(tick.X, scene.Height, tick.Name)),
        ], GetObstacles(scene)));
        var minZoomByOperation = operations.ToDictionary(operation => operation, _ => minZooms.Dequeue());
        scene = scene with
        {
            Operations = [.. scene.Operations.Select(operation => operation with { MinLabelZoom = Math.Max(minZoomByOperation[operation], CreateLabel(operation).MinUnclippedZoom) })],
            NodeSpans = [.. scene.NodeSpans.Select(stretch => stretch with { MinLabelZoom = minZooms.Dequeue() })],
            FaultBands = [.. scene.FaultBands.Select(band => band with { MinLabelZoom = minZooms.Dequeue() })],
        };
        return scene with { Ticks = [.. ticks.Select(tick => tick with { MinLabelZoom = Math.Max(tick.MinLabelZoom, minZooms.Dequeue()) })] };
    }

    public static string Truncate(string text, int length) => text.Length <= length ? text : text[..(length - 1)] + "…";

    public static FlowLabel CreateLabel(FlowOperationShape operation) => operation.Anchor == FlowAnchor.Start
        ? FlowLabel.StartingAt(operation.LabelX, operation.LabelY, FlowFormatter.FormatLabel(operation.Bar))
        : FlowLabel.EndingAt(operation.LabelX, operation.LabelY, FlowFormatter.FormatLabel(operation.Bar));

    public static FlowLabelObstacle[] GetObstacles(FlowScene scene) => [.. scene.Operations.Select(operation => new FlowLabelObstacle(operation.X1, operation.X2, operation.Y + 4))];

    /// <summary>Yields a tick for the current time, then ticks at round times from coarse to fine.</summary>
    private static IEnumerable<FlowTick> CreateTicks(FlowScene scene, bool isCausal)
    {
        var (start, end) = (scene.Data.Start, scene.Data.End);
        yield return new FlowTick(FlowScale.Width, TextTemplate.FormatTime(end), 0);
        if (isCausal)
        {
            yield return new FlowTick(0, TextTemplate.FormatTime(start), 0);
            yield break;
        }

        var span = end.Microseconds - start.Microseconds;
        foreach (var (at, step) in GetRoundTimes(start.Microseconds, end.Microseconds))
        {
            var name = TextTemplate.FormatTime(new Instant(at));
            yield return new FlowTick(
                (at - start.Microseconds) * FlowScale.Width / span, name, FlowLabelLayout.GetMinZoomForSpacing(FlowLabel.CenteredAt(0, 0, name), step * FlowScale.Width / span));
        }
    }

    /// <summary>
    /// Yields multiples of 10, 5, 1, 0.5 and so on. Each step divides the previous step, so the ticks that are visible
    /// together are evenly spaced.
    /// </summary>
    private static IEnumerable<(long At, long Step)> GetRoundTimes(long start, long end)
    {
        var step = 1L;
        while (step < end - start)
        {
            step *= 10;
        }

        for (var (before, half) = (0L, true); step >= MinTickStepMicroseconds && (end - start) / step < MaxTicks; (before, step, half) = (step, step / (half ? 2 : 5), !half))
        {
            for (var at = (start + step - 1) / step * step; at < end; at += step)
            {
                if (before == 0 || at % before != 0)
                {
                    yield return (at, step);
                }
            }
        }
    }
}
