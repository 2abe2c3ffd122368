using DynamoKv.Web.Components.Interop;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.JSInterop;

namespace DynamoKv.Web.Components.Ring;

/// <summary>Who owns what. The browser says where on the ring a pointer rests: a node has too many parts for an element each.</summary>
public sealed partial class RingOwners : IAsyncDisposable
{
    private readonly BrowserScript _watch = new("./js/bands.js", "watch");
    private ElementReference _bands;

    /// <summary>The ring that is drawn.</summary>
    [Parameter, EditorRequired]
    public HashRing Ring { get; set; } = null!;

    /// <summary>What else is drawn.</summary>
    [Parameter, EditorRequired]
    public RingLayout Scene { get; set; } = null!;

    /// <summary>What is pointed at.</summary>
    [Parameter]
    public RingPointer Pointed { get; set; }

    /// <summary>Something else is.</summary>
    [Parameter]
    public EventCallback<RingPointer> PointedChanged { get; set; }

    [Inject]
    private IJSRuntime Browser { get; set; } = null!;

    /// <summary>Called by the browser: the pointer rests at a place of the ring.</summary>
    /// <param name="turn">In turns from the top, 0 .. 1.</param>
    [JSInvokable]
    public Task PointAt(double turn) => PointedChanged.InvokeAsync(new RingPointer(Position: new RingPosition((uint)(turn * RingPosition.Count))));

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _watch.DisposeAsync();

    /// <inheritdoc/>
    protected override Task OnAfterRenderAsync(bool firstRender) =>
        firstRender ? _watch.BeginAsync(Browser, () => [_bands, _watch.Calling(this)]) : Task.CompletedTask;

    /// <summary>Whether a part of the node is pointed at.</summary>
    private bool IsAt(NodeId node) => Pointed.Position is { } position && RingSteps.OwnerOf(Ring, position) == node;

    private Task OnKeyAsync(KeyboardEventArgs pressed, NodeId node) => pressed.Key is "Enter" or " " ? GoOnAsync(node) : Task.CompletedTask;

    /// <summary>To the node's next part, clockwise.</summary>
    private Task GoOnAsync(NodeId node)
    {
        var ends = Ring.Partitions().Select(range => range.End).Where(end => RingSteps.OwnerOf(Ring, end) == node).ToArray();
        var last = IsAt(node) ? Ring.PartitionOf(Pointed.Position!.Value).End : (RingPosition?)null;
        var next = ends.FirstOrDefault(end => end.CompareTo(last ?? default) > 0, ends.FirstOrDefault());
        return PointedChanged.InvokeAsync(ends.Length == 0 ? new RingPointer(node) : new RingPointer(Position: next));
    }
}
