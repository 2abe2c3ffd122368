using DynamoKv.Web.Components.Interop;
using DynamoKv.Web.Components.Viewing;
using DynamoKv.Web.Components.Views;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.JSInterop;

namespace DynamoKv.Web.Components.Flow;

/// <summary>The space-time diagram as a picture. Pan, zoom and hover stay in the browser.</summary>
public sealed partial class FlowPicture : IAsyncDisposable
{
    /// <summary>The room for the lanes' names.</summary>
    private const double Left = 96;

    /// <summary>The room behind the moment on show.</summary>
    private const double Right = 14;

    /// <summary>For more entries the cones are not worked out while pointing.</summary>
    private const int MaxOrder = 6_000;

    private readonly BrowserScript _flow = new("./js/flow.js", "start");
    private ElementReference _host;
    private FlowOrder? _told;

    /// <summary>The keys in force.</summary>
    [CascadingParameter]
    public KeyboardMap Keys { get; set; } = KeyboardMap.Standard;

    /// <summary>What to show.</summary>
    [Parameter, EditorRequired]
    public FlowScene Scene { get; set; } = null!;

    /// <summary>What is seen.</summary>
    [Parameter, EditorRequired]
    public ViewContext Context { get; set; } = null!;

    /// <summary>A place was clicked where nothing can be pointed at: its share of the width.</summary>
    [Parameter]
    public EventCallback<double> OnPlace { get; set; }

    /// <summary>So high can the picture be, in pixels, so that all of it is in sight.</summary>
    [Parameter]
    public EventCallback<double> OnRoom { get; set; }

    [Inject]
    private IJSRuntime Browser { get; set; } = null!;

    /// <summary>The picture was clicked where nothing can be pointed at.</summary>
    [JSInvokable]
    public Task OnPlaceAsync(double share) => OnPlace.InvokeAsync(share);

    /// <summary>The window has so much room for the picture.</summary>
    [JSInvokable]
    public Task OnRoomAsync(double height) => OnRoom.InvokeAsync(height);

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _flow.DisposeAsync();

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            await _flow.BeginAsync(Browser, () => [_host, _flow.Calling(this)]);
        }

        await TellAsync();
    }

    /// <summary>
    /// While the picture stands still the browser gets the order of causes, so that pointing at something shows its
    /// cones.
    /// </summary>
    private async ValueTask TellAsync()
    {
        var order = Scene.Facts.Order;
        if (_flow.IsRunning && !Context.State.IsPlaying && order != _told && order.Causes.Count <= MaxOrder)
        {
            _told = order;
            await _flow.TellAsync("order", order.First, order.Causes, order.Previous);
        }
    }

    private void Choose(NodeId node) => Context.Host.Select(Context.Selection with { Node = node });

    private void OnLaneKey(KeyboardEventArgs pressed, NodeId node)
    {
        if (pressed.Key is "Enter" or " ")
        {
            Choose(node);
        }
    }

    private void Choose(FlowMessage message) => Context.Host.Select(Context.Selection with
    {
        Message = message.Number,
        Event = null,
        Operation = message.Operation ?? Context.Selection.Operation,
    });

    private void Choose(FlowMark mark) =>
        Context.Host.Select(Context.Selection with { Event = mark.Event, Message = null, Node = mark.Node });

    private void Choose(FlowBar bar) => Context.Host.Select(Context.Selection with
    {
        Operation = bar.Operation,
        Key = bar.Key,
        Message = null,
        Event = null,
    });

    private static string MarkerOf(FlowMessage message) => message.State switch
    {
        FlowState.Delivered => "flow-arrow",
        FlowState.InFlight => "flow-open",
        _ => "flow-cross",
    };

    private static string StateClass(FlowBar bar) => bar.State switch
    {
        OperationState.Running => "is-waiting",
        OperationState.Succeeded => "is-done",
        OperationState.Failed => "is-failed",
        _ => "is-in-doubt",
    };

    private static string? RelationClass(FlowRelation relation) => relation switch
    {
        FlowRelation.Chosen => "is-chosen",
        FlowRelation.Past => "is-past",
        FlowRelation.Future => "is-future",
        _ => null,
    };

    private static string TitleOf(FlowSpan span) =>
        span.Reason ?? TextTemplate.Fill(FlowText.SpanLine, span.Node, FlowNames.Of(span.Kind), TextTemplate.Seconds(span.From));

    /// <summary>
    /// Whether there is so much that it is moved as one, and not piece by piece: that is what keeps thousands of
    /// messages at the pace of the hand.
    /// </summary>
    private bool IsScaled => Scene.Detail == FlowDetail.Strands;

    /// <summary>Where the script places a piece; null: it is moved with the others.</summary>
    private string? Placed(double coordinate) => IsScaled ? null : Text(coordinate);

    private static string Text(double coordinate) => coordinate.ToString("0.##", CultureInfo.InvariantCulture);

    /// <summary>A magnification, never rounded down.</summary>
    private static string Fits(double magnification) =>
        (Math.Ceiling(magnification * 1000) / 1000).ToString("0.###", CultureInfo.InvariantCulture);
}
