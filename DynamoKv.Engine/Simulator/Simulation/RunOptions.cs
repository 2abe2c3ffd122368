namespace DynamoKv.Engine.Simulation;

/// <summary>Configures a run's resource limits and how much of the run is recorded.</summary>
public sealed record RunOptions
{
    public const int DefaultMaxLogEntries = 1_000_000;

    /// <summary>True to record the event log. Benchmarks and sweeps disable it to avoid allocations.</summary>
    public bool IsTracing { get; init; } = true;

    /// <summary>The log size at which the run stops and reports the reason.</summary>
    public int MaxLogEntries { get; init; } = DefaultMaxLogEntries;

    /// <summary>The number of pending messages, timers and disk events at which the run stops.</summary>
    public int MaxWaitingEvents { get; init; } = 1_000_000;

    /// <summary>The maximum number of client attempts to record. Further attempts are only counted.</summary>
    public int MaxClientRecords { get; init; } = 250_000;

    /// <summary>The input queue limit for a paused or busy node. Excess messages and requests are dropped.</summary>
    public int MaxWaitingInputs { get; init; } = 100_000;

    /// <summary>Creates an observer for the run and for each fork and replay. Null means no observer.</summary>
    public Func<SimulationRun, IRunObserver>? Watch { get; init; }

    /// <summary>True to count the messages and the load of each node.</summary>
    internal bool CountsTraffic { get; init; }

    /// <summary>True to keep rows as objects in every profile, which is faster and produces the same events.</summary>
    internal bool SkipsRowEncoding { get; init; }

    /// <summary>Receives the concrete actions that faults and manual actions resolve to.</summary>
    internal IActionObserver? ActionObserver { get; init; }
}
