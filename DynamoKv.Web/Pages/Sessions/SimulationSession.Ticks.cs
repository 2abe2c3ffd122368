// The part of a session that lets virtual time pass.

namespace DynamoKv.Web.Sessions;

public sealed partial class SimulationSession
{
    /// <summary>
    /// How long after a request the run moves for it: requests that come together enter at one virtual time.
    /// </summary>
    private static readonly TimeSpan Soon = TimeSpan.FromMilliseconds(10);

    private bool _isDueSoon;

    private bool IsMoving => !_isPaused && !_isDisposed && _stoppedBecause is null && (_holds > 0 || _pending.Count > 0 || _commands.Count > 0);

    /// <summary>
    /// Under the lock, after anything was done to the run: what it wrote is folded, told, and the timer follows.
    /// </summary>
    private void AfterChange()
    {
        _lastUsed = _time.GetTimestamp();
        Settle();
        Publish();
        FollowTimer();
    }

    /// <summary>
    /// Somebody waits for an answer who does not watch how it comes about: he is served at once, at any speed.
    /// </summary>
    private bool IsHurried => IsMoving && (_commands.Count > 0 || _pending.IsHurried);

    private void Tick()
    {
        lock (_gate)
        {
            _isDueSoon = false;
            if (!IsMoving)
            {
                return;
            }

            try
            {
                _pacer.Hurry(IsAwaited);
                if (IsMoving)
                {
                    _pacer.Advance();
                }

                Settle();
            }
            catch (Exception broken) when (broken is not OutOfMemoryException)
            {
                // A defect must stop this run only, visibly, not the server with all other runs.
                SessionLogMessages.RunBroke(_log, Name, broken);
                Stop("An internal error stopped this run. See the server log for details, and start a new run.");
            }

            Publish();
            FollowTimer();
        }

        GiveWay();
    }

    private void Settle()
    {
        FoldLog();
        HandOut();
        StopAtLimit();
        StopAtEnd();
    }

    private bool IsAwaited()
    {
        HandOut();
        return IsHurried;
    }

    /// <summary>Gives clients their answers: what they are told is noted first.</summary>
    private void HandOut()
    {
        var (responses, answers) = (_run.TakeResponses(), _run.TakeCommandAnswers());
        if (responses.Count + answers.Count > 0)
        {
            Note();
        }

        _pending.Complete(responses, _run.Now);
        _pending.Expire(_run.Now);
        _commands.Complete(answers);
        _commands.Expire(_run.Now);
    }

    private void StopAtLimit()
    {
        if (_stoppedBecause is null && _run.StoppedBecause is { } limit)
        {
            Stop(_run.Log.Count < _options.MaxLogEntries ? limit : string.Create(
                CultureInfo.InvariantCulture,
                $"This run has reached its limit of {_options.MaxLogEntries:N0} events. You can review it, fork it at an earlier event, or start a new run."));
        }
    }

    private void Stop(string because)
    {
        _stoppedBecause = because;
        JudgeAtOnce();
        FailAll(new RunStoppedException(because) { IsFollowed = IsShared });
    }

    /// <summary>Without the lock: a run that all share and that can't go on is followed by another one.</summary>
    private void GiveWay()
    {
        if (_stoppedBecause is not null && !_isDisposed)
        {
            _runs.Follow(this);
        }
    }

    private void FailAll(Exception reason)
    {
        _pending.Fail(reason);
        _commands.Fail(reason);
    }

    private void FollowTimer()
    {
        var isDueSoon = IsHurried;
        if (IsMoving == _isTicking && isDueSoon == _isDueSoon)
        {
            return;
        }

        if (IsMoving && !_isTicking)
        {
            _pacer.Restart();
        }

        (_isTicking, _isDueSoon) = (IsMoving, isDueSoon);
        var period = _isTicking ? _options.TickInterval : Timeout.InfiniteTimeSpan;
        _timer.Change(isDueSoon && Soon < period ? Soon : period, period);
    }

    private void Publish()
    {
        var last = _broadcast.Current.Playback.LastEvent;
        var first = Math.Max(last + 1, _run.Log.Count - TickBroadcast.MaxNewEntries + 1);
        _broadcast.Publish(MakeTick(ReadLog(first, (int)(_run.Log.Count - first + 1))));
    }

    private SessionTick MakeTick(IReadOnlyList<LogEntry> entries) => new(
        ++_sequence,
        new Playback(_isPaused, IsMoving, _pacer.Speed, _run.Now, _run.Log.Count, _stoppedBecause) { IsBehind = _pacer.IsBehind, IsOver = IsOver },
        _projection.Head,
        entries);
}

/// <summary>What sessions write to the server's log.</summary>
internal static partial class SessionLogMessages
{
    [LoggerMessage(Level = LogLevel.Error, Message = "Run {Run} failed with an internal error")]
    public static partial void RunBroke(ILogger log, string run, Exception broken);
}
