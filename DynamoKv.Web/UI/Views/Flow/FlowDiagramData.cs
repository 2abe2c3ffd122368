using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views.Flow;

/// <summary>The data for a space-time diagram that covers a range of the event log.</summary>
public sealed record FlowDiagramData(Instant Start, Instant End, long FirstEvent, long LastEvent, ImmutableArray<NodeId> Nodes)
{
    /// <summary>The messages in the window, ordered by message number.</summary>
    public ImmutableArray<FlowMessage> Messages { get; init; } = [];

    /// <summary>The events that occurred on nodes, in log order.</summary>
    public ImmutableArray<FlowEventMark> Marks { get; init; } = [];

    public ImmutableArray<FlowSpan> Spans { get; init; } = [];

    public ImmutableArray<FlowFaultBand> FaultBands { get; init; } = [];

    public ImmutableArray<FlowOperationBar> OperationBars { get; init; } = [];

    /// <summary>The selected operation, or the newest if none is selected. Null if there are no operations.</summary>
    public FlowOperationBar? FocusedOperation => OperationBars.FirstOrDefault(bar => bar.Relation == FlowRelation.Selected) ?? OperationBars.MaxBy(bar => (bar.From, bar.FromEvent));

    public int HiddenMessageCount { get; init; }

    public FlowCausalOrder CausalOrder { get; init; } = FlowCausalOrder.FromEntries([]);
}
