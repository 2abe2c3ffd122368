using DynamoKv.Web.UI.Shared.Interop;
using DynamoKv.Web.UI.Shared.Shortcuts;
using DynamoKv.Web.UI.Views.Flow.Geometry;
using DynamoKv.Web.UI.Views.Tracing;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Views.Flow;

/// <summary>Renders the space-time diagram. Pan, zoom and hover are handled in the browser.</summary>
public sealed partial class FlowDiagram : IAsyncDisposable
{
    private const double LaneNameWidth = 96;

    private const double RightMargin = 14;

    /// <summary>Above this number of log entries, hovering does not highlight the causal past and future.</summary>
    private const int MaxEntriesForHover = 6_000;

    private readonly BrowserScript _script = new("./js/flow.js", "start");
    private ElementReference _host;
    private FlowCausalOrder? _lastSentOrder;

    [CascadingParameter]
    public KeyboardMap Keys { get; set; } = KeyboardMap.Default;

    [Parameter, EditorRequired]
    public FlowScene Scene { get; set; } = null!;

    [Parameter, EditorRequired]
    public ViewContext Context { get; set; } = null!;

    /// <summary>Raised when the user clicks the background, with the position as a fraction of the width.</summary>
    [Parameter]
    public EventCallback<double> OnBackgroundClick { get; set; }

    /// <summary>Raised with the height, in pixels, that is available to the diagram without scrolling.</summary>
    [Parameter]
    public EventCallback<double> OnAvailableHeightChanged { get; set; }

    [Inject]
    private IJSRuntime Browser { get; set; } = null!;

    [JSInvokable]
    public Task OnPlaceAsync(double share) => OnBackgroundClick.InvokeAsync(share);

    [JSInvokable]
    public Task OnRoomAsync(double height) => OnAvailableHeightChanged.InvokeAsync(height);

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _script.DisposeAsync();

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            await _script.EnsureStartedAsync(Browser, () => [_host, _script.CreateCallbackTarget(this)]);
        }

        await SendCausalOrderAsync();
    }

    /// <summary>Sends the causal order to the browser while playback is paused, for highlighting on hover.</summary>
    private async ValueTask SendCausalOrderAsync()
    {
        var order = Scene.Data.CausalOrder;
        if (_script.IsRunning && !Context.State.IsPlaying && order != _lastSentOrder && order.CauseIndexes.Count <= MaxEntriesForHover)
        {
            _lastSentOrder = order;
            await _script.InvokeVoidAsync("order", order.FirstEntryNumber, order.CauseIndexes, order.PreviousIndexes);
        }
    }

    private void Select(NodeId node) => Context.Host.Select(Context.Selection with { Node = node });

    private void HandleLaneKeyDown(KeyboardEventArgs args, NodeId node)
    {
        if (args.Key is "Enter" or " ")
        {
            Select(node);
        }
    }

    private void Select(FlowMessage message) => Context.Host.Select(Context.Selection with
    {
        Message = message.Number,
        Event = null,
        Operation = message.Operation ?? Context.Selection.Operation,
    });

    private void Select(FlowEventMark mark) =>
        Context.Host.Select(Context.Selection with { Event = mark.Event, Message = null, Node = mark.Node });

    private void Select(FlowOperationBar bar) => Context.Host.Select(Context.Selection with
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
        span.Reason ?? TextTemplate.Format(FlowText.SpanLine, span.Node, FlowFormatter.Format(span.Kind), TextTemplate.FormatTime(span.From));

    /// <summary>
    /// True if the browser transforms all shapes as a group instead of moving each shape. This keeps panning and
    /// zooming responsive with thousands of messages.
    /// </summary>
    private bool IsScaledAsGroup => Scene.Detail == FlowDetail.MergedPaths;

    /// <summary>Formats a coordinate for the script, or returns null if the shape moves with its group.</summary>
    private string? FormatScriptCoordinate(double coordinate) => IsScaledAsGroup ? null : FormatCoordinate(coordinate);

    private static string FormatCoordinate(double coordinate) => coordinate.ToString("0.##", CultureInfo.InvariantCulture);

    /// <summary>Formats a minimum zoom level for the browser script, rounding up.</summary>
    private static string FormatMinZoom(double zoom) =>
        (Math.Ceiling(zoom * 1000) / 1000).ToString("0.###", CultureInfo.InvariantCulture);

    private Drawing PaintBadge(NodeId node)
    {
        var drawing = new Drawing();
        drawing.Badge(new Point(4, 0), node.Value, NodeStyle.ForNode(Context.Snapshot, node));
        return drawing;
    }
}
