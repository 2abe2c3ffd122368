using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Testing.Runtime;

namespace DynamoKv.Engine.Testing.Hosted;

/// <summary>Advances the simulated time of a <see cref="TestCluster"/>.</summary>
internal sealed class TestClusterClock(SimulationRun run, HeldFaults faults)
{
    /// <summary>The time that is simulated before and after each skipped period, so that the nodes can recover.</summary>
    private static readonly TimeSpan SkipMargin = TimeSpan.FromMinutes(1);

    private readonly List<(Instant At, Action Run)> _callbacks = [];

    public bool HasCallbacks => _callbacks.Count > 0;

    private Instant? NextCallbackAt => HasCallbacks ? _callbacks[0].At : null;

    /// <summary>Runs a callback between two events, where it can apply an action to the run.</summary>
    public void Schedule(TimeSpan delay, Action callback)
    {
        var at = run.Now + delay;
        _callbacks.Insert(_callbacks.FindLastIndex(other => other.At <= at) + 1, (at, callback));
    }

    /// <summary>Simulates until the duration has passed, the condition is true, or the run stops.</summary>
    public void Simulate(TimeSpan duration, Func<bool>? isDone = null)
    {
        var end = run.Now + duration;
        while (run.StopReason is null && isDone?.Invoke() != true)
        {
            var limit = Earliest(end, NextCallbackAt);
            if (run.NextAt <= limit)
            {
                run.Step();
                faults.Enforce();
                continue;
            }

            run.RunUntil(limit);
            if (!(NextCallbackAt <= end))
            {
                return;
            }

            var callback = _callbacks[0].Run;
            _callbacks.RemoveAt(0);
            callback();
        }
    }

    /// <summary>Lets time pass, and skips the long periods in which no fault starts or ends.</summary>
    public void Advance(TimeSpan duration)
    {
        var end = run.Now + duration;
        while (run.Now < end && run.StopReason is null)
        {
            Simulate(Earliest(end, run.Now + SkipMargin) - run.Now);
            if (end - run.Now <= SkipMargin || run.StopReason is not null)
            {
                continue;
            }

            var resumeAt = Earliest(Earliest(end + -SkipMargin, NextCallbackAt), run.World.FindNextExternalEvent());
            if (resumeAt > run.Now)
            {
                run.Apply(new SuspendAction(resumeAt - run.Now));
                Simulate(resumeAt - run.Now);
            }
        }
    }

    private static Instant Earliest(Instant first, Instant? second) => second is { } other && other < first ? other : first;
}
