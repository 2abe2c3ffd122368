using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views.Flow.Geometry;

/// <summary>
/// The immutable layout of the space-time diagram, with one lane per node and time running to the right. Both the
/// diagram and its table view are rendered from this layout.
/// </summary>
public sealed record FlowScene(FlowDiagramData Data, FlowDetail Detail, double Height)
{
    /// <summary>The maximum number of messages that are drawn as individual lines.</summary>
    public const int MaxLines = 300;

    /// <summary>The maximum number of messages that the diagram draws.</summary>
    public const int MaxMessages = 5_000;

    /// <summary>The lanes from top to bottom: clients first, then nodes by name.</summary>
    public ImmutableArray<FlowLane> Lanes { get; init; } = [];

    public ImmutableArray<FlowMessageLine> MessageLines { get; init; } = [];

    /// <summary>The operation that the diagram highlights, or null if there are no operations.</summary>
    public FlowOperationBar? FocusedOperation { get; init; }

    /// <summary>
    /// The messages to label, in priority order: the selected messages (or the focused messages if none is selected),
    /// then the dropped messages.
    /// </summary>
    public IEnumerable<FlowMessage> LabeledMessages
    {
        get
        {
            var all = MessageLines.Reverse().Select(line => line.Message).ToArray();
            var hasSelection = all.Any(message => message.Relation == FlowRelation.Selected);
            return all.OrderBy(message => message.Operation is null).ThenBy(message => message.QuorumPosition is null)
                .Where(message => hasSelection ? message.Relation == FlowRelation.Selected : IsFocused(message))
                .Concat(all.Where(message => message.State == FlowMessageState.Dropped)).Distinct();
        }
    }

    /// <summary>Returns true if a message is in focus and therefore not dimmed.</summary>
    public bool IsFocused(FlowMessage message) =>
        message.Operation is { } operation ? operation == FocusedOperation?.Operation : !message.IsBackground && FocusedOperation?.Relation != FlowRelation.Selected;

    /// <summary>
    /// The marker for the coordinator's own response to the focused operation, or null if that response did not count
    /// toward the quorum.
    /// </summary>
    public FlowEventDot? LocalReplicaDot =>
        FocusedOperation?.LocalResponse is { Event: var number } ? EventDots.FirstOrDefault(dot => dot.Mark.Event == number) : null;

    public ImmutableArray<FlowEventDot> EventDots { get; init; } = [];

    public ImmutableArray<FlowSpanShape> NodeSpans { get; init; } = [];

    public ImmutableArray<FlowFaultShape> FaultBands { get; init; } = [];

    public ImmutableArray<FlowOperationShape> Operations { get; init; } = [];

    public ImmutableArray<FlowCounterexampleStep> CounterexampleSteps { get; init; } = [];

    public ImmutableArray<FlowTick> Ticks { get; init; } = [];

    public FlowViewport InitialViewport { get; init; } = FlowViewport.Full;

    /// <summary>Lays out the diagram data.</summary>
    /// <param name="isCausal">True to space entries evenly instead of by time.</param>
    /// <param name="counterexample">The ordered entries that show why an assertion failed, if any.</param>
    public static FlowScene Create(FlowDiagramData data, bool isCausal, IReadOnlyList<long>? counterexample = null, double availableHeight = FlowLaneLayout.DefaultAvailableHeight)
    {
        var scale = isCausal ? FlowScale.ByCausalOrder(data) : FlowScale.ByTime(data);
        var viewport = counterexample is { Count: > 0 } || data.Messages.Length > MaxLines
            ? FlowViewport.Full
            : FlowViewport.ChooseInitial(data, scale);
        var lanes = FlowLaneLayout.Create(data, scale, viewport, availableHeight);
        var lines = FlowMessageLineLayout.CreateLines(data, scale, lanes);
        return FlowSceneLabelLayout.LayOutLabels(new FlowScene(data, data.Messages.Length <= MaxLines ? FlowDetail.SeparateLines : FlowDetail.MergedPaths, lanes.Height)
        {
            FocusedOperation = data.FocusedOperation,
            InitialViewport = viewport,
            Lanes = lanes.Lanes,
            MessageLines = lines,
            EventDots = [.. data.Marks.Select(mark => new FlowEventDot(mark, scale.GetX(mark.Event, mark.At), lanes.GetLaneY(mark.Node)))],
            NodeSpans = [.. data.Spans.Select(span => new FlowSpanShape(span, scale.GetX(span.FromEvent, span.From), scale.GetEndX(span.ToEvent, span.To), lanes.GetLaneY(span.Node)))],
            FaultBands = lanes.FaultBands,
            Operations = lanes.Operations,
            CounterexampleSteps = LayOutCounterexample(data, scale, lanes, counterexample ?? []),
        }, isCausal);
    }

    private static ImmutableArray<FlowCounterexampleStep> LayOutCounterexample(FlowDiagramData data, FlowScale scale, FlowLaneLayout lanes, IReadOnlyList<long> counterexample)
    {
        var locations = GetEventLocations(data);
        return [.. counterexample.Select((number, index) => (number, Step: index + 1))
            .Where(step => locations.ContainsKey(step.number))
            .Select(step => new FlowCounterexampleStep(step.Step, step.number, scale.GetX(step.number, locations[step.number].At), lanes.GetLaneY(locations[step.number].Node)))];
    }

    private static Dictionary<long, (Instant At, NodeId Node)> GetEventLocations(FlowDiagramData data)
    {
        var locations = new Dictionary<long, (Instant, NodeId)>();
        foreach (var message in data.Messages)
        {
            locations.TryAdd(message.SentEvent, (message.SentAt, message.Sender));
            locations.TryAdd(message.EndEvent, (message.EndAt ?? message.SentAt, message.Receiver));
        }

        foreach (var bar in data.OperationBars)
        {
            locations.TryAdd(bar.FromEvent, (bar.From, bar.Operation.Entry));
            locations.TryAdd(bar.ToEvent, (bar.To ?? bar.From, bar.Operation.Entry));
        }

        foreach (var mark in data.Marks)
        {
            locations[mark.Event] = (mark.At, mark.Node);
        }

        return locations;
    }
}
