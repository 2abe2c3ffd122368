using DynamoKv.Web.UI.Shared.Interop;
using DynamoKv.Web.UI.Views.Ring.Painting;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Views.Ring.Animation;

/// <summary>A canvas over the ring. The server only sends frames, and the browser animates them.</summary>
public sealed partial class MotionLayer : IAsyncDisposable
{
    private readonly BrowserScript _script = new("./js/motion.js", "start");
    private ElementReference _canvas;
    private RingFrame? _sentFrame;

    [Parameter, EditorRequired]
    public RingFrame Frame { get; set; } = null!;

    /// <summary>The text beside the cross that marks a lost message.</summary>
    [Parameter]
    public string LostLabel { get; set; } = "";

    [Inject]
    private IJSRuntime Browser { get; set; } = null!;

    /// <summary>Sends a frame and waits for the browser to receive it, so a slow browser gets fewer frames.</summary>
    public ValueTask PushAsync(MotionFrame frame) => _script.InvokeVoidAsync("frame", frame);

    /// <summary>Sends the positions of the nodes if they have moved, for example after a resize.</summary>
    public ValueTask PlaceNodesAsync() => _sentFrame?.Size == Frame.Size && _sentFrame.Nodes.SequenceEqual(Frame.Nodes)
        && _sentFrame.Routes.SequenceEqual(Frame.Routes)
        ? ValueTask.CompletedTask
        : _script.InvokeVoidAsync("place", CaptureNodePositions(), Frame.Size.Width, EncodeRoutes());

    public ValueTask ShowBackgroundAsync(bool isShown) => _script.InvokeVoidAsync("background", isShown);

    public bool IsReady => _script.IsRunning;

    /// <inheritdoc/>
    protected override bool ShouldRender() => false;

    /// <inheritdoc/>
    protected override Task OnAfterRenderAsync(bool firstRender) => firstRender
        ? _script.EnsureStartedAsync(
            Browser, () => [_canvas, CaptureNodePositions(), Frame.Size.Width, LostLabel, EncodeRoutes()])
        : Task.CompletedTask;

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _script.DisposeAsync();

    private double?[][] EncodeRoutes() =>
    [
        .. Frame.Routes.Select(route => new[]
        {
            route.Sender, route.Receiver, route.Curve.Tail.X, route.Curve.Tail.Y, route.Curve.Bend.X,
            route.Curve.Bend.Y, route.Curve.Tip.X, route.Curve.Tip.Y, route.LabelAt, route.WallAt,
        }),
    ];

    private double[][] CaptureNodePositions()
    {
        _sentFrame = Frame;
        return [.. Frame.Nodes.Select(box => new[] { box.Center.X, box.Center.Y, box.Width / 2, box.Height / 2 })];
    }
}
