using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Links;
using DynamoKv.Web.UI.Shared.Interop;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Course.Classes;

/// <summary>Lets a teacher start and end a class, select its topic and track the students' progress.</summary>
public sealed partial class TeachPage
{
    private IReadOnlyList<ClassSubject> _topics = [];
    private string _selectedTopicId = string.Empty;
    private string? _errorMessage;
    private string? _teacherKey;

    /// <summary>The topic to preselect, or null for the class's current topic or the first topic.</summary>
    [SupplyParameterFromQuery(Name = "about")]
    public string? About { get; set; }

    [Inject]
    private ClassSubjectCatalog Subjects { get; set; } = null!;

    /// <summary>Null if a lecture is selected, which the list identifies by its address.</summary>
    private ClassSubject? SelectedTopic => _topics.FirstOrDefault(topic => topic.Id == _selectedTopicId);

    private string? SlidesUrl =>
        SelectedTopic?.LessonId is { } lesson ? new LectureUrl(lesson).Format() : FindLecture(_selectedTopicId)?.Url;

    /// <inheritdoc/>
    protected override void OnInitialized() => RunAndCaptureError(() =>
    {
        // Listing the topics parses every lesson and scenario, and the static site has no classes.
        if (Reach.HasServer)
        {
            _topics = Subjects.GetAll();
            _selectedTopicId = FindTopicId(About) ?? _topics[0].Id;
        }
    });

    /// <summary>
    /// Removes a revealed prediction's question from the presentation, even if another page last controlled the class.
    /// </summary>
    private protected override void OnClassChanged(ClassState? before)
    {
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
            _selectedTopicId = FindTopicId(About) ?? FindTopicId(classroom.State.SubjectId) ?? _selectedTopicId; // Prefers the class's current topic.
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

    private static BundledLecture? FindLecture(string? url) => BundledLecture.All.FirstOrDefault(one => one.Url == url);

    private string? FormatTopic(string? id) =>
        FindLecture(id) is { } lecture ? TextTemplate.Format(LectureText.Bundled, lecture.Minutes)
        : _topics.FirstOrDefault(subject => subject.Id == id) is { } topic ? GetTopicTitle(topic)
        : id;

    private static string GetGroupName(SubjectGroup group) => group switch
    {
        SubjectGroup.Demo => ClassroomText.GroupDemo,
        SubjectGroup.Lesson => ClassroomText.GroupLesson,
        SubjectGroup.Scenario => ClassroomText.GroupScenario,
        _ => throw new ArgumentOutOfRangeException(nameof(group), group, "Unknown topic group."),
    };

    private static string GetTopicTitle(ClassSubject subject) =>
        subject.Title.Length > 0 ? subject.Title : ClassroomText.DemoTitle;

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
        else if (Classrooms.Start() is { } classroom)
        {
            (_errorMessage, _teacherKey) = (null, classroom.TeacherKey);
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
        _errorMessage = RunsDeniedReason;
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
            ApplyChange(now => now.StartSubject(topic.Id, GetTopicTitle(topic), topic.Steps));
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
        var watched = first.Lesson.Steps[first.StepIndex] as LessonStep.Hook;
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
