using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Components.Interop;
using DynamoKv.Web.Components.Ring;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace DynamoKv.Web.Components.Panels;

/// <summary>What can be done to the node that is pointed at or has the focus, right beside it.</summary>
public sealed partial class NodePointer
{
    private readonly BrowserScript _watch = new("./js/nodes.js", "watch");
    private ElementReference _place;
    private NodeId? _pointed;
    private bool _takesFocus;

    /// <summary>The nodes of the picture, in its order.</summary>
    [Parameter, EditorRequired]
    public IReadOnlyList<NodeMark> Nodes { get; set; } = [];

    /// <summary>Whether anything can be done to them from here.</summary>
    [Parameter]
    public bool CanAct { get; set; } = true;

    /// <summary>Why not; null: the common sentence.</summary>
    [Parameter]
    public string? NoActReason { get; set; }

    /// <summary>Something is to be done.</summary>
    [Parameter]
    public EventCallback<ScenarioAction> OnAct { get; set; }

    [Inject]
    private IJSRuntime Browser { get; set; } = null!;

    private NodeMark? Pointed => _pointed is { } node ? Nodes.FirstOrDefault(mark => mark.View.Id == node) : null;

    /// <summary>A node is pointed at, or none any more.</summary>
    /// <param name="place">Its place among the nodes; below 0: none.</param>
    /// <param name="isByKey">Whether it was opened by a key, which then goes on in its card.</param>
    [JSInvokable]
    public void PointAt(int place, bool isByKey)
    {
        _pointed = place >= 0 && place < Nodes.Count ? Nodes[place].View.Id : null;
        _takesFocus = isByKey;
        StateHasChanged();
    }

    /// <summary>Closes the card.</summary>
    public async Task LetGoAsync()
    {
        PointAt(-1, false);
        await _watch.TellAsync("forget");
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _watch.DisposeAsync();

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            await _watch.BeginAsync(Browser, () => [_place, _watch.Calling(this)]);
        }

        if (_takesFocus)
        {
            // The picture with the card may wait behind others on a browser that is slow: the next one asks again.
            _takesFocus = false;
            _takesFocus = await _watch.AskModuleAsync("enter", _place) == false && _pointed is not null;
        }
    }

    private static IEnumerable<NodeChoice> ChoicesOf(NodeView node) => FaultChoices.Of(node)
        .Where(choice => choice.Reason is null && choice.Action is CrashAction { Loss: CrashLoss.Memory } or RestartAction or PauseAction or ResumeAction);

    private static string StyleOf(Point place) =>
        TextTemplate.Fill("left:{0:0.#}%;top:{1:0.#}%", place.X / RingGeometry.Size * 100, place.Y / RingGeometry.Size * 100);
}
