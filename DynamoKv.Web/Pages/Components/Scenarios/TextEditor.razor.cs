using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;
using DynamoKv.Web.Components.Interop;
using DynamoKv.Web.Sessions.Library;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace DynamoKv.Web.Components.Scenarios;

/// <summary>
/// A text with numbered lines. The browser owns what is typed: nothing that the server draws may undo a key.
/// </summary>
public sealed partial class TextEditor : IAsyncDisposable
{
    /// <summary>The id of the field.</summary>
    public const string FieldId = "scenario-text";

    private readonly BrowserScript _editor = new("./js/editor.js", "start");
    private ElementReference _area;
    private ElementReference _gutter;
    private int _shown;
    private IReadOnlyList<int> _marked = [];

    /// <summary>The text.</summary>
    [Parameter, EditorRequired]
    public string Text { get; set; } = string.Empty;

    /// <summary>Another number: the text came from elsewhere, and is shown anew.</summary>
    [Parameter]
    public int Revision { get; set; }

    /// <summary>What is wrong with the text: those lines are marked.</summary>
    [Parameter]
    public IReadOnlyList<ScenarioProblem> Problems { get; set; } = [];

    /// <summary>The typing rests.</summary>
    [Parameter]
    public EventCallback<string> TextTyped { get; set; }

    /// <summary>The text in the field is too long to be taken: it stays there, and here is why.</summary>
    [Parameter]
    public EventCallback<ScenarioProblem> TextRefused { get; set; }

    [Inject]
    private IJSRuntime Browser { get; set; } = null!;

    private IReadOnlyList<int> Lines => [.. Problems.Select(problem => problem.At.Line).Distinct()];

    /// <summary>What was typed.</summary>
    [JSInvokable]
    public Task OnTextAsync(string text) => TextTyped.InvokeAsync(text);

    /// <summary>
    /// What was typed or pasted is too long, also for a message: the browser keeps it and tells its length.
    /// </summary>
    /// <param name="length">Its length, in characters.</param>
    /// <param name="line">The line in which it becomes too long.</param>
    [JSInvokable]
    public Task OnTooLongAsync(int length, int line)
    {
        var reason = TextTemplate.Fill(EditorText.TextTooLong, length, SavedScenarios.MaxTextLength);
        return TextRefused.InvokeAsync(new ScenarioProblem(new Place(line, 1), "", reason));
    }

    /// <summary>Goes to a place of the text.</summary>
    public Task GoToAsync(int line, int column) => _editor.TellAsync("goTo", line, column).AsTask();

    /// <summary>Gives the text to the person as it stands in the field, as a file.</summary>
    public Task DownloadAsync(string name) => _editor.TellAsync("save", name).AsTask();

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _editor.DisposeAsync();

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            await _editor.BeginAsync(Browser, () => [_area, _gutter, _editor.Calling(this), SavedScenarios.MaxTextLength]);
            _shown = Revision;
            await _editor.TellAsync("open", Text);
        }
        else if (_shown != Revision)
        {
            _shown = Revision;
            await _editor.TellAsync("show", Text);
        }

        if (_editor.IsRunning && !_marked.SequenceEqual(Lines))
        {
            _marked = Lines;
            await _editor.TellAsync("mark", Lines);
        }
    }
}
