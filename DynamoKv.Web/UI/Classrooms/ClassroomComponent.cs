using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Player.Captions;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Shared.Interop;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;

namespace DynamoKv.Web.UI.Classrooms;

/// <summary>
/// The base class for components that display a classroom. Components poll the classroom ten times per second, so a
/// slow page cannot delay other pages. A page shows slides and announcements at once. It throttles playback, and skips
/// frames until its browser has received the previous one.
/// </summary>
public abstract class ClassroomComponent : ComponentBase, IAsyncDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private readonly ComponentLifetime _lifetime = new();
    private Task _pollTask = Task.CompletedTask;
    private Task _animationTask = Task.CompletedTask;
    private bool _isDirty;
    private bool _isUrgent;
    private bool _isAwaitingBrowser;
    private RenderThrottle? _renderThrottle;
    private CaptionSelector? _captionSelector;

    [Inject]
    private protected ClassroomRegistry Classrooms { get; set; } = null!;

    [Inject]
    private protected ClassScreenCache ScreenCache { get; set; } = null!;

    [Inject]
    private protected ClassMemberships Memberships { get; set; } = null!;

    [Inject]
    private protected AuthorizedRunRegistry Registry { get; set; } = null!;

    [Inject]
    private protected IVisitorAccessor Visitor { get; set; } = null!;

    [Inject]
    private protected NavigationManager Navigation { get; set; } = null!;

    [Inject]
    private protected TimeProvider Time { get; set; } = null!;

    [Inject]
    private BrowserPresence Presence { get; set; } = null!;

    [Inject]
    private ResultCache Results { get; set; } = null!;

    private protected Classroom? Classroom { get; private set; }

    /// <summary>The class state from the last poll, or null if no class is displayed.</summary>
    private protected ClassState? ClassSnapshot { get; private set; }

    /// <summary>This user's view of the teacher's presentation, or null if no class is displayed.</summary>
    private protected FollowerRunWindow? FollowerView { get; private set; }

    /// <summary>True if the picture must be hidden, because it could contradict the revealed answer.</summary>
    private protected bool AwaitsOutcome => ClassSnapshot?.CurrentPrediction is { AwaitsOutcome: true };

    private protected bool ShowsRun => !AwaitsOutcome && ClassSnapshot?.Exhibit is null;

    /// <summary>The reason that the user cannot start a class or present, or null if both are allowed.</summary>
    /// <remarks>With --class, the teacher password decides, and the browser gains its scopes afterward.</remarks>
    private protected string? RunsDeniedReason =>
        Visitor.Current is { IsStudent: false } user ? user.GetDenialReason(AccessScope.Admin) : null;

    /// <summary>The teacher's Lab at the position that the class sees, or null if no run is presented.</summary>
    private protected string? PresenterUrl => GetLabUrl(ClassSnapshot?.Cursor);

    private protected bool IsLive => Registry.Main.Mode == SessionMode.Live;

    /// <summary>True if every student has this component, so that it gets the students' frames.</summary>
    private protected virtual bool IsForStudents => false;

    /// <summary>False if the component shows nothing of the presented run or slide.</summary>
    private protected virtual bool FollowsPresentation => true;

    /// <inheritdoc/>
    public virtual async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        await _lifetime.CancelAsync();
        await _pollTask;
        _lifetime.Dispose();
    }

    /// <summary>
    /// Returns the current caption, or null if there are no events yet. Each caption stays long enough to be read.
    /// </summary>
    private protected Caption? GetCaption(PresentationFrame frame) => (_captionSelector ??= new CaptionSelector(Time, isFollowing: true))
        .GetCaption(frame.State, SelectionSerializer.Parse(frame.Cursor.Selection, frame.Cursor.SelectedKey).Key, frame.Cursor.LastOwnOperation);

    /// <summary>Returns the address of a position in the class's Lab, or null if its run is not open.</summary>
    private protected string? GetLabUrl(TeacherCursor? cursor)
    {
        if (cursor is null || Registry.Find(cursor.RunName) is null)
        {
            return null;
        }

        var selection = SelectionSerializer.Parse(cursor.Selection, cursor.SelectedKey);
        var url = new LabUrl(cursor.RunName, null, cursor.EventNumber, ViewCatalog.Parse(cursor.Views), selection);
        return (url with { ClassroomCode = ClassSnapshot?.Code.Text }).Format();
    }

    private protected void SetClassroom(Classroom? classroom)
    {
        if (classroom != Classroom)
        {
            Classroom = classroom;
            FollowerView = classroom is null || !FollowsPresentation
                ? null
                : new FollowerRunWindow(classroom, ScreenCache.GetOrCreate(classroom), Results, IsForStudents);
            (ClassSnapshot, _isDirty) = (null, true);
        }

        RefreshState();
    }

    private protected ClassroomError ApplyChange(Func<ClassState, ClassTransition> change)
    {
        var error = Classroom?.Apply(change) ?? ClassroomError.ClassEnded;
        RefreshState();
        return error;
    }

    /// <summary>Records a student's answer to the open prediction. Returns the reason if it is refused.</summary>
    private protected string? Vote(ClassMember student, int question, int option)
    {
        var error = ApplyChange(classroom => classroom.RecordAnswerTo(question, student.Id, option, Time.GetUtcNow()));
        StateHasChanged();
        return ClassroomErrorText.Format(error, Classrooms.Limits);
    }

    /// <summary>Requests a render for a change that is not part of the class state.</summary>
    private protected void RequestRender() => _isDirty = true;

    /// <summary>Called after the class state changes and before the next render.</summary>
    private protected virtual void OnClassChanged(ClassState? before)
    {
    }

    /// <summary>
    /// Returns true if the component shows a change other than an announcement, such as an answer. A student's
    /// components must ignore the other students, or else each vote would render the pages of the whole class.
    /// </summary>
    private protected virtual bool ShowsChange(ClassState before, ClassState after) => true;

    /// <summary>Called ten times per second, whether or not the class has changed.</summary>
    private protected virtual void OnTick()
    {
    }

    /// <summary>Sends the latest state to animations that run in the browser.</summary>
    private protected virtual ValueTask UpdateAnimationsAsync(FollowerRunWindow window) => ValueTask.CompletedTask;

    /// <summary>Called after the class credentials have been loaded from the browser.</summary>
    private protected virtual Task OnMembershipsLoadedAsync() => Task.CompletedTask;

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        _isAwaitingBrowser = false; // Blazor calls this method when the browser has acknowledged a render.
        if (firstRender)
        {
            _pollTask = RunPollLoopAsync();
            await SafeJsInterop.TryInvokeAsync(Memberships.LoadAsync);
            await OnMembershipsLoadedAsync();
            StateHasChanged();
        }
    }

    private void RefreshState()
    {
        var before = ClassSnapshot;
        ClassSnapshot = Classroom?.State;
        Classroom?.RecordAccess();
        var isAnnounced = ClassAnnouncements.Differ(before, ClassSnapshot);
        var isBrowserBusy = _isAwaitingBrowser || !_animationTask.IsCompleted;
        var change = FollowerView?.Advance(skipsPlayback: isBrowserBusy && !isAnnounced) ?? FollowerChange.None;
        _isUrgent |= isAnnounced || change == FollowerChange.TeacherMoved;
        _isDirty |= _isUrgent || change == FollowerChange.Playback;
        if (!ReferenceEquals(before, ClassSnapshot))
        {
            _isDirty |= isAnnounced || ShowsChange(before!, ClassSnapshot!);
            OnClassChanged(before);
        }
    }

    private async Task RunPollLoopAsync()
    {
        using var timer = new PeriodicTimer(PollInterval, Time);
        try
        {
            while (await timer.WaitForNextTickAsync(_lifetime.Token))
            {
                if (Presence.IsConnected)
                {
                    await TickAsync();
                }
            }
        }
        catch (OperationCanceledException)
        {
        }
    }

    private async Task TickAsync()
    {
        OnTick();
        RefreshState();
        _isDirty |= _captionSelector?.TryConsumePendingUpdate() == true;
        var isPlaying = ClassSnapshot?.Cursor?.IsPlaying == true;
        var pace = _renderThrottle ??= new RenderThrottle(Time);
        if (_isDirty && (_isUrgent || !isPlaying || pace.IsDue))
        {
            (_isDirty, _isUrgent, _isAwaitingBrowser) = (false, false, true);
            pace.Render(StateHasChanged);
        }

        // The poll does not wait for the browser to receive an animation, because a slide or a vote may come first.
        if (_animationTask.IsCompleted && FollowerView is { Frame: not null } window)
        {
            await _animationTask; // Reports the previous update's failure.
            _animationTask = UpdateAnimationsAsync(window).AsTask();
        }
    }
}
