using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Links;
using DynamoKv.Web.UI.Shared.Interop;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;

namespace DynamoKv.Web.UI.Course.Teach;

/// <summary>Lets a teacher start and end a class, select its topic and track the students' progress.</summary>
public sealed partial class TeachPage
{
    private IReadOnlyList<ClassSubject> _topics = [];
    private string _selectedTopicId = string.Empty;
    private string? _errorMessage;
    private string? _teacherKey;
    private bool _showsMaterials; // The teacher of an open class also needs the handouts, the editor and homework.
    private ClassSubject? _subject;

    /// <summary>The topic to preselect, or null for the class's current topic or the full lecture.</summary>
    [SupplyParameterFromQuery(Name = "about")]
    public string? About { get; set; }

    [Inject]
    private ClassSubjectCatalog Subjects { get; set; } = null!;

    /// <summary>Null if a lecture is selected, which the list identifies by its address.</summary>
    private ClassSubject? SelectedTopic => _topics.FirstOrDefault(topic => topic.Id == _selectedTopicId);

    /// <inheritdoc/>
    protected override void OnInitialized() => RunAndCaptureError(() =>
    {
        // Listing the topics parses every lesson and scenario, and the static site has no classes.
        if (Reach.HasServer)
        {
            _topics = Subjects.GetAll();
            _selectedTopicId = FindTopicId(About) ?? BundledLecture.Full.Url;
        }
    });

    /// <summary>
    /// Follows the topic. Removes a revealed prediction's question from the presentation, even if another page last
    /// controlled the class.
    /// </summary>
    private protected override void OnClassChanged(ClassState? before)
    {
        if (before?.SubjectId != ClassSnapshot?.SubjectId)
        {
            _subject = ClassSnapshot is { } state ? Subjects.Find(state.SubjectId) : null;
        }

        if (ClassSnapshot is { CurrentPrediction.State: PredictionState.Revealed, Cursor: { } cursor }
            && SelectionSerializer.Parse(
                cursor.Selection, cursor.SelectedKey) is { IsKeyHiddenForPrediction: true } shown)
        {
            ApplyChange(now => now.SetCursor(cursor with { Selection = SelectionSerializer.Format(shown with { PredictionKey = null }) }));
        }
    }

    private protected override void OnTick()
    {
        base.OnTick();
        if (Classroom?.IsTeacherKey(_teacherKey) == false)
        {
            SetClassroom(null); // Another browser has taken over the class.
        }

        Classroom?.RecordTeacherAccess();
    }

    private protected override async Task OnMembershipsLoadedAsync()
    {
        if (Memberships.TeacherMembership is not { } membership)
        {
            return;
        }

        if (ClassroomCode.Parse(membership.Code) is { } code && Classrooms.Find(code) is { } classroom && Memberships.IsTeacherOf(classroom))
        {
            _teacherKey = membership.Secret;
            SetClassroom(classroom);
            _selectedTopicId = FindTopicId(About) ?? FindCurrentTopicId(classroom) ?? _selectedTopicId;
            if (classroom.State.Cursor is { } cursor)
            {
                StateHasChanged(); // The results are available while the run is replayed.
                await Task.Run(() => RunAndCaptureError(() => classroom.Runs.ReopenPresentedRun(cursor.RunName)));
            }
        }
        else
        {
            await Memberships.ClearTeacherAsync();
        }
    }

    private string? FindTopicId(string? id) => _topics.FirstOrDefault(subject => subject.Id == id)?.Id;

    private string? FindCurrentTopicId(Classroom classroom) =>
        BundledLecture.All
            .FirstOrDefault(lecture => lecture.Url == classroom.State.ResumableSlide?.Location?.Url.Split('&')[0])?.Url
        ?? FindTopicId(classroom.State.SubjectId);

    /// <summary>Opens, closes or reveals a vote, and updates the slide that the class still sees.</summary>
    private ClassroomError ChangeVote(Func<ClassState, ClassTransition> change) => ApplyChange(now =>
    {
        var changed = change(now);
        return changed.Error == ClassroomError.None
            ? changed with { State = changed.State.AlignSlideWithVote() }
            : changed;
    });

    private async Task StartClassAsync()
    {
        // A browser keeps one teacher key, so a second tab or a double-click must not orphan the first class.
        await SafeJsInterop.TryInvokeAsync(Memberships.LoadAsync);
        if (RunsDeniedReason is { } reason)
        {
            _errorMessage = reason;
        }
        else if (Classrooms.All.Any(Memberships.IsTeacherOf))
        {
            await OnMembershipsLoadedAsync();
        }
        else if (Memberships.NeedsPassword)
        {
            _errorMessage = ClassAccessText.NeedsPassword;
        }
        else if (Classrooms.Start() is { } classroom)
        {
            (_errorMessage, _teacherKey, _showsMaterials) = (null, classroom.TeacherKey, false);
            await Memberships.SaveTeacherAsync(classroom);
            SetClassroom(classroom);
        }
        else
        {
            _errorMessage = ClassroomErrorText.Format(ClassroomError.TooManyClasses, Classrooms.Limits);
        }
    }

    private async Task TakeOverAsync(Classroom classroom)
    {
        _errorMessage = RunsDeniedReason ?? (Memberships.NeedsPassword ? ClassAccessText.NeedsPassword : null);
        if (_errorMessage is null)
        {
            classroom.ReplaceTeacherKey();
            await Memberships.SaveTeacherAsync(classroom);
            await OnMembershipsLoadedAsync();
        }
    }

    private async Task PresentTopicAsync()
    {
        if (Classroom is not { } classroom || SelectedTopic is not { } topic)
        {
            return;
        }

        try
        {
            Visitor.Current.RequireScopes(AccessScope.Admin);
            _errorMessage = null;
            topic = Subjects.Find(topic.Id) ?? topic; // A lesson may have been saved since this page listed it.
            var session = await Task.Run(() => classroom.Runs.StartTeacherRun(() => topic.OpenRun(Registry)));
            var opening = await Task.Run(() => topic.FirstStep?.ShowIn(session));
            var views = ViewCatalog.FromNames(topic.FirstStep?.Views ?? []);
            ApplyChange(now => now.StartSubject(topic.Id, TopicChooser.GetTitle(topic), topic.Steps));
            var selection = opening is null ? Selection.None : ShowFirstStep(topic.FirstStep!, opening);
            var url = new LabUrl(session.Name, null, opening?.OutcomeEvent, views, selection);
            classroom.TakeControl(this);
            classroom.UpdateCursor(this, new TeacherCursor(session.Name, session.LastEvent) { Now = session.Now, Views = ViewCatalog.Format(views) });
            Navigation.NavigateTo((url with { ClassroomCode = classroom.Code.Text }).Format());
        }
        catch (Exception exception) when (IsExpectedFailure(exception))
        {
            _errorMessage = exception.Message;
        }
    }

    /// <summary>Gives the class the stage or figure of a lesson's first step, and returns its selection.</summary>
    private Selection ShowFirstStep(PredictionLocation first, PredictionRun run)
    {
        var watched = first.Lesson.Steps[first.StepIndex] as LessonStep.Demonstration;
        ApplyChange(now => now.SetPredictionRun(run));
        ApplyChange(now => now.SetExhibit(watched?.Figure is null ? null : new ClassExhibit.OfFigure(watched)));
        var scriptKey = watched?.Play.OfType<LessonAct.Ask>().FirstOrDefault()?.Key;
        return new Selection { Key = scriptKey }.WithStepFocus(first.Focus, isAnswered: false);
    }

    private void RunAndCaptureError(Action action)
    {
        try
        {
            action();
        }
        catch (Exception exception) when (IsExpectedFailure(exception))
        {
            _errorMessage = exception.Message;
        }
    }

    private static bool IsExpectedFailure(Exception exception) =>
        exception is ArgumentException or InvalidOperationException or RunLimitException or SimulationRequiredException or IOException or UnauthorizedAccessException
            or KeyNotFoundException or RunReadOnlyException or StoreFailedException;
}
