using DynamoKv.Web.Components.Interop;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace DynamoKv.Web.Components.Ring;

/// <summary>A canvas over the ring. The server never animates: it sends frames, the browser moves.</summary>
public sealed partial class MotionLayer : IAsyncDisposable
{
    private readonly BrowserScript _motion = new("./js/motion.js", "start");
    private ElementReference _canvas;
    private Point[] _placed = [];

    /// <summary>Where the nodes stand, in order of their names.</summary>
    [Parameter, EditorRequired]
    public IReadOnlyList<Point> Places { get; set; } = [];

    [Inject]
    private IJSRuntime Browser { get; set; } = null!;

    /// <summary>Shows a frame. Returns when the browser has it: a slow browser gets fewer.</summary>
    public async ValueTask PushAsync(MotionFrame frame)
    {
        if (IsReady && !Places.SequenceEqual(_placed))
        {
            await _motion.TellAsync("place", (object)PlacesForBrowser());
        }

        await _motion.TellAsync("frame", frame);
    }

    /// <summary>Draws gossip and the comparing of trees, or leaves them out.</summary>
    public ValueTask ShowBackgroundAsync(bool isShown) => _motion.TellAsync("background", isShown);

    /// <summary>Whether the browser is ready for frames.</summary>
    public bool IsReady => _motion.IsRunning;

    /// <inheritdoc/>
    protected override bool ShouldRender() => false;

    /// <inheritdoc/>
    protected override Task OnAfterRenderAsync(bool firstRender) => firstRender
        ? _motion.BeginAsync(Browser, () => [_canvas, PlacesForBrowser(), RingGeometry.Size, RingText.NotDelivered])
        : Task.CompletedTask;

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _motion.DisposeAsync();

    private double[][] PlacesForBrowser()
    {
        _placed = [.. Places];
        var radius = RingGeometry.DiscRadius * RingGeometry.ScaleFor(_placed.Length);
        return [.. _placed.Select(place => new[] { place.X, place.Y, radius })];
    }
}
