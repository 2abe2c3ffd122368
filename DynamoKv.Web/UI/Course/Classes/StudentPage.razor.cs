using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Shared.Interop;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;
using MudBlazor;

namespace DynamoKv.Web.UI.Course.Classes;

/// <summary>
/// The student's view of a class. A student joins with a nickname, follows the teacher's presentation, answers
/// prediction questions, and explores independently when the teacher allows it.
/// </summary>
public sealed partial class StudentPage
{
    private readonly string _newSecret = ClassroomRegistry.GenerateId();
    private FollowerViews? _followerViews;
    private ClassMember? _member;
    private string _nickname = string.Empty;
    private string _studentId = string.Empty;
    private string? _errorMessage;
    private bool _isBusy;

    [Parameter]
    public string Code { get; set; } = string.Empty;

    [Inject]
    private ISnackbar Snackbar { get; set; } = null!;

    [Inject]
    private ClassSubjectCatalog Subjects { get; set; } = null!;

    private protected override bool IsForStudents => true;

    private bool HasEnded => ClassSnapshot is { HasEnded: true } || (ClassroomCode.Parse(Code) is { } code && Classrooms.HasEnded(code));

    private IRunInfo? OwnRun => _member is { } member && Classroom?.Runs.GetStudentRuns(member.Id) is [.., var last] ? last : null;

    private string? LessonId => ClassSnapshot is { SubjectId.Length: > 0 } now ? Subjects.Find(now.SubjectId)?.LessonId : null;

    private Slide? Slide => FollowerView?.Slide;

    private string StatusText => ClassSnapshot switch
    {
        _ when _isBusy => ClassroomText.StatusCreatingRun,
        { Exhibit: not null, IsExplorationAllowed: false } => ClassroomText.StatusFollowing,
        null or { Cursor: null } => ClassroomText.StatusWaiting,
        { IsExplorationAllowed: true } => ClassroomText.StatusReleased,
        _ when Slide is not null => ClassroomText.StatusFollowing,
        { Cursor.IsPlaying: true } => ClassroomText.StatusFollowing,
        _ => ClassroomText.StatusPaused,
    };

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        if (ClassroomCode.Parse(Code) is not { } code)
        {
            SetClassroom(null);
        }
        else if (Classroom?.Code != code)
        {
            SetClassroom(Classrooms.Find(code));
            _member = ClassSnapshot is { } now ? Memberships.FindMember(now) : null;
        }
    }

    private protected override async Task OnMembershipsLoadedAsync()
    {
        // A student who has joined another class in the meantime returns under the same nickname.
        if (ClassSnapshot is { } earlier && Memberships.StudentMembership is { } other
            && other.Code != earlier.Code.Text && earlier.FindMember(ClassSecret.Hash(other.Secret)) is not null)
        {
            await Memberships.SaveMemberAsync(earlier.Code, other.Secret);
        }

        _member = ClassSnapshot is { } now ? Memberships.FindMember(now) : null;
    }

    private protected override bool ShowsChange(ClassState before, ClassState after) => _member is { Id: var id }
        && before.CurrentPrediction?.GetAnswer(id) != after.CurrentPrediction?.GetAnswer(id);

    private protected override ValueTask UpdateAnimationsAsync(FollowerRunWindow window) =>
        !ShowsRun || _followerViews is null ? ValueTask.CompletedTask
            : _followerViews.UpdateAnimationsAsync(window);

    /// <summary>Returns true if the current vote is open, was asked after the slide, or is on the slide.</summary>
    private bool IsVotingOn(Slide slide) => ClassSnapshot?.CurrentPrediction is { } current
        && (current.State == PredictionState.Open || ClassSnapshot.Lecture is { HasOtherQuestion: true }
            || (slide.Phase != SlidePhase.Introduced && slide.FindVote(ClassSnapshot)?.Number == current.Number));

    private async Task JoinAsync()
    {
        if (Classroom is not { } classroom)
        {
            return;
        }

        // A browser keeps one secret for all classes and tabs, so joining again cannot start a new record.
        await SafeJsInterop.TryInvokeAsync(Memberships.LoadAsync);
        var secret = Memberships.StudentMembership?.Secret ?? _newSecret;
        var id = ClassSecret.Hash(secret);
        var refusal = ApplyChange(now => now.Join(id, _nickname, _studentId, Time.GetUtcNow()));
        var tooLong = refusal == ClassroomError.NicknameTooLong ? TextTemplate.ValidateLength(_nickname, ClassLimits.MaxNicknameLength) : null;
        _errorMessage = tooLong ?? ClassroomErrorText.Format(refusal, classroom.State.Limits);
        if (_errorMessage is null)
        {
            await Memberships.SaveMemberAsync(classroom.Code, secret);
            _member = classroom.State.FindMember(id);
        }
    }

    private async Task ExploreAsync()
    {
        if (Classroom is not { } classroom || _member is not { } member)
        {
            return;
        }

        try
        {
            (_isBusy, _errorMessage) = (true, null);
            Visitor.Current.RequireScopes(AccessScope.Read);
            var (run, refusal) = await Task.Run(() => classroom.Runs.ForkForStudentAsync(classroom.State, member.Id));
            _errorMessage = ClassroomErrorText.Format(refusal, Classrooms.Limits);
            if (run is not null)
            {
                Navigation.NavigateTo(GetRunUrl(Registry.Adopt(run)));
            }
        }
        catch (Exception error) when (error is RunLimitException or ArgumentException or InvalidOperationException)
        {
            _errorMessage = error.Message;
        }
        finally
        {
            _isBusy = false;
        }
    }

    private string GetRunUrl(IRunInfo run)
    {
        var cursor = ClassSnapshot?.Cursor;
        var moment = new LabUrl(run.Name, null, null, ViewCatalog.Parse(cursor?.Views), SelectionSerializer.Parse(cursor?.Selection, cursor?.SelectedKey) with { PredictionKey = null });
        return (moment with { ClassroomCode = ClassSnapshot?.Code.Text }).Format();
    }

    private void ShowReadOnlyNotice() => Snackbar.Add(ClassroomText.ReadOnlyWhileFollowing, Severity.Info);
}
