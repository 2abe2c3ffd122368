using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.Sessions.Simulation;

/// <summary>
/// Advances a run's simulated time in step with real time. Simulated time that does not fit in a tick is dropped, so an
/// overloaded run slows down instead of building a backlog. Not thread-safe.
/// </summary>
internal sealed class RunPacer(SimulationRun run, SimulationOptions options, TimeProvider time)
{
    private const long StepsPerClockCheck = 256;

    /// <summary>The maximum number of missed ticks that the run catches up on after a stall.</summary>
    private const int MaxMissedIntervals = 3;

    /// <summary>The simulated time between checks for pending client requests.</summary>
    private static readonly TimeSpan FastForwardStep = TimeSpan.FromMilliseconds(5);

    private long _lastAdvanceTimestamp = time.GetTimestamp();

    /// <summary>Simulated seconds per real second.</summary>
    public double Speed { get; set; } = options.Speed;

    /// <summary>The simulated time at which the run stops, or null if the run is unbounded.</summary>
    public Instant? EndTime { get; init; }

    public bool IsBehind { get; private set; }

    public void ResetClock() => _lastAdvanceTimestamp = time.GetTimestamp();

    /// <summary>Advances the run according to the real time elapsed since the last advance.</summary>
    public void Advance()
    {
        var start = time.GetTimestamp();
        var elapsed = time.GetElapsedTime(_lastAdvanceTimestamp, start);
        _lastAdvanceTimestamp = start;
        var maxElapsed = options.TickInterval * MaxMissedIntervals;
        var target = run.Now + ((elapsed < maxElapsed ? elapsed : maxElapsed) * Speed);
        target = EndTime is { } end && end < target ? end : target;
        RunTo(target, start);
        IsBehind = run.Now < target;
    }

    /// <summary>Runs the simulation as fast as possible, but only until all pending requests have completed.</summary>
    /// <param name="hasPendingRequests">Delivers completed responses and returns true if any requests are still pending.</param>
    public void FastForward(Func<bool> hasPendingRequests)
    {
        var start = time.GetTimestamp();
        for (var remainingSteps = options.MaxStepsPerTick; remainingSteps > 0 && hasPendingRequests() && !IsAtEnd && run.StopReason is null;)
        {
            if (time.GetElapsedTime(start) > options.TickInterval / 2)
            {
                return;
            }

            var target = run.Now + FastForwardStep;
            remainingSteps -= 1 + run.RunUntil(EndTime is { } end && end < target ? end : target, Math.Min(StepsPerClockCheck, remainingSteps));
        }
    }

    private bool IsAtEnd => EndTime is { } end && run.Now >= end;

    private void RunTo(Instant target, long start)
    {
        var remainingSteps = options.MaxStepsPerTick;
        while (remainingSteps > 0)
        {
            var slice = Math.Min(StepsPerClockCheck, remainingSteps);
            var taken = run.RunUntil(target, slice);
            remainingSteps -= taken;
            if (taken < slice || run.Log.Count >= options.MaxLogEntries || time.GetElapsedTime(start) > options.TickInterval / 2)
            {
                return;
            }
        }
    }
}
