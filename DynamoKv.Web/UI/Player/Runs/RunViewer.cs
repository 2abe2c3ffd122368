using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Player.Runs;

/// <summary>
/// One user's playback position in a run. The page polls it at most ten times per second, so a slow page never slows
/// the run. Playing at the head keeps a simulation running; replaying the past does not, so that the replay can reach
/// the head. A live cluster is observed for as long as the viewer is open. Not thread-safe; one circuit owns each
/// instance.
/// </summary>
/// <remarks>After <see cref="HoldFrom"/>, the viewer never advances the run, and playback stops at the head.</remarks>
public sealed class RunViewer : IRunPlaybackView, IDisposable
{
    /// <summary>The most wall-clock time that one frame of a held run covers, so that a stall skips little.</summary>
    private static readonly TimeSpan MaxHeldFrameTime = TimeSpan.FromMilliseconds(500);

    private readonly LogCursor _cursor;
    private readonly TimeProvider _time;
    private readonly bool _isRecorded; // A recorded run has no controls, so each viewer has its own speed.
    private IDisposable? _keepAwakeLease;
    private Instant _replayTime;
    private Instant _followTime;
    private long _lastAdvanceTimestamp;
    private bool _isPlaying;
    private bool _isReplaying;
    private double _replaySpeed;

    /// <param name="startAt">The event at which to start paused, or null for the head. A test cluster starts paused.</param>
    public RunViewer(IClusterSession session, TimeProvider time, long? startAt = null)
    {
        Session = session;
        _time = time;
        _isRecorded = RecordedSession.Unwrap(session) is not null;
        _replaySpeed = _isRecorded ? session.Current.Playback.Speed : 1;
        _cursor = new LogCursor(session);
        _lastAdvanceTimestamp = time.GetTimestamp();
        _cursor.MoveTo(Math.Min(startAt ?? long.MaxValue, Head));
        if (startAt is null && !session.IsTestCluster)
        {
            FollowHead();
        }

        State = BuildState();
    }

    public IClusterSession Session { get; }

    /// <inheritdoc/>
    public ViewerState State { get; private set; }

    /// <inheritdoc/>
    public IReadOnlyList<LogEntry> PassedEvents => _cursor.PassedEvents;

    /// <inheritdoc/>
    public int JumpCount { get; private set; }

    /// <inheritdoc/>
    public OperationId? OwnOperation { get; set; }

    /// <summary>The earliest position that a held viewer can show, or null if the viewer is not held.</summary>
    internal PlaybackPosition? Origin { get; private set; }

    internal PlaybackPosition Position => new(State.Cursor, State.Now);

    internal PlaybackPosition End => new(Head, Session.Current.Playback.Now);

    private bool IsHeld => Origin is not null;

    private bool IsLive => Session.Mode == SessionMode.Live;

    private double Speed => IsHeld || _isRecorded ? _replaySpeed
        : IsLive ? (_isPlaying && !_isReplaying ? 1 : _replaySpeed)
        : Session.Current.Playback.Speed;

    private long OldestEvent => Origin?.Event ?? Session.FirstEvent - 1;

    private long Head => Session.Current.Playback.LastEvent;

    /// <summary>Advances playback by the elapsed wall-clock time. Returns true if the state changed.</summary>
    public bool Advance()
    {
        var elapsed = _time.GetElapsedTime(_lastAdvanceTimestamp);
        _lastAdvanceTimestamp = _time.GetTimestamp();
        if (_isReplaying && IsHeld)
        {
            AdvanceHeldReplay(elapsed);
        }
        else if (_isReplaying)
        {
            AdvanceReplay(elapsed);
        }
        else if (_isPlaying)
        {
            AdvanceTowardHead(elapsed);
        }
        else
        {
            _cursor.MoveTo(State.Cursor);
        }

        return RefreshState();
    }

    /// <summary>Starts playback at the cursor, replaying any past events at the run's speed.</summary>
    public void Play()
    {
        if (!IsHeld || Position != End)
        {
            StartPlayback(isReplaying: IsHeld || _cursor.Snapshot.EventNumber < Head);
        }
    }

    /// <summary>Pauses this viewer only. The run and other viewers continue.</summary>
    public void Pause()
    {
        _isPlaying = false;
        _isReplaying = false;
        SetKeepAwake(false);
        State = BuildState();
    }

    public void TogglePlayback()
    {
        if (State.IsFollowing)
        {
            Seek(long.MaxValue); // The cursor lags behind the run, and an action at a past event would fork it.
        }
        else if (_isPlaying)
        {
            Pause();
        }
        else
        {
            Play();
        }
    }

    public void StepBack() => Seek(State.Cursor - 1);

    /// <summary>Advances one event and pauses. At the end of the log, steps the simulation.</summary>
    public void StepForward()
    {
        Pause();
        if (State.Cursor >= Head && !IsHeld)
        {
            Session.Controls?.StepForward();
        }

        Seek(State.Cursor + 1);
    }

    /// <summary>Pauses at the given event, clamped to the available log.</summary>
    public void Seek(long eventNumber)
    {
        Pause();
        _cursor.MoveTo(Math.Clamp(eventNumber, Math.Min(OldestEvent, Head), Head));
        _replayTime = _cursor.Snapshot.EventNumber >= Head ? End.Time
            : Origin is { } origin && origin.Time > _cursor.Snapshot.Now ? origin.Time
            : _cursor.Snapshot.Now;
        JumpCount++;
        State = BuildState();
    }

    public void JumpToHead()
    {
        if (IsHeld)
        {
            Seek(Head);
            return;
        }

        _cursor.MoveTo(Head);
        JumpCount++;
        FollowHead();
    }

    /// <summary>Sets the replay speed for a held or recorded run, or for a live cluster's history.</summary>
    public void SetReplaySpeed(double speed)
    {
        _replaySpeed = speed;
        State = BuildState();
    }

    /// <summary>Releases the keep-alive lease on the run. <see cref="Play"/> acquires the lease again.</summary>
    public void Dispose()
    {
        _keepAwakeLease?.Dispose();
        _keepAwakeLease = null;
    }

    /// <summary>Pauses at the head, and limits playback to the range from the origin to the head.</summary>
    internal void HoldFrom(PlaybackPosition origin)
    {
        Origin = origin;
        Seek(Head);
    }

    /// <summary>Pauses a held viewer at a position, which may be between two events.</summary>
    internal void Seek(PlaybackPosition position)
    {
        Seek(position.Event);
        _replayTime = position.Time;
        State = BuildState();
    }

    /// <summary>Follows the latest event even if the cursor lags slightly. The next frame catches up.</summary>
    private void FollowHead() => StartPlayback(isReplaying: false);

    private void StartPlayback(bool isReplaying)
    {
        _isPlaying = true;
        _isReplaying = isReplaying;
        _replayTime = IsHeld ? _replayTime : _cursor.Snapshot.Now;
        _followTime = Session.Current.Playback.Now;
        _lastAdvanceTimestamp = _time.GetTimestamp();
        SetKeepAwake(!_isReplaying);
        State = BuildState();
    }

    private void AdvanceTowardHead(TimeSpan elapsed)
    {
        var playback = Session.Current.Playback;
        _followTime = IsLive ? playback.Now : PlaybackCatchUp.GetNextTime(_followTime, playback.Now, elapsed, playback.Speed);
        _cursor.MoveTo(_followTime >= playback.Now ? Head : Math.Max(_cursor.Snapshot.EventNumber, Session.EventAt(_followTime)));
    }

    private void AdvanceReplay(TimeSpan elapsed)
    {
        _replayTime += elapsed * Speed;
        _cursor.MoveTo(Math.Max(_cursor.Snapshot.EventNumber, Session.EventAt(_replayTime)));
        if (_cursor.Snapshot.EventNumber >= Head)
        {
            Play();
        }
    }

    private void AdvanceHeldReplay(TimeSpan elapsed)
    {
        var (end, next) = (End, _replayTime + ((elapsed < MaxHeldFrameTime ? elapsed : MaxHeldFrameTime) * Speed));
        _isPlaying = _isReplaying = next < end.Time;
        _replayTime = _isPlaying ? next : end.Time;
        _cursor.MoveTo(_isPlaying ? Math.Max(_cursor.Snapshot.EventNumber, Session.EventAt(next)) : end.Event);
    }

    private void SetKeepAwake(bool keepAwake)
    {
        if (keepAwake || IsLive)
        {
            _keepAwakeLease ??= Session.KeepAwake();
        }
        else
        {
            Dispose();
        }
    }

    private bool RefreshState()
    {
        var before = State;
        State = BuildState();
        return State != before;
    }

    private ViewerState BuildState()
    {
        var playback = Session.Current.Playback;
        var snapshot = _cursor.Snapshot;
        var now = _isReplaying || IsHeld ? _replayTime : snapshot.Now;
        if (_isPlaying && !_isReplaying && (_followTime < playback.Now || snapshot.EventNumber >= playback.LastEvent) && _followTime > now)
        {
            now = _followTime;
        }

        var isMoving = IsHeld ? _isPlaying : playback.IsAdvancing;
        return new ViewerState(
            snapshot, now, playback.LastEvent, _isPlaying, isMoving, Speed, _cursor.Captions, playback.StopReason)
        {
            OldestEvent = OldestEvent,
            IsScenarioComplete = playback.HasReachedEnd,
            IsFollowing = _isPlaying && !_isReplaying,
        };
    }
}
