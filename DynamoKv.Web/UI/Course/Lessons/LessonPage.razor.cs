using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.UI.Course.Links;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Player.Workspace;
using DynamoKv.Web.UI.Shared.Shortcuts;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;

namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>
/// Shows a lesson next to the student's own run. The browser stores the student's progress, and the URL identifies the
/// run, the views and the selection.
/// </summary>
public sealed partial class LessonPage : IAsyncDisposable
{
    private LessonWorkspace _player = null!;
    private (string? Event, string? Views, string? Selection, string? Key) _query;
    private string? _hostUrl;
    private string? _restoringId;

    [Parameter] public string Id { get; set; } = string.Empty;

    /// <summary>
    /// A lesson from outside the library, which another page displays without a change to its address. Neither this
    /// parameter nor <see cref="Recorder"/> may change, so give the component a key.
    /// </summary>
    [Parameter] public Lesson? Given { get; set; }

    /// <summary>Receives the student's work instead of the browser's storage if the lesson is graded.</summary>
    [Parameter] public ILessonRecorder? Recorder { get; set; }

    /// <summary>The index of the step at which an author starts, or null to resume the saved progress.</summary>
    [Parameter] public int? StartStep { get; set; }

    /// <summary>The address of the editor that the lesson came from, if any.</summary>
    [Parameter] public string? EditorUrl { get; set; }

    /// <summary>The run that the URL's event number refers to.</summary>
    [SupplyParameterFromQuery(Name = "run")] public string? RunName { get; set; }

    [SupplyParameterFromQuery(Name = "e")] public string? EventQuery { get; set; }
    [SupplyParameterFromQuery(Name = "v")] public string? ViewsQuery { get; set; }
    [SupplyParameterFromQuery(Name = "sel")] public string? SelectionQuery { get; set; }
    [SupplyParameterFromQuery(Name = "k")] public string? KeyQuery { get; set; }
    [CascadingParameter] public KeyboardMap Keys { get; set; } = KeyboardMap.Default;
    [CascadingParameter] public PageShell? Shell { get; set; }

    private RunWorkspace Workspace => _player.Workspace;
    private DisplayedRun Run => _player.Run;
    private IClusterSession Session => Run.Session;
    private ViewerState State => Run.State;
    private ViewArrangement Views => _player.Views;
    private LessonState Current => _player.Lesson;
    private LessonNavigator Navigator => _player.Navigator;
    private string StorageKey => Recorder?.StorageName ?? SavedLessonState.GetStorageKey(Given is null ? Id : "file:" + Id);

    private string PresentUrl =>
        new LectureUrl(Id, new SlideNumbers(Current.Lesson.Steps).GetAddress(Current.Progress.Step))
        {
            IsFromFile = Given is not null,
        }.Format();

    private Lesson? NextLesson =>
        Given is null ? Library.All.SkipWhile(entry => entry.Id != Id).ElementAtOrDefault(1)?.Lesson : null;

    public async ValueTask DisposeAsync()
    {
        await _player.DisposeAsync();
        if (Recorder is not null)
        {
            _player.Opener.CloseDisplayedRun(); // A graded lesson resumes from the recorded work, in a new run.
        }
    }

    protected override void OnInitialized()
    {
        _hostUrl = Given is null ? null : Navigation.Uri;
        _player = new LessonWorkspace(Services, new(StateHasChanged, InvokeAsync, DispatchExceptionAsync, BuildUrl), Recorder);

        // A class counts only the library's lessons, because a student's file can reuse an id with easier steps.
        if (Given is null)
        {
            Current.Changing = (before, after) => Report.Record(Current.Lesson, before, after, _player.Quiz.Question);
        }

        Workspace.Keyboard.Bind(ShortcutAction.Bet, _ => Workspace.Focus.FocusAsync(
            Current.Step is LessonStep.Prediction or LessonStep.Quiz && !Current.IsStepComplete
                ? PredictionForm.GetOptionId(0)
                : LessonPane.StepTitleId));
    }

    protected override void OnParametersSet()
    {
        var previousQuery = _query;
        _query = (EventQuery, ViewsQuery, SelectionQuery, KeyQuery);
        if (!Current.SwitchTo(Id, Given) && Current.IsRestored && Run.IsOpen && _query != previousQuery
            && !Workspace.Url.IsSelfNavigation && !Workspace.Url.HasLeftPage)
        {
            ApplyQuery(RunName, _query);
        }
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            await Workspace.StartAsync(() => Keys, Shell);
        }

        await _player.Scroller.FlushAsync();
        if (Current.Entry?.Lesson is null || Workspace.Url.HasLeftPage || _player.UnavailableReason is not null)
        {
            return;
        }

        if (!Current.IsRestored)
        {
            await RestoreAsync();
        }
        else if (_player.Opener.IsRunClosed)
        {
            Navigator.Reopen();
            StateHasChanged();
        }
        else if (Current.HasUnsavedChanges)
        {
            Current.HasUnsavedChanges = false;
            var (lesson, progress) = (Current.Lesson, Current.Progress);
            var saved = new SavedLessonState(Current.Progress, Session.Name, Current.StepStartEvent) { Moves = Current.Attempts.Serialize() };
            await Storage.WriteAsync(StorageKey, saved.Serialize(lesson));
            if (Given is null)
            {
                await Report.ReportAsync(lesson, progress);
            }
        }
    }

    /// <summary>Restores the progress saved in the browser, and shows the current step without animation.</summary>
    private async Task RestoreAsync()
    {
        if (_restoringId == Id)
        {
            return;
        }

        var id = _restoringId = Id;
        var text = StartStep is { } start
            ? (SavedLessonState.None with { Progress = LessonProgress.Begin with { Step = start, Reached = start } }).Serialize()
            : await Storage.ReadAsync(StorageKey);
        text = Recorder is null ? text : SavedLessonState.Parse(text).WithGraded(Recorder.GetProgress(), Current.Lesson);
        _restoringId = _restoringId == id ? null : _restoringId;
        if (id != Id || Workspace.Url.HasLeftPage || Workspace.Tasks.PageClosedToken.IsCancellationRequested)
        {
            return;
        }

        var (saved, runName, query) = (SavedLessonState.Parse(text, Current.Lesson), RunName, _query);
        Current.Restore(saved);
        Navigator.Resume(saved, isNew: Recorder is null && StartStep is null ? text is null : Current.Step is LessonStep.Demonstration);
        // The views and selection in a link to another run may belong to another step.
        if (_player.Opener.Error is null && (runName is null || runName == saved.Run))
        {
            ApplyQuery(runName, query);
            Workspace.Url.Sync();
        }

        StateHasChanged();
    }

    /// <summary>Applies the parameters that a link specifies. The step determines the others.</summary>
    private void ApplyQuery(string? runName, (string? Event, string? Views, string? Selection, string? Key) query)
    {
        Views.VisibleViews = query.Views is null ? Views.VisibleViews : ViewCatalog.Parse(query.Views);
        if ((query.Selection ?? query.Key) is not null)
        {
            var (linked, step) = (SelectionSerializer.Parse(query.Selection, query.Key), Run.Selection);
            Run.Selection = linked with { PredictionKey = step.PredictionKey, Plot = linked.Plot ?? step.Plot };
        }

        if (runName == Session.Name && PageUrl.ParseEvent(query.Event) is { } number)
        {
            Run.Viewer.Seek(number);
            Run.Refresh();
        }
    }

    private string BuildUrl(long? eventNumber)
    {
        var shownEvent = Run.IsOpen && eventNumber < State.Head ? eventNumber : null;
        var runName = Run.IsOpen ? Session.Name : string.Empty;
        return _hostUrl
            ?? new LabUrl(runName, null, shownEvent, Views.VisibleViews, Run.Selection).FormatForLesson(Id);
    }
}
