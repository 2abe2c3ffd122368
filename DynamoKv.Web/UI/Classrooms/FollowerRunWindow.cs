using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Classrooms;

/// <summary>One follower's view of the teacher's run. Each instance belongs to a single Blazor circuit.</summary>
public sealed class FollowerRunWindow(Classroom classroom, ClassScreen screen) : IRunPlaybackView
{
    /// <summary>The current frame, or null if nothing is presented.</summary>
    public PresentationFrame? Frame { get; private set; }

    /// <summary>The current slide, or null if the teacher is not giving a lecture.</summary>
    public Slide? Slide { get; private set; }

    /// <inheritdoc/>
    public ViewerState State => Frame?.State ?? throw new InvalidOperationException("No run is being presented.");

    /// <inheritdoc/>
    public IReadOnlyList<LogEntry> PassedEvents { get; private set; } = [];

    /// <inheritdoc/>
    public int JumpCount { get; private set; }

    /// <inheritdoc/>
    public OperationId? OwnOperation => Frame?.Cursor.LastOwnOperation;

    /// <summary>Fetches the latest frame and slide. Returns true if either has changed.</summary>
    public bool Advance()
    {
        var (before, slideBefore) = (Frame, Slide);
        (Frame, Slide) = (screen.GetCurrentFrame(classroom), screen.GetSlide(classroom));
        if (ReferenceEquals(before, Frame))
        {
            return Slide != slideBefore;
        }

        var isContinued = before is not null && Frame is { Cursor.IsPlaying: true } && before.Session == Frame.Session && before.Cursor.IsPlaying
            && Frame.State.Cursor - before.State.Cursor is >= 0 and <= LogCursor.CaptionReplayEvents;
        PassedEvents = isContinued ? Frame!.Session.ReadLog(before!.State.Cursor + 1, (int)(Frame.State.Cursor - before.State.Cursor)) : [];
        JumpCount += isContinued ? 0 : 1;
        return true;
    }
}
