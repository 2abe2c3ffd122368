using DynamoKv.Web.UI.Shared.Interop;
using DynamoKv.Web.UI.Shared.Shortcuts;
using DynamoKv.Web.UI.Views.Flow.Geometry;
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

    private MarkupString SharedPlot => Context.Shared.GetMarkup(
        (Scene, Context.Cursor),
        () => StaticMarkup.Render<FlowPlot>(
            new() { [nameof(FlowPlot.Scene)] = Scene, [nameof(FlowPlot.Snapshot)] = Context.Snapshot }));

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

    private Drawing PaintBadge(NodeId node)
    {
        var drawing = new Drawing();
        drawing.Badge(new Point(4, 0), node.Value, NodeStyle.ForNode(Context.Snapshot, node));
        return drawing;
    }
}
