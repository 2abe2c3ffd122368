using DynamoKv.Web.Components.Interop;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace DynamoKv.Web.Components.Board;

/// <summary>
/// Things that can be dragged, with links that follow them: the only place that knows the diagram library. A pointer
/// that rests or moves about, pan and zoom send nothing to the server; a drag does every <see cref="DragInterval"/>.
/// </summary>
public sealed partial class Board : IAsyncDisposable
{
    private readonly BoardModel _model = new();
    private readonly BrowserScript _hands = new("./js/board.js", "watch");
    private ElementReference _host;

    /// <summary>Between two messages of a drag.</summary>
    public static TimeSpan DragInterval { get; } = TimeSpan.FromMilliseconds(100);

    /// <summary>What the board shows, for those who do not see it.</summary>
    [Parameter, EditorRequired]
    public string Label { get; set; } = null!;

    /// <summary>What stands on it.</summary>
    [Parameter]
    public IReadOnlyList<BoardThing> Things { get; set; } = [];

    /// <summary>What is drawn on it and does not move, under all that does.</summary>
    [Parameter]
    public RenderFragment? Picture { get; set; }

    /// <summary>
    /// How large that picture is: the board opens with all of it in sight, and keeps it so until a hand moves it; null:
    /// what stands on the board is laid out to fit.
    /// </summary>
    [Parameter]
    public BoardSize? Content { get; set; }

    /// <summary>The links between them.</summary>
    [Parameter]
    public IReadOnlyList<BoardLink> Wires { get; set; } = [];

    /// <summary>Draws a thing; its upper left corner is the origin.</summary>
    [Parameter]
    public RenderFragment<BoardThing> Thing { get; set; } = _ => _ => { };

    /// <summary>Draws a link.</summary>
    [Parameter]
    public RenderFragment<BoardPath> Wire { get; set; } = _ => _ => { };

    /// <summary>The board is so large now.</summary>
    [Parameter]
    public EventCallback<BoardSize> Resized { get; set; }

    /// <summary>A thing was dragged and let go.</summary>
    [Parameter]
    public EventCallback<BoardPlace> Dropped { get; set; }

    private string? Style => Content is { } size ? TextTemplate.Fill("--content: {0:0}px", size.Height) : null;

    [Inject]
    private IJSRuntime Browser { get; set; } = null!;

    /// <summary>Called by the browser: how large the board is.</summary>
    [JSInvokable]
    public Task Resize(double width, double height) => Resized.InvokeAsync(new BoardSize(width, height));

    /// <summary>Called by the browser: a thing is being dragged.</summary>
    [JSInvokable]
    public void Drag(string id, double x, double y) => _model.Drag(id, x, y);

    /// <summary>Called by the browser: a thing was let go.</summary>
    [JSInvokable]
    public async Task Drop(string id, double x, double y)
    {
        if (_model.LetGo(id, x, y))
        {
            await Dropped.InvokeAsync(new BoardPlace(id, x, y));
        }

        _model.Show(Things, Wires); // whoever does not take it to its new place has it back where it was
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _hands.DisposeAsync();

    /// <inheritdoc/>
    protected override void OnParametersSet() => _model.Show(Things, Wires);

    /// <inheritdoc/>
    protected override Task OnAfterRenderAsync(bool firstRender) =>
        firstRender ? _hands.BeginAsync(Browser, () => [_host, _hands.Calling(this), DragInterval.TotalMilliseconds]) : Task.CompletedTask;
}
