namespace DynamoKv.Engine.Simulation.Runtime.Nodes;

/// <summary>A node's clock: simulated time plus injected skew. Monotonic until the node restarts.</summary>
internal sealed class NodeClock
{
    private readonly List<Skew> _skews = [];
    private Instant _lastReading;
    private (Instant SimulatedTime, Instant Shown)? _firstReading; // The first reading since the node started.

    public Instant LastReading => _lastReading;

    public void Reset() => (_lastReading, _firstReading) = (Instant.Zero, null);

    /// <summary>Applies a clock skew and returns an action that removes the skew.</summary>
    public Action AddSkew(ClockAction action, Instant since)
    {
        var skew = new Skew(action.Offset, action.DriftPpm, since);
        _skews.Add(skew);
        return () => _skews.Remove(skew);
    }

    /// <summary>Returns the clock's reading at the given simulated time.</summary>
    public Instant Read(Instant simulatedTime)
    {
        var localTime = simulatedTime;
        foreach (var skew in _skews)
        {
            localTime += skew.GetOffsetAt(simulatedTime);
        }

        _lastReading = localTime > _lastReading ? localTime : _lastReading;
        _firstReading ??= (simulatedTime, _lastReading);
        return _lastReading;
    }

    /// <summary>
    /// Converts a past simulated time to this node's clock, preserving the elapsed time. Times after the node started
    /// are clamped to the clock's first reading.
    /// </summary>
    public Instant ToLocalTime(Instant pastTime, Instant simulatedTime)
    {
        var localTime = Read(simulatedTime) + (pastTime - simulatedTime);
        return _firstReading is { } first && pastTime >= first.SimulatedTime && localTime < first.Shown ? first.Shown : localTime;
    }

    private sealed record Skew(TimeSpan Offset, double DriftPpm, Instant StartedAt)
    {
        public TimeSpan GetOffsetAt(Instant simulatedTime) => Offset + TimeSpan.FromTicks((long)((simulatedTime - StartedAt).Ticks * DriftPpm / 1_000_000));
    }
}
