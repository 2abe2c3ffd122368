using DynamoKv.Web.UI.Views.Flow.Geometry;
using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views.Flow;

/// <summary>Renders the lanes, messages, operations and events of the space-time diagram.</summary>
public sealed partial class FlowPlot
{
    [Parameter, EditorRequired]
    public FlowScene Scene { get; set; } = null!;

    /// <summary>The snapshot that gives the nodes their colors.</summary>
    [Parameter, EditorRequired]
    public ClusterSnapshot Snapshot { get; set; } = null!;

    [Parameter]
    public Selection Selection { get; set; } = Selection.None;

    /// <summary>Receives the user's clicks, or null for static markup.</summary>
    [Parameter]
    public IViewHost? Host { get; set; }

    private void Select(FlowMessage message) => Host?.Select(Selection with
    {
        Message = message.Number,
        Event = null,
        Operation = message.Operation ?? Selection.Operation,
    });

    private void Select(FlowEventMark mark) =>
        Host?.Select(Selection with { Event = mark.Event, Message = null, Node = mark.Node });

    private void Select(FlowOperationBar bar) => Host?.Select(Selection with
    {
        Operation = bar.Operation,
        Key = bar.Key,
        Message = null,
        Event = null,
    });

    private static string GetEndMarkerId(FlowMessage message) => message.State switch
    {
        FlowMessageState.Delivered => "flow-arrow",
        FlowMessageState.InFlight => "flow-open",
        _ => "flow-cross",
    };

    private static string GetStateClass(FlowOperationBar bar) => bar.State switch
    {
        OperationState.Running => "is-waiting",
        OperationState.Succeeded => "is-done",
        OperationState.Failed => "is-failed",
        _ => "is-in-doubt",
    };

    private static string? GetRelationClass(FlowRelation relation) => relation switch
    {
        FlowRelation.Selected => "is-chosen",
        FlowRelation.Past => "is-past",
        FlowRelation.Future => "is-future",
        _ => null,
    };

    private static string FormatTooltip(FlowSpan span) =>
        span.Reason ?? TextTemplate.Format(
            FlowText.SpanLine, span.Node, FlowFormatter.Format(span.Kind), TextTemplate.FormatTime(span.From));

    /// <summary>
    /// True if the browser transforms all shapes as a group instead of moving each shape. This keeps panning and
    /// zooming responsive with thousands of messages.
    /// </summary>
    private bool IsScaledAsGroup => Scene.Detail == FlowDetail.MergedPaths;

    /// <summary>Formats a coordinate for the script, or returns null if the shape moves with its group.</summary>
    private string? FormatScriptCoordinate(double coordinate) => IsScaledAsGroup ? null : FormatCoordinate(coordinate);

    internal static string FormatCoordinate(double coordinate) => NumberText.FormatDecimal(coordinate, 2);

    /// <summary>Formats a minimum zoom level for the browser script, rounding up.</summary>
    private static string FormatMinZoom(double zoom) =>
        NumberText.FormatDecimal(Math.Ceiling(zoom * 1000) / 1000, 3);
}
