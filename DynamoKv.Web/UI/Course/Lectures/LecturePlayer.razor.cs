using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Lessons;
using DynamoKv.Web.UI.Course.Links;
using DynamoKv.Web.UI.Shared.Interop;
using DynamoKv.Web.UI.Shared.Shortcuts;
using DynamoKv.Web.UI.Views.Catalog;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Course.Lectures;

/// <summary>
/// Presents a lecture with the lesson player. The position is kept only in the address, so presenting changes no saved
/// progress. If this browser teaches a class, the class follows.
/// </summary>
public sealed partial class LecturePlayer
{
    private readonly BrowserScript _keyScript = new("./js/lecture.js", "listen");
    private readonly LastResult<SlideStage> _stage = new();
    private LessonWorkspace _player = null!;
    private LectureCursor _cursor = null!;
    private LectureBroadcast? _broadcast;
    private (int Index, bool ShowsOutcome)? _shownPicture;
    private int? _figurePosition;

    /// <summary>The lecture to present. It must not change, so give the component a key.</summary>
    [Parameter, EditorRequired] public Lecture Lecture { get; set; } = null!;

    /// <summary>The zero-based index of the step at which to start.</summary>
    [Parameter] public int StartStep { get; set; }

    [Parameter] public SlidePhase StartPhase { get; set; }

    [CascadingParameter] public KeyboardMap Keys { get; set; } = KeyboardMap.Default;

    [Inject] private IServiceProvider Services { get; set; } = null!;

    [Inject] private IJSRuntime Browser { get; set; } = null!;

    [Inject] private LectureBookmark Bookmark { get; set; } = null!;

    [Inject] private PageRunTracker Runs { get; set; } = null!;

    [Inject] private LessonFileLauncher Launcher { get; set; } = null!;

    private string ExitUrl => (Lecture.IsFromFile ? Launcher.EditorUrl : null) ?? ClassAddress.TeachPath;

    private bool IsOpen => _shownPicture is not null && _player.Run.IsOpen && _player.UnavailableReason is null;

    private SlideStage Stage => _stage.Get(_player.Stage, _player.Stage.ToSlideStage);

    private Slide CurrentSlide => new(_cursor.Current, _cursor.Phase, _cursor.Page, Stage)
    {
        Figure = _player.ShowsFigure ? new(_cursor.Current.Step, _figurePosition) : null,
        GeneratedQuestion = _player.Quiz.Question,
        IsSolvedByHand = _player.Lesson.Progress.MarkOf(_player.Lesson.Step).IsPassed,
        LostItems = _player.LostItems,
        Caption = _player.LessonCaption ?? (_cursor.Current.Lesson.IsLecture ? null : _player.Narration?.Text),
        Location = new(
            LectureTitle, TextTemplate.Format("{0}", _cursor.Index + 1), Lecture.Steps.Length, BuildSlideUrl(),
            Lecture.IsFromFile),
    };

    private string LectureTitle => BundledLecture.All.FirstOrDefault(one => one.Outline == Lecture.Outline) is { } bundled
        ? TextTemplate.Format(LectureText.Bundled, bundled.Minutes)
        : _cursor.Current.Lesson.Title;

    private string NextLabel => _cursor switch
    {
        { IsAtEnd: true } => LectureText.End,
        { HasNextPage: true } or { NextPhase: null } => LessonText.Next,
        { NextPhase: SlidePhase.Asked } => LectureText.NextAsk,
        { NextPhase: SlidePhase.Closed } => LectureText.NextClose,
        { NextPhase: SlidePhase.Demonstrated } => LectureText.NextDemonstrate,
        { Current.Step: LessonStep.Do } => LectureText.NextSolve,
        _ => LectureText.NextReveal,
    };

    /// <summary>Called by the Next button, and by <c>lecture.js</c> for the keys of a presentation remote.</summary>
    [JSInvokable]
    public void Next() => Move(_cursor.Next, isAnimated: true);

    [JSInvokable]
    public void Back() => Move(_cursor.Back);

    /// <summary>Called by <c>lecture.js</c> for Space, when a click has left the focus on a button.</summary>
    [JSInvokable]
    public void TogglePlayback()
    {
        if (IsOpen)
        {
            _player.Playback.Toggle();
            StateHasChanged();
        }
    }

    /// <inheritdoc/>
    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _broadcast?.Dispose();
        await _player.DisposeAsync();
        if (_broadcast is null && _player.Run.IsOpen && Bookmark.RunName != _player.Run.Session.Name)
        {
            _player.Opener.CloseDisplayedRun(); // The address opens a new run, so nothing refers to this one.
        }

        await _keyScript.DisposeAsync();
    }

    /// <inheritdoc/>
    protected override void OnInitialized()
    {
        _cursor = new LectureCursor(Lecture);
        _player = new LessonWorkspace(
            Services, new(StateHasChanged, InvokeAsync, DispatchExceptionAsync, _ => BuildUrl()), isPresented: true);
        _player.Lesson.Changing = RevealSolvedTask;
    }

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        await base.OnAfterRenderAsync(firstRender);
        if (firstRender)
        {
            await _player.Workspace.StartAsync(() => Keys, shell: null);
            await _keyScript.EnsureStartedAsync(Browser, () => [_keyScript.CreateCallbackTarget(this)]);
        }
        else if (IsOpen && _player.Opener.IsRunClosed && _broadcast is not { HasControl: false })
        {
            Move(() => _shownPicture = null);
        }
    }

    private protected override Task OnMembershipsLoadedAsync()
    {
        if (_player.UnavailableReason is null && !_player.Workspace.Url.HasLeftPage)
        {
            CloseBookmarkedRun();
            FollowTaughtClass();
            var isStart = StartStep == 0 && StartPhase == SlidePhase.Introduced;
            Move(() => _cursor.GoTo(StartStep, StartPhase), isAnimated: isStart);
        }

        return Task.CompletedTask;
    }

    private protected override void OnTick()
    {
        if (!IsOpen || _player.Workspace.Url.HasLeftPage)
        {
            return;
        }

        var hadControl = _broadcast?.HasControl;
        FollowTaughtClass();
        _broadcast?.Update(CurrentSlide);
        if (_broadcast?.HasControl != hadControl)
        {
            RequestRender();
        }
    }

    /// <summary>A class can start, end or pass to another browser during the lecture.</summary>
    private void FollowTaughtClass()
    {
        var taught = Memberships.FindTaughtClass(Classrooms);
        if (taught != _broadcast?.Classroom)
        {
            _broadcast?.Dispose();
            _broadcast = taught is null ? null : new LectureBroadcast(taught, _player);
            _cursor.HasClass = taught is not null;
            SetClassroom(taught);
        }
    }

    /// <summary>Changes the cursor, and brings the picture, the address and the class to the new position.</summary>
    private void Move(Action change, bool isAnimated = false)
    {
        if (_player.Workspace.Url.HasLeftPage)
        {
            return;
        }

        change();
        ShowPicture(isAnimated);
        _figurePosition = _cursor.FigurePosition ?? _figurePosition;
        if (IsOpen)
        {
            _player.Workspace.Url.Sync();
            var refusal = _broadcast?.Move(CurrentSlide) ?? default;
            if (ClassroomErrorText.Format(refusal, Classrooms.Limits) is { } message)
            {
                _player.Workspace.Tasks.ShowWarning(message);
            }

            SetClassroom(Classroom);
        }

        StateHasChanged();
    }

    /// <summary>Leaves the run alone within a step, so that asking a question keeps the lecturer's own changes.</summary>
    private void ShowPicture(bool isAnimated)
    {
        var (step, picture) = (_cursor.Current, (_cursor.Index, ShowsOutcome: _cursor.Phase >= SlidePhase.Demonstrated));
        if (picture != _shownPicture || _player.Opener.IsRunClosed)
        {
            _figurePosition = picture.Index == _shownPicture?.Index ? _figurePosition : null;
            _shownPicture = picture;
            var plays = step.ShowsRun && (picture.ShowsOutcome || step.Step is LessonStep.Demonstration);
            _player.Navigator.Show(step.Lesson, step.GetProgress(_cursor.Phase), isAnimated && plays);
        }
        else if (_cursor.Phase == SlidePhase.Revealed && step.Step is LessonStep.Prediction)
        {
            _player.Playback.Skip(); // The answer describes the end of the demonstration.
        }
    }

    /// <summary>Shows a task's explanation when the lecturer has solved the task in the picture.</summary>
    private void RevealSolvedTask(LessonProgress before, LessonProgress after)
    {
        if (_cursor.Phase == SlidePhase.Introduced && after.MarkOf(_cursor.Current.Step).IsPassed)
        {
            _cursor.GoTo(_cursor.Index, SlidePhase.Revealed);
            _shownPicture = (_cursor.Index, ShowsOutcome: true);
        }
    }

    private void MoveFigure(int position)
    {
        _figurePosition = position;
        _broadcast?.Move(CurrentSlide);
    }

    private void OpenInLab()
    {
        var run = _player.Run;
        var moment = new LabUrl(run.Session.Name, null, run.State.Cursor, _player.Views.VisibleViews, run.Selection);
        Bookmark.RunName = run.Session.Name;
        Classroom?.Apply(state => state.HideSlide().State.SetExhibit(null));
        Visit((moment with { ClassroomCode = Classroom?.Code.Text }).Format());
    }

    private void Visit(string address)
    {
        Bookmark.Url = BuildUrl();
        Navigation.NavigateTo(address);
    }

    private void CloseBookmarkedRun()
    {
        if (Bookmark.RunName is { } name && Runs.Find(name) is not null)
        {
            _player.Workspace.Tasks.Try(() => Runs.Close(name));
        }

        (Bookmark.Url, Bookmark.RunName) = (null, null);
    }

    private string BuildUrl() => LectureUrl.AddPhase(BuildSlideUrl(), _cursor.Phase);

    private string BuildSlideUrl() =>
        new LectureUrl(Lecture.Outline, Lecture.Numbers.GetAddress(_cursor.Index))
        {
            IsFromFile = Lecture.IsFromFile,
        }.Format();
}
