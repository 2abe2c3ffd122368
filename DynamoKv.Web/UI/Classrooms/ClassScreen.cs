// Computes the teacher's presentation once and shares it among all followers of a class.
using System.Runtime.CompilerServices;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Player.Demos;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Classrooms;

/// <summary>An immutable snapshot of the teacher's presentation, shared by all followers.</summary>
public sealed record PresentationFrame(
    IClusterSession Session, TeacherCursor Cursor, ViewerState State, StageOptions Stage)
{
    /// <summary>Returns true if playback alone has led from an earlier frame to this one.</summary>
    internal bool Continues(PresentationFrame? earlier) => earlier is { Cursor.IsPlaying: true }
        && earlier.Session == Session && earlier.Stage == Stage && earlier.Cursor.EventNumber <= Cursor.EventNumber
        && earlier.Cursor with { EventNumber = Cursor.EventNumber, Now = Cursor.Now } == Cursor;
}

/// <summary>Computes the view of the teacher's run once and shares it with all followers. Thread-safe.</summary>
public sealed class ClassScreen(IRunRegistry registry, TimeProvider time)
{
    /// <summary>
    /// The most playback frames per second that all students of a class get together. It leaves CPU time for votes and
    /// slides: 60 students get every frame, and 300 students get two frames per second.
    /// </summary>
    internal const int MaxStudentFramesPerSecond = 600;

    private readonly Lock _gate = new();
    private LogCursor? _cursor;
    private PresentationFrame? _frame;
    private (PresentationFrame? Frame, Slide? Slide, long Timestamp) _forStudents;
    private (PredictionRun? Prediction, SlideStage? Lecture) _stageSource;

    /// <summary>Returns the current frame, or null if nothing is presented or the run no longer exists.</summary>
    public PresentationFrame? GetCurrentFrame(Classroom classroom)
    {
        lock (_gate)
        {
            // Read the cursor under the lock, so that a delayed caller cannot rewind the shared view.
            var state = classroom.State;
            if (state.Cursor is not { } cursor || registry.Find(cursor.RunName) is not { } session)
            {
                return _frame = null;
            }

            var source = (state.PredictionRun, Lecture: state.Slide?.Stage);
            var isSameStage = _frame?.Session == session && _stageSource == source;
            if (!isSameStage || _frame!.Cursor != cursor)
            {
                _stageSource = source;
                var stage = isSameStage ? _frame!.Stage
                    : source.Lecture is { } lecture ? lecture.ToOptions()
                    : CreateStage(state.PredictionRun, session);
                _frame = new PresentationFrame(session, cursor, BuildViewerState(session, cursor), stage);
            }

            return _frame;
        }
    }

    /// <summary>Returns the frame and the slide to show. All students get the same frames of a playing run.</summary>
    internal (PresentationFrame? Frame, Slide? Slide) GetPresentation(Classroom classroom, bool isForStudents)
    {
        lock (_gate)
        {
            var (frame, slide) = (GetCurrentFrame(classroom), classroom.State.Slide);
            if (!isForStudents)
            {
                return (frame, slide);
            }

            var interval = TimeSpan.FromSeconds((double)classroom.State.Members.Count / MaxStudentFramesPerSecond);
            var isSamePage = Slide.IsSamePage(slide, _forStudents.Slide);
            if (!isSamePage || !ReferenceEquals(frame, _forStudents.Frame))
            {
                var canWait = isSamePage && frame?.Continues(_forStudents.Frame) == true
                    && time.GetElapsedTime(_forStudents.Timestamp) < interval;
                return canWait ? (_forStudents.Frame, _forStudents.Slide) : Publish(frame, slide, time.GetTimestamp());
            }

            return Publish(frame, slide, _forStudents.Timestamp);
        }
    }

    internal static bool IsDemo(IRunInfo run) => DemoCatalog.All.Any(demo => demo.ScenarioId == run.Title);

    // In another run, such as a fork, the same operation IDs can belong to other requests.
    internal static StageOptions CreateStage(PredictionRun? prediction, IRunInfo run) => prediction is null || IsDemo(run)
        ? StageOptions.Default
        : new StageOptions
        {
            ClientNames = prediction.RunName == run.Name ? prediction.ClientNames : [],
            ShowsTokens = prediction.ShowsTokens,
            ShowsBackground = prediction.ShowsBackground,
        };

    private (PresentationFrame?, Slide?) Publish(PresentationFrame? frame, Slide? slide, long timestamp)
    {
        _forStudents = (frame, slide, timestamp);
        return (frame, slide);
    }

    private ViewerState BuildViewerState(IClusterSession session, TeacherCursor at)
    {
        if (_cursor is null || _frame?.Session != session)
        {
            _cursor = new LogCursor(session);
        }

        var playback = session.Current.Playback;
        _cursor.MoveTo(Math.Min(at.EventNumber, playback.LastEvent));
        return new ViewerState(_cursor.Snapshot, at.Now, playback.LastEvent, at.IsPlaying, playback.IsAdvancing, at.Speed, _cursor.Captions, playback.StopReason)
        {
            OldestEvent = session.FirstEvent - 1,
            IsScenarioComplete = playback.HasReachedEnd,
            IsFollowing = at.IsFollowing,
        };
    }
}

/// <summary>Caches one <see cref="ClassScreen"/> per classroom for the classroom's lifetime. Thread-safe.</summary>
public sealed class ClassScreenCache(IRunRegistry registry, TimeProvider time)
{
    private readonly ConditionalWeakTable<Classroom, ClassScreen> _screens = [];

    public ClassScreen GetOrCreate(Classroom classroom) =>
        _screens.GetValue(classroom, _ => new ClassScreen(registry, time));
}
