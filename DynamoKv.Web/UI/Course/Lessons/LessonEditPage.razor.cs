using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Authoring;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Course.Lessons.Editing;
using DynamoKv.Web.UI.Experiments.Editing;
using DynamoKv.Web.UI.Shared.Preferences;

namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>
/// Edits a lesson beside its player, and tests it after each change. Drafts are stored in the browser, and saved
/// lessons on the server.
/// </summary>
public sealed partial class LessonEditPage : IDisposable
{
    private TextEditor? _editor;
    private LessonDraft _draft = null!;
    private int _revision;
    private int _caretLine = 1;
    private int _step;
    private bool _showsAnswer;
    private bool _showsSnippets;
    private bool _hasDraft;
    private bool _isDraftLoaded;
    private LessonEntry? _savedLesson;
    private string? _saveError;

    // The versions that the user opened or saved here. Replacing any other version needs a confirmation.
    private readonly HashSet<string> _knownTexts = new(StringComparer.Ordinal);
    private LessonEntry? _conflict;

    // The library's version that the draft started from or last saved, or an empty string.
    private string _baseText = string.Empty;
    private LessonEntry? _newerVersion;

    private bool _asksToDiscard;
    private bool _asksAboutProblems;
    private bool _acceptsProblems;

    /// <summary>The ID of the lesson to start from, or null for a new lesson.</summary>
    [SupplyParameterFromQuery(Name = "from")]
    public string? From { get; set; }

    [Inject]
    private LessonLibrary Library { get; set; } = null!;

    [Inject]
    private BrowserStorage Storage { get; set; } = null!;

    [Inject]
    private LessonFileLauncher Launcher { get; set; } = null!;

    [Inject]
    private LessonAccess Access { get; set; } = null!;

    [Inject]
    private LessonTestQueue Tests { get; set; } = null!;

    [Inject]
    private HostingMode Hosting { get; set; } = null!;

    /// <summary>The storage key for the current draft. A separate draft is kept for each source lesson.</summary>
    private string DraftStorageKey => From is null ? LessonDraftKeys.Prefix : $"{LessonDraftKeys.Prefix}-{From}";

    /// <summary>The storage key for the draft's base, which a later visit may replace.</summary>
    private string BaseStorageKey => DraftStorageKey + LessonDraftKeys.BaseSuffix;

    private string? SourceText => From is null ? null : Library.Find(From)?.Text;

    private string TemplateText => SourceText ?? LessonSnippets.FirstLesson;

    private bool IsSaved => Library.CanSave && Lesson is not null && Library.Find(Lesson.Id)?.Text == _draft.Text;

    private Lesson? Lesson => _draft.Lesson;

    private bool HasProblems => !_draft.Problems.IsEmpty;

    private bool CanPlay => Lesson is not null && _draft.Result is not { IsPlayable: false };

    private ScenarioProblem[] MarkedLines => [.. _draft.Problems.Select(problem => new ScenarioProblem(problem.At, problem.Path, problem.Text))];

    private string? SaveDisabledReason => !Library.CanSave ? LessonText.SaveNeedsServer : Lesson is null ? LessonText.TestDisabledReason : Access.GetChangeDenialReason();

    private string StatusText => _draft switch
    {
        { IsTesting: true } => LessonEditorText.Testing,
        { Problems.Length: 1 } => LessonEditorText.OneProblem,
        { Problems.Length: > 1 and var count } => TextTemplate.Format(LessonEditorText.Problems, count),
        { Result: null } => LessonEditorText.Untested,
        _ => LessonEditorText.Passed,
    };

    private string? StatusDetail => _draft.Result is { IsPlayable: false } ? LessonEditorText.LaterStepsUntested
        : Hosting.HasServer ? LessonEditorText.TestedAutomatically
        : null;

    /// <inheritdoc/>
    public void Dispose() => _draft.Dispose();

    /// <inheritdoc/>
    protected override void OnInitialized()
    {
        _draft = new LessonDraft(Library, Tests, testsEveryChange: Hosting.HasServer, onTested: () =>
        {
            MoveToLine(_caretLine);
            StateHasChanged();
        });
        _baseText = SourceText ?? string.Empty;
        _knownTexts.Add(_baseText);
    }

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (!firstRender)
        {
            return;
        }

        if (await Storage.ReadAsync(DraftStorageKey) is { Length: > 0 } draft && draft != TemplateText)
        {
            await RestoreDraftAsync(draft);
        }
        else
        {
            UpdateText(TemplateText);
        }

        _isDraftLoaded = true; // The editor opens only now, because it may restore even newer text.
        StateHasChanged();
    }

    private async Task RestoreDraftAsync(string draft)
    {
        _baseText = await Storage.ReadAsync(BaseStorageKey) ?? string.Empty;
        var newer = FindNewerVersion();
        if (newer is not null && (draft == _baseText || draft == newer.Text))
        {
            await OpenSavedAsync(newer);
            return;
        }

        (_hasDraft, _newerVersion) = (true, newer);
        _knownTexts.RemoveWhere(text => text == newer?.Text);
        _knownTexts.UnionWith([_baseText, draft]); // The draft may be the version that was saved before a reload.
        UpdateText(draft);
    }

    /// <summary>Returns the saved version that has replaced the draft's base, or null.</summary>
    private LessonEntry? FindNewerVersion() =>
        Library.Parse(_baseText).Lesson is { } lesson
        && Library.Find(lesson.Id) is { IsUserSaved: true } saved && saved.Text != _baseText
            ? saved
            : null;

    private async Task SaveDraftAsync(string text)
    {
        UpdateText(text);
        var hadDraft = _hasDraft;
        _hasDraft = text != TemplateText;
        await Storage.WriteAsync(DraftStorageKey, _hasDraft ? text : string.Empty);
        if (_hasDraft && !hadDraft)
        {
            await Storage.WriteAsync(BaseStorageKey, _baseText);
        }
    }

    private Task SetBaseAsync(string text)
    {
        (_baseText, _newerVersion) = (text, null);
        _knownTexts.Add(text);
        return Storage.WriteAsync(BaseStorageKey, text);
    }

    private Task StartOverAsync()
    {
        _asksToDiscard = !IsSaved;
        return _asksToDiscard ? Task.CompletedTask : DiscardDraftAsync();
    }

    private Task DiscardDraftAsync()
    {
        // A new lesson starts with the same ID as the previous one, which it must not replace silently.
        _knownTexts.Clear();
        return ShowAsync(TemplateText, SourceText ?? string.Empty);
    }

    private Task OpenSavedAsync(LessonEntry saved) => ShowAsync(saved.Text, saved.Text);

    private Task ShowAsync(string text, string baseText)
    {
        (_revision, _caretLine) = (_revision + 1, 1);
        return Task.WhenAll(SetBaseAsync(baseText), SaveDraftAsync(text));
    }

    private void UpdateText(string text)
    {
        (_saveError, _conflict, _asksAboutProblems, _acceptsProblems) = (null, null, false, false);
        _asksToDiscard = false;
        _draft.Update(text);
        MoveToLine(_caretLine);
    }

    private void MoveToLine(int line) => (_caretLine, _step) = (line, _draft.FindStep(line) ?? _step);

    private Task GoToAsync(LessonFinding finding)
    {
        MoveToLine(finding.At.Line);
        (_showsAnswer, _showsSnippets) = (finding.IsAfterAnswer ?? _showsAnswer, false);
        return _editor?.MoveCaretAsync(finding.At.Line, finding.At.Column) ?? Task.CompletedTask;
    }

    private async Task PlayAsync()
    {
        // The player has no limit on its work, so it waits for a test in progress.
        if ((_draft.IsTesting && await _draft.TestAsync() is null) || !CanPlay || _editor is null)
        {
            return;
        }

        await _editor.RememberPlaceAsync();
        var url = From is null ? "lessons/edit" : $"lessons/edit?from={Uri.EscapeDataString(From)}";
        await Launcher.PlayAsync(_draft.Text, url, _draft.FindStep(_caretLine));
    }

    private Task DownloadAsync() => _editor?.DownloadAsync($"{Lesson?.Id ?? "lesson"}.yaml") ?? Task.CompletedTask;

    private Task ReplaceAsync(LessonEntry existing)
    {
        _knownTexts.Add(existing.Text);
        return SaveAsync();
    }

    private Task SaveAnywayAsync()
    {
        _acceptsProblems = true;
        return SaveAsync();
    }

    private async Task SaveAsync()
    {
        var result = await _draft.TestAsync();
        await Access.RefreshAsync();
        _conflict = null;
        _saveError = SaveDisabledReason ?? (result is null || !ReferenceEquals(result, _draft.Result) ? LessonEditorText.ChangedDuringTest : null);
        _asksAboutProblems = _saveError is null && HasProblems && !_acceptsProblems;
        if (_saveError is not null || _asksAboutProblems)
        {
            return;
        }

        var existing = Library.Find(Lesson!.Id);
        if (existing is not null && !_knownTexts.Contains(existing.Text))
        {
            _conflict = existing;
            return;
        }

        try
        {
            _savedLesson = Library.Save(_draft.Text, replacedId: existing?.Id);
            await SetBaseAsync(_savedLesson.Text);
            await SaveDraftAsync(_draft.Text); // Drops a draft that now equals its source, so it cannot hide a later version.
        }
        catch (Exception exception) when (exception is SaveRejectedException or IOException or UnauthorizedAccessException)
        {
            _saveError = exception.Message;
        }
    }
}
