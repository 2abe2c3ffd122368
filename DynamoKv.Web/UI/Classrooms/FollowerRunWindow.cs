using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Classrooms;

/// <summary>One follower's view of the teacher's run. Each instance belongs to a single Blazor circuit.</summary>
/// <param name="isStudent">True to follow the students' frames, which are less frequent in a large class.</param>
public sealed class FollowerRunWindow(Classroom classroom, ClassScreen screen, ResultCache cache, bool isStudent)
    : IRunPlaybackView
{
    private (IClusterSession Run, long After, int Count)? _passed;
    private ViewerState? _lastState;

    /// <summary>The current frame, or null if nothing is presented.</summary>
    public PresentationFrame? Frame { get; private set; }

    /// <summary>The current slide, or null if the teacher is not giving a lecture.</summary>
    public Slide? Slide { get; private set; }

    /// <summary>The latest frame's state. It outlasts the run for an animation that is still being sent.</summary>
    public ViewerState State => _lastState ?? throw new InvalidOperationException("No run has been presented.");

    /// <inheritdoc/>
    public IReadOnlyList<LogEntry> PassedEvents => _passed is var (run, after, count)
        ? new SharedResults(cache, run).Get((after, count), () => run.ReadLog(after + 1, count), read => read.Count)
        : [];

    /// <inheritdoc/>
    public int JumpCount { get; private set; }

    /// <inheritdoc/>
    public OperationId? OwnOperation => Frame?.Cursor.LastOwnOperation;

    /// <summary>Fetches the latest frame and slide.</summary>
    /// <param name="skipsPlayback">True to stay at the current frame if playback has merely continued.</param>
    internal FollowerChange Advance(bool skipsPlayback)
    {
        var (before, slideBefore) = (Frame, Slide);
        var (frame, slide) = screen.GetPresentation(classroom, isStudent);
        var isSameFrame = ReferenceEquals(before, frame);
        var change = !Slide.IsSamePage(slide, slideBefore) || !(isSameFrame || frame?.Continues(before) == true)
            ? FollowerChange.TeacherMoved
            : skipsPlayback || (isSameFrame && slide == slideBefore) ? FollowerChange.None
            : FollowerChange.Playback;
        if (change != FollowerChange.None)
        {
            (Frame, Slide, _lastState) = (frame, slide, frame?.State ?? _lastState);
            if (!isSameFrame)
            {
                RecordPassedEvents(before, frame);
            }
        }

        return change;
    }

    private void RecordPassedEvents(PresentationFrame? before, PresentationFrame? after)
    {
        _passed = before is { Cursor.IsPlaying: true } && after is { Cursor.IsPlaying: true }
            && before.Session == after.Session
            && after.State.Cursor - before.State.Cursor is >= 0 and <= LogCursor.CaptionReplayEvents and var count
            ? (after.Session, before.State.Cursor, (int)count)
            : null;
        JumpCount += _passed is null ? 1 : 0;
    }
}
