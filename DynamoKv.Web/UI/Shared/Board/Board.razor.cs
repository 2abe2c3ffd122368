using DynamoKv.Web.UI.Shared.Interop;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Shared.Board;

/// <summary>
/// A canvas of draggable, linked items that wraps the diagram library. The browser handles hovering, panning and
/// zooming, and reports a drag once per <see cref="DragInterval"/>.
/// </summary>
public sealed partial class Board : IAsyncDisposable
{
    private readonly BoardModel _model = new();
    private readonly BrowserScript _pointerScript = new("./js/board.js", "watch");
    private ElementReference _hostElement;

    public static TimeSpan DragInterval { get; } = TimeSpan.FromMilliseconds(100);

    [Parameter, EditorRequired]
    public string Label { get; set; } = null!;

    [Parameter]
    public IReadOnlyList<BoardItem> Items { get; set; } = [];

    /// <summary>Static content rendered beneath the items and links.</summary>
    [Parameter]
    public RenderFragment? Picture { get; set; }

    /// <summary>
    /// The size of the static content, which stays fully visible until the user pans or zooms. If null, the items are
    /// laid out to fit the board.
    /// </summary>
    [Parameter]
    public BoardSize? ContentSize { get; set; }

    /// <summary>True to scale the content by any factor, up or down, so that it fills the board.</summary>
    [Parameter]
    public bool FillsBoard { get; set; }

    [Parameter]
    public IReadOnlyList<BoardLink> Links { get; set; } = [];

    /// <summary>The template for an item. The origin is the item's top-left corner.</summary>
    [Parameter]
    public RenderFragment<BoardItem> Thing { get; set; } = _ => _ => { };

    [Parameter]
    public RenderFragment<BoardPath> Wire { get; set; } = _ => _ => { };

    [Parameter]
    public EventCallback<BoardSize> Resized { get; set; }

    [Parameter]
    public EventCallback<BoardDropPosition> Dropped { get; set; }

    [Inject]
    private IJSRuntime Browser { get; set; } = null!;

    [JSInvokable]
    public Task Resize(double width, double height) => Resized.InvokeAsync(new BoardSize(width, height));

    [JSInvokable]
    public void Drag(string id, double x, double y) => _model.Drag(id, x, y);

    [JSInvokable]
    public async Task Drop(string id, double x, double y)
    {
        if (_model.TryDrop(id, x, y))
        {
            await Dropped.InvokeAsync(new BoardDropPosition(id, x, y));
        }

        _model.SetContents(Items, Links); // The item snaps back unless the handler moved it.
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _pointerScript.DisposeAsync();

    /// <inheritdoc/>
    protected override void OnParametersSet() => _model.SetContents(Items, Links);

    /// <inheritdoc/>
    protected override Task OnAfterRenderAsync(bool firstRender) =>
        firstRender ? _pointerScript.EnsureStartedAsync(Browser, () => [_hostElement, _pointerScript.CreateCallbackTarget(this), DragInterval.TotalMilliseconds]) : Task.CompletedTask;
}
