using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Experiments.Editing;
using DynamoKv.Web.UI.Shared.Preferences;

namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>
/// Edits a lesson with live validation, a preview and a trial run. Drafts are stored in the browser, and saved lessons
/// on the server.
/// </summary>
public sealed partial class LessonEditPage
{
    internal const string DraftStorageKeyPrefix = "dynamokv-own-lesson";

    private TextEditor? _editor;
    private string _text = string.Empty;
    private int _revision;
    private LessonReading _parseResult = new(null, []);
    private LessonProgress _progress = LessonProgress.Begin;
    private IReadOnlyList<string>? _trialProblems;
    private bool _isTrialRunning;
    private bool _hasDraft;
    private bool _isDraftLoaded;
    private LessonEntry? _savedLesson;
    private string? _saveError;

    // The versions that the user opened or saved here. Replacing any other version needs a confirmation.
    private readonly HashSet<string> _knownTexts = new(StringComparer.Ordinal);
    private LessonEntry? _conflict;

    /// <summary>The ID of the lesson to start from, or null for the first lesson.</summary>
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

    /// <summary>The storage key for the current draft. A separate draft is kept for each source lesson.</summary>
    private string DraftStorageKey => From is null ? DraftStorageKeyPrefix : $"{DraftStorageKeyPrefix}-{From}";

    private Lesson? Lesson => _parseResult.Lesson;

    private bool IsValid => Lesson is not null && _trialProblems is null or { Count: 0 };

    private string? SaveDisabledReason => !Library.CanSave ? LessonText.SaveNeedsServer : Lesson is null ? LessonText.TestDisabledReason : Access.GetChangeDenialReason();

    private string StatusText => _isTrialRunning ? LessonText.Testing
        : _trialProblems is [var first, ..] ? first
        : _trialProblems is not null ? LessonText.TestPassed
        : Lesson is { } valid ? TextTemplate.Format(LessonText.EditValid, valid.Steps.Length)
        : _parseResult.Problems is [var problem, ..] ? TextTemplate.Format(LessonText.EditProblem, _parseResult.Problems.Length, problem.At.Line, problem.Reason)
        : string.Empty;

    /// <summary>The previewed lesson, parsed from the most recent valid text.</summary>
    private Lesson? PreviewLesson { get; set; }

    private LessonStep PreviewStep => _progress.StepOf(PreviewLesson!);

    private ImmutableArray<LessonAct> PreviewActions =>
        PreviewStep is LessonStep.Hook hook ? hook.Play : PreviewStep.Path;

    /// <inheritdoc/>
    protected override void OnInitialized()
    {
        ReplaceText(TemplateText);
        if (From is not null && Library.Find(From) is { } opened)
        {
            _knownTexts.Add(opened.Text);
        }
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
            _hasDraft = true;
            _knownTexts.Add(draft); // The draft may be the version that was saved before a reload.
            ReplaceText(draft);
        }

        _isDraftLoaded = true; // The editor opens only now, because it may restore even newer text.
        StateHasChanged();
    }

    private string TemplateText => ((From is null ? null : Library.Find(From)) ?? (Library.All is [var first, ..] ? first : null))?.Text ?? string.Empty;

    private void ReplaceText(string text)
    {
        _revision++;
        UpdateText(text);
    }

    private async Task SaveDraftAsync(string text)
    {
        UpdateText(text);
        _hasDraft = text != TemplateText;
        await Storage.WriteAsync(DraftStorageKey, _hasDraft ? text : string.Empty);
    }

    private Task DiscardDraftAsync()
    {
        _revision++;
        return SaveDraftAsync(TemplateText);
    }

    private void UpdateText(string text)
    {
        _text = text;
        (_trialProblems, _saveError, _conflict) = (null, null, null);
        _parseResult = Library.Parse(text);
        if (Lesson is { } lesson)
        {
            // The edit may have removed the previewed step or the chosen answer.
            (PreviewLesson, _progress) = (lesson, LessonProgress.Begin with { Step = _progress.Step });
            GoToStep(lesson, _progress.Step);
        }
    }

    private void ShowInputError(ScenarioProblem problem) => (_trialProblems, _parseResult) = (null, new LessonReading(null, [problem]));

    /// <summary>Goes to a step in the preview without requiring earlier steps to be completed.</summary>
    private void GoToStep(Lesson lesson, int step)
    {
        var shown = Math.Clamp(step, 0, lesson.Steps.Length - 1);
        _progress = _progress with { Step = shown, Reached = Math.Max(shown, lesson.Steps.Length - 1) };
    }

    private static string FormatStep(Lesson lesson, int step) =>
        TextTemplate.Format(CourseText.StepOption, step + 1, lesson.Steps.ElementAtOrDefault(step)?.Title);

    private Task GoToProblemAsync(ScenarioProblem problem) => _editor?.MoveCaretAsync(problem.At.Line, problem.At.Column) ?? Task.CompletedTask;

    private Task DownloadAsync() => _editor?.DownloadAsync($"{Lesson?.Id ?? "lesson"}.yaml") ?? Task.CompletedTask;

    private Task ReplaceAsync(LessonEntry existing)
    {
        _knownTexts.Add(existing.Text);
        return SaveAsync();
    }

    private async Task SaveAsync()
    {
        await Access.RefreshAsync();
        (_saveError, _conflict) = (SaveDisabledReason, null);
        if (_saveError is not null)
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
            _savedLesson = Library.Save(_text, replacedId: existing?.Id);
            _knownTexts.Add(_savedLesson.Text);
            await SaveDraftAsync(_text); // Drops a draft that now equals its source, so it cannot hide a later version.
        }
        catch (Exception exception) when (exception is SaveRejectedException or IOException or UnauthorizedAccessException)
        {
            _saveError = exception.Message;
        }
    }

    private async Task RunTrialAsync()
    {
        if (Lesson is not { } lesson || _isTrialRunning)
        {
            return;
        }

        _isTrialRunning = true;
        try
        {
            var problems = await Task.Run(() => LessonTrial.Problems(lesson));
            _trialProblems = lesson == Lesson ? problems : null; // Discards the result if the text has changed.
        }
        finally
        {
            _isTrialRunning = false;
        }
    }
}
