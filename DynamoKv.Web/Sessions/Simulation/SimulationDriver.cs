using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Sessions.Simulation;

/// <summary>
/// Advances a simulated run on a timer, publishes changes to viewers, and stops the run at its end or at a limit. The
/// timer runs only while a viewer is playing the run or a request is pending. Thread-safe.
/// </summary>
internal sealed class SimulationDriver
{
    private const int MaxStartupSteps = 1_000;
    private static readonly TimeSpan StartupStep = TimeSpan.FromMilliseconds(1);

    /// <summary>The delay between a request and the next tick, so that concurrent requests start together.</summary>
    private static readonly TimeSpan RequestBatchDelay = TimeSpan.FromMilliseconds(10);

    private readonly SimulationState _state;
    private readonly SimulationRequestDispatcher _requests;
    private readonly RunEvaluator _evaluator;
    private readonly SimulationOptions _options;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly Action _onStopped;
    private readonly RunPacer _pacer;
    private readonly RealTimeClock _clock;
    private readonly ITimer _timer;
    private int _awakeLeaseCount;
    private int _openLeaseCount;
    private bool _isTimerRunning;
    private bool _isTimerUrgent;
    private long _lastUsedTimestamp;

    /// <param name="onStopped">Called without the lock, possibly repeatedly, after the run has stopped.</param>
    public SimulationDriver(
        SimulationState state, SimulationRequestDispatcher requests, RunEvaluator evaluator, RealTimeClock clock,
        SimulationOptions options, TimeProvider time, ILogger logger, Action onStopped)
    {
        (_state, _requests, _evaluator, _clock) = (state, requests, evaluator, clock);
        (_options, _time, _logger, _onStopped) = (options, time, logger, onStopped);
        _pacer = new RunPacer(state.Run, options, time) { EndTime = state.Runner.End };
        StopIfAtEnd();
        Ticks = new TickBroadcaster(state.Log, CreatePlayback(), options.TickInterval, time);
        _timer = time.CreateTimer(_ => Tick(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        requests.Changed += AfterChange;
        MarkUsed();
    }

    public TickBroadcaster Ticks { get; }

    /// <summary>The time since the run was last viewed or called.</summary>
    public TimeSpan IdleTime => _state.ReadUnderLock(() =>
    {
        if (_awakeLeaseCount > 0 || _openLeaseCount > 0 || _requests.HasPendingCalls || Ticks.WatcherCount > 0)
        {
            MarkUsed();
        }

        return _time.GetElapsedTime(_lastUsedTimestamp);
    });

    private bool IsAdvancing => _state.CanAdvance && (_awakeLeaseCount > 0 || _requests.HasPendingCalls);

    private bool IsIdle => _state.CanAdvance && !IsAdvancing;

    private bool HasUrgentRequest => IsAdvancing && _requests.HasUrgentCalls;

    private bool HasStartingNode => _state.Log.Head.Nodes.Values.Any(node => node.Condition == NodeCondition.Unknown);

    /// <summary>Resets <see cref="IdleTime"/>. The caller must hold the run's lock.</summary>
    public void MarkUsed() => _lastUsedTimestamp = _time.GetTimestamp();

    public IDisposable KeepAwake() => AcquireLease(change => _awakeLeaseCount += change);

    public IDisposable KeepOpen() => AcquireLease(change => _openLeaseCount += change);

    public void SetSpeed(double speed) => UpdateIfOpen(() => _pacer.Speed = speed);

    public void EnableRealTimeClock() => UpdateIfOpen(() =>
    {
        _clock.IsEnabled = true;
        _clock.Start(IsIdle);
    });

    public void StartRealTimeClock()
    {
        lock (_state.Gate)
        {
            _clock.Start(IsIdle);
        }
    }

    /// <summary>
    /// Simulates the idle time that the real-time clock has measured. The lock is released between slices, and
    /// concurrent callers share the work, so none of them returns early.
    /// </summary>
    public void CatchUp()
    {
        for (var hasMore = _state.ReadUnderLock(_clock.TryBeginCatchUp); hasMore;)
        {
            hasMore = false; // Stays false if the run has been closed or has failed.
            UpdateIfOpen(() => Simulate(() => hasMore = _clock.AdvanceSlice()));
        }
    }

    /// <summary>Lets the owner replace a stopped run. The caller must not hold the run's lock.</summary>
    public void NotifyIfStopped()
    {
        if (_state.StopReason is not null && !_state.IsClosed)
        {
            _onStopped();
        }
    }

    /// <summary>Makes a change under the lock and publishes it. Throws if the run is stopped or closed.</summary>
    public void Update(Action change)
    {
        lock (_state.Gate)
        {
            _state.ThrowIfStopped();
            change();
            AfterChange();
        }

        NotifyIfStopped();
    }

    /// <summary>Makes a change under the lock and publishes it. Does nothing if the run is closed.</summary>
    public void UpdateIfOpen(Action change)
    {
        lock (_state.Gate)
        {
            if (_state.IsClosed)
            {
                return;
            }

            change();
            AfterChange();
        }

        NotifyIfStopped();
    }

    /// <summary>Advances a new run by the few milliseconds that its nodes need to open their disks.</summary>
    public void CompleteStartup()
    {
        lock (_state.Gate)
        {
            if (!_state.CanAdvance || !HasStartingNode)
            {
                return;
            }

            for (var step = 0; step < MaxStartupSteps && HasStartingNode; step++)
            {
                _state.Run.RunUntil(_state.Run.Now + StartupStep, _options.MaxStepsPerTick);
                _state.Log.CatchUp();
            }

            AfterChange();
        }
    }

    /// <summary>Fails pending calls, ends subscriptions and disposes the run. False if already closed.</summary>
    public bool TryClose()
    {
        lock (_state.Gate)
        {
            if (_state.IsClosed)
            {
                return false;
            }

            _state.IsClosed = true;
            _timer.Dispose();
            _requests.FailAll(new RunStoppedException(_state.ClosedMessage));
            Ticks.Close();
            _state.Run.Dispose();
            return true;
        }
    }

    private RunLease AcquireLease(Action<int> adjustCount)
    {
        UpdateIfOpen(() => adjustCount(+1));
        return new RunLease(() => UpdateIfOpen(() => adjustCount(-1)));
    }

    private void Tick()
    {
        lock (_state.Gate)
        {
            _isTimerUrgent = false;
            if (!IsAdvancing)
            {
                return;
            }

            Simulate(() =>
            {
                _pacer.FastForward(() =>
                {
                    _requests.DeliverResponses();
                    return HasUrgentRequest;
                });
                if (IsAdvancing)
                {
                    _pacer.Advance();
                }
            });

            Ticks.Publish(CreatePlayback());
            UpdateTimer();
        }

        NotifyIfStopped();
    }

    private void Simulate(Action advance)
    {
        try
        {
            advance();
            ProcessOutput();
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            // A bug must visibly stop this run without affecting the server or other runs.
            SessionLogMessages.RunFailed(_logger, _state.Name, error);
            Stop("An internal error stopped this run. See the server log for details, and start a new run.");
        }
    }

    private void AfterChange()
    {
        MarkUsed();
        ProcessOutput();
        Ticks.Publish(CreatePlayback());
        UpdateTimer();
    }

    private void ProcessOutput()
    {
        _state.Log.CatchUp();
        _requests.DeliverResponses();
        if (_state.StopReason is null && _state.Run.StopReason is { } reason)
        {
            Stop(_state.Log.Last < _options.MaxLogEntries ? reason : string.Create(
                CultureInfo.InvariantCulture,
                $"This run has reached its limit of {_options.MaxLogEntries:N0} events. "
                + $"You can review it, fork it at an earlier event, or start a new run."));
        }

        StopIfAtEnd();
    }

    private void StopIfAtEnd()
    {
        if (_state.StopReason is null && _state.HasReachedEnd)
        {
            Stop(string.Create(
                CultureInfo.InvariantCulture,
                $"The scenario ended after {_state.Runner.End.SinceStart.TotalSeconds:0.###} s. "
                + $"You can review the run, or fork it at an earlier event to try something else."));
        }
    }

    private void Stop(string reason)
    {
        _state.StopReason = reason;
        _evaluator.EvaluateIfShort();
        _requests.FailAll(new RunStoppedException(reason) { IsRetryable = _state.IsMain });
    }

    private void UpdateTimer()
    {
        _clock.SetIdle(IsIdle);
        var (isAdvancing, isUrgent) = (IsAdvancing, HasUrgentRequest);
        if (isAdvancing == _isTimerRunning && isUrgent == _isTimerUrgent)
        {
            return;
        }

        if (isAdvancing && !_isTimerRunning)
        {
            _pacer.ResetClock();
        }

        (_isTimerRunning, _isTimerUrgent) = (isAdvancing, isUrgent);
        var period = isAdvancing ? _options.TickInterval : Timeout.InfiniteTimeSpan;
        _timer.Change(isUrgent && RequestBatchDelay < period ? RequestBatchDelay : period, period);
    }

    private Playback CreatePlayback() =>
        new(_state.IsPaused, IsAdvancing, _pacer.Speed, _state.Run.Now, _state.Log.Last, _state.StopReason)
        {
            IsBehind = _pacer.IsBehind,
            HasReachedEnd = _state.HasReachedEnd,
            RealTimeClock = _clock.Status,
        };
}
