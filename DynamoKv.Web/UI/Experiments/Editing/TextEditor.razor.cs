using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Shared.Interop;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Experiments.Editing;

/// <summary>
/// A plain-text scenario editor with line numbers. The text is kept in the browser, so a server render can never undo a
/// keystroke, and unsaved text survives a reload.
/// </summary>
public sealed partial class TextEditor : IAsyncDisposable
{
    public const string FieldId = "scenario-text";

    private readonly BrowserScript _editorScript = new("./js/editor.js", "start");
    private ElementReference _textArea;
    private ElementReference _gutter;
    private int _displayedRevision;
    private (string Key, string Text) _saved;
    private IReadOnlyList<int> _markedLines = [];

    [Parameter, EditorRequired]
    public string Text { get; set; } = string.Empty;

    /// <summary>The key under which the browser stores unsaved text. Changing it moves the draft.</summary>
    [Parameter, EditorRequired]
    public string DraftKey { get; set; } = string.Empty;

    /// <summary>The text that the page itself supplies after a reload. Any other text is stored as a draft.</summary>
    [Parameter, EditorRequired]
    public string SavedText { get; set; } = string.Empty;

    /// <summary>Changing this number makes the editor reload <see cref="Text"/>.</summary>
    [Parameter]
    public int Revision { get; set; }

    /// <summary>The validation errors whose lines are highlighted.</summary>
    [Parameter]
    public IReadOnlyList<ScenarioProblem> Problems { get; set; } = [];

    /// <summary>Raised with the current text when the user pauses typing.</summary>
    [Parameter]
    public EventCallback<string> TextTyped { get; set; }

    /// <summary>Raised when the text exceeds the length limit. The text remains in the editor.</summary>
    [Parameter]
    public EventCallback<ScenarioProblem> TextRejected { get; set; }

    /// <summary>Raised with the one-based line of the cursor, after the text that it refers to.</summary>
    [Parameter]
    public EventCallback<int> CaretMoved { get; set; }

    [Inject]
    private IJSRuntime Browser { get; set; } = null!;

    private IReadOnlyList<int> ErrorLines => [.. Problems.Select(problem => problem.At.Line).Distinct()];

    [JSInvokable]
    public Task OnTextAsync(string text) => TextTyped.InvokeAsync(text);

    [JSInvokable]
    public Task OnCaretAsync(int line) => CaretMoved.InvokeAsync(line);

    /// <summary>Called from JavaScript when the text is too long to send to the server.</summary>
    /// <param name="length">The length of the text, in characters.</param>
    /// <param name="line">The line on which the text exceeds the limit.</param>
    [JSInvokable]
    public Task OnTooLongAsync(int length, int line)
    {
        var reason = TextTemplate.Format(EditorText.TextTooLong, length, SavedScenarioStore.MaxTextLength);
        return TextRejected.InvokeAsync(new ScenarioProblem(new Place(line, 1), "", reason));
    }

    public Task MoveCaretAsync(int line, int column) => _editorScript.InvokeVoidAsync("goTo", line, column).AsTask();

    /// <summary>Makes the next editor with this draft key open at the current cursor and scroll position.</summary>
    public Task RememberPlaceAsync() => _editorScript.InvokeVoidAsync("rememberPlace").AsTask();

    /// <param name="name">The name of the file.</param>
    /// <param name="comment">A first line for YAML that does not contain it yet, or an empty string.</param>
    public Task DownloadAsync(string name, string comment = "") =>
        _editorScript.InvokeVoidAsync("save", name, comment).AsTask();

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _editorScript.DisposeAsync();

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            await _editorScript.EnsureStartedAsync(
                Browser, () => [_textArea, _gutter, _editorScript.CreateCallbackTarget(this), SavedScenarioStore.MaxTextLength, CaretMoved.HasDelegate],
                OpenAsync);
        }
        else if (_displayedRevision != Revision)
        {
            (_displayedRevision, _saved) = (Revision, (DraftKey, SavedText));
            await _editorScript.InvokeVoidAsync("show", Text, DraftKey, SavedText);
        }
        else if (_saved != (DraftKey, SavedText))
        {
            _saved = (DraftKey, SavedText);
            await _editorScript.InvokeVoidAsync("setSaved", DraftKey, SavedText);
        }

        if (_editorScript.IsRunning && !_markedLines.SequenceEqual(ErrorLines))
        {
            _markedLines = ErrorLines;
            await _editorScript.InvokeVoidAsync("mark", ErrorLines);
        }
    }

    private async Task OpenAsync()
    {
        (_displayedRevision, _saved) = (Revision, (DraftKey, SavedText));
        await _editorScript.InvokeVoidAsync("open", Text, DraftKey, SavedText);
    }
}
