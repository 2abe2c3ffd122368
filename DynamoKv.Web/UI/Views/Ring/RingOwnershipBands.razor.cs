using DynamoKv.Web.UI.Shared.Interop;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Views.Ring;

/// <summary>
/// Draws token range ownership. The browser reports the ring position under the pointer, because a node owns too many
/// ranges to render an element for each.
/// </summary>
public sealed partial class RingOwnershipBands : IAsyncDisposable
{
    private readonly BrowserScript _hoverScript = new("./js/bands.js", "watch");
    private ElementReference _bands;

    [Parameter, EditorRequired]
    public HashRing Ring { get; set; } = null!;

    [Parameter, EditorRequired]
    public RingLayout Scene { get; set; } = null!;

    [Parameter]
    public RingHoverTarget HoverTarget { get; set; }

    [Parameter]
    public EventCallback<RingHoverTarget> HoverTargetChanged { get; set; }

    /// <summary>True to let the keyboard step through the ranges, which adds a tab stop for each node.</summary>
    [Parameter]
    public bool IsFocusable { get; set; }

    [Inject]
    private IJSRuntime Browser { get; set; } = null!;

    /// <summary>Called from JavaScript when the pointer rests on the ring.</summary>
    /// <param name="turn">The position as a fraction of a full turn from the top, from 0 to 1.</param>
    [JSInvokable]
    public Task PointAt(double turn) => HoverTargetChanged.InvokeAsync(new RingHoverTarget(Position: new RingPosition((uint)(turn * RingPosition.Count))));

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _hoverScript.DisposeAsync();

    /// <inheritdoc/>
    protected override Task OnAfterRenderAsync(bool firstRender) =>
        firstRender ? _hoverScript.EnsureStartedAsync(Browser, () =>
            [_bands, _hoverScript.CreateCallbackTarget(this), RingGeometry.Center.X]) : Task.CompletedTask;

    private bool OwnsHoveredRange(NodeId node) => HoverTarget.Position is { } position && RingSteps.OwnerOf(Ring, position) == node;

    private Task HandleKeyDownAsync(KeyboardEventArgs args, NodeId node) => args.Key is "Enter" or " " ? MoveToNextRangeAsync(node) : Task.CompletedTask;

    private Task MoveToNextRangeAsync(NodeId node)
    {
        var ends = Ring.Partitions().Select(range => range.End).Where(end => RingSteps.OwnerOf(Ring, end) == node).ToArray();
        var last = OwnsHoveredRange(node) ? Ring.PartitionOf(HoverTarget.Position!.Value).End : (RingPosition?)null;
        var next = ends.FirstOrDefault(end => end.CompareTo(last ?? default) > 0, ends.FirstOrDefault());
        return HoverTargetChanged.InvokeAsync(ends.Length == 0 ? new RingHoverTarget(node) : new RingHoverTarget(Position: next));
    }
}
