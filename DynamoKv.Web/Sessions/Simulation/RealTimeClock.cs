namespace DynamoKv.Web.Sessions.Simulation;

/// <summary>
/// Lets time pass in a run between API requests. An idle run does no work, so the next request simulates the idle time.
/// That work is bounded, and the time that exceeds a bound is dropped and reported. Carrying it over instead would make
/// later values expire early. Not thread-safe.
/// </summary>
/// <param name="savedAt">When the run was last saved, if it was restored after a server restart.</param>
internal sealed class RealTimeClock(
    SimulationState state, SimulationOptions options, TimeProvider time, DateTimeOffset? savedAt)
{
    /// <summary>The maximum number of events that one catch-up adds to the log.</summary>
    public const long MaxEventsPerCatchUp = 250_000;

    private const int StepsPerSlice = 1_000;

    /// <summary>A shorter delay, such as between a catch-up and its request, is not reported as skipped.</summary>
    private static readonly TimeSpan NegligibleDelay = TimeSpan.FromSeconds(1);

    // The last quarter of the log is reserved for requests. Otherwise, waiting alone could end the main run, and its
    // replacement would not have the client's keys.
    private readonly long _maxLogEntries = options.MaxLogEntries * 3 / 4;

    private DateTimeOffset? _savedAt = savedAt;
    private bool _isStarted;
    private long? _idleSince;
    private (Instant Time, long LogEntries)? _goal;
    private TimeSpan _skipped;

    public bool IsEnabled { get; set; } = state.IsMain;

    public RealTimeClockStatus? Status => IsEnabled
        ? new RealTimeClockStatus(state.Run.Log.Count < _maxLogEntries ? options.MaxCatchUp : TimeSpan.Zero, _skipped)
        : null;

    /// <summary>Starts measuring idle time, unless it is already measured. Downtime counts as idle time.</summary>
    public void Start(bool isIdle)
    {
        if (!IsEnabled || _isStarted)
        {
            return;
        }

        _isStarted = true;
        SetIdle(isIdle);
        if (isIdle && time.GetUtcNow() - _savedAt is { Ticks: > 0 } downtime)
        {
            SetGoal(downtime);
        }
    }

    /// <param name="isIdle">True if the run could advance but has no viewer or request.</param>
    public void SetIdle(bool isIdle)
    {
        if (isIdle)
        {
            _idleSince ??= _isStarted ? time.GetTimestamp() : null;
            return;
        }

        // A page resumes the run where it was suspended, without catching up.
        if (_idleSince is { } since && time.GetElapsedTime(since) is var missed && missed >= NegligibleDelay)
        {
            _skipped += missed;
        }

        (_idleSince, _savedAt) = (null, null);
    }

    /// <summary>Begins a catch-up, or joins the one in progress. Returns false if there is nothing to do.</summary>
    public bool TryBeginCatchUp()
    {
        if (_goal is null && _idleSince is { } since)
        {
            _idleSince = time.GetTimestamp();
            SetGoal(time.GetElapsedTime(since, _idleSince.Value));
        }

        return _goal is not null;
    }

    /// <summary>Simulates a short part of the catch-up. Returns true if more remains.</summary>
    public bool AdvanceSlice()
    {
        if (_goal is not { } goal)
        {
            return false;
        }

        var run = state.Run;
        for (var step = 0; state.CanAdvance && run.Log.Count < goal.LogEntries; step++)
        {
            if (step == StepsPerSlice)
            {
                return true;
            }

            if (run.RunUntil(goal.Time, maxSteps: 1) == 0)
            {
                break;
            }
        }

        _skipped += run.Now < goal.Time ? goal.Time - run.Now : TimeSpan.Zero;
        _goal = null;
        return false;
    }

    private void SetGoal(TimeSpan idleTime)
    {
        var simulated = idleTime < options.MaxCatchUp ? idleTime : options.MaxCatchUp;
        _skipped += idleTime - simulated;
        var (target, end) = (state.Run.Now + simulated, state.Runner.End);
        _goal = (target < end ? target : end, Math.Min(state.Run.Log.Count + MaxEventsPerCatchUp, _maxLogEntries));
    }
}
