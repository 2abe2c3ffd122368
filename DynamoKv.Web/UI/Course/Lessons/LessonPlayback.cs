using DynamoKv.Web.UI.Player.Runs;

namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>
/// Animates the part of a step that has already been simulated. Playback never changes the run, so the picture stops
/// at the same moment regardless of the speed of the browser or the server.
/// </summary>
/// <param name="lesson">The lesson, or null on a page that plays only the user's own actions.</param>
internal sealed class LessonPlayback(DisplayedRun run, LessonState? lesson, PageUrl url)
{
    /// <summary>Shorter animations are slowed down, because a request takes only milliseconds.</summary>
    private static readonly TimeSpan MinDuration = TimeSpan.FromSeconds(1.5);

    /// <summary>Longer animations of the student's own actions are sped up. Scripts keep their author's speed.</summary>
    private static readonly TimeSpan MaxActionDuration = TimeSpan.FromSeconds(5);

    /// <summary>A shorter simulated time shows no movement, so it is not animated.</summary>
    private static readonly TimeSpan MinAnimatedTime = TimeSpan.FromMilliseconds(5);

    private Action? _onFinished;

    /// <summary>The simulated time from the start of the step to its latest moment.</summary>
    public TimeSpan Length => run.Viewer.End.Time - Origin.Time;

    /// <summary>The simulated time from the start of the step to the displayed moment.</summary>
    public TimeSpan Elapsed => run.State.Now - Origin.Time;

    public bool IsAtEnd => !run.State.IsPlaying && run.Viewer.Position == run.Viewer.End;

    /// <summary>True until the most recently simulated part has been played or skipped to its end once.</summary>
    public bool IsShowingNewEvents => _onFinished is not null;

    private PlaybackPosition Origin => run.Viewer.Origin ?? default;

    /// <summary>Plays the step from its start.</summary>
    public void Replay(Action? onFinished = null)
    {
        run.Viewer.Seek(Origin);
        Continue(onFinished);
    }

    /// <summary>Plays from the displayed moment to the latest one.</summary>
    public void Continue(Action? onFinished = null)
    {
        _onFinished += onFinished;
        var remaining = run.Viewer.End.Time - run.State.Now;
        if (remaining < MinAnimatedTime)
        {
            Skip();
            return;
        }

        var speed = lesson is { IsInteractive: false } ? lesson.Speed
            : Math.Max(lesson?.Speed ?? 1, remaining / MaxActionDuration);
        run.Viewer.SetReplaySpeed(Math.Min(speed, remaining / MinDuration));
        run.Viewer.Play();
        url.Sync();
    }

    public void Toggle()
    {
        if (run.State.IsPlaying)
        {
            run.Viewer.Pause();
            url.Sync();
        }
        else if (IsAtEnd)
        {
            Replay();
        }
        else
        {
            Continue();
        }
    }

    public void Skip()
    {
        run.Viewer.JumpToHead();
        url.Sync();
    }

    /// <param name="fraction">The position within the step, from 0 to 1.</param>
    public void Seek(double fraction)
    {
        var time = Origin.Time + (Length * fraction);
        run.Viewer.Seek(
            fraction <= 0 ? Origin : fraction >= 1 ? run.Viewer.End : new PlaybackPosition(run.Session.EventAt(time), time));
        url.Sync();
    }

    /// <summary>Calls the pending callbacks if playback has reached the end. Call after the cursor has moved.</summary>
    public void Update()
    {
        if (_onFinished is { } onFinished && IsAtEnd)
        {
            _onFinished = null;
            onFinished();
        }
    }

    /// <summary>Discards the pending callbacks, because the student has left the step.</summary>
    public void Reset() => _onFinished = null;
}
