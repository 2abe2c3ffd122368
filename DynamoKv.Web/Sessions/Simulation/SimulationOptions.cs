using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Experiments;

namespace DynamoKv.Web.Sessions.Simulation;

/// <summary>Default settings and resource limits for simulated runs.</summary>
public sealed record SimulationOptions
{
    /// <summary>The minimum speed, in simulated seconds per real second.</summary>
    public const double MinSpeed = 0.001;

    /// <summary>In simulated seconds per real second. The engine may not achieve this speed.</summary>
    public const double MaxSpeed = 1_000_000;

    /// <summary>One quarter of real time, which is slow enough to follow individual messages.</summary>
    public const double DefaultSpeed = 0.25;

    public Quorum Quorum { get; init; } = Quorum.Default;

    /// <summary>The seed of the main run, and the default seed of other runs.</summary>
    public ulong Seed { get; init; } = 42;

    /// <summary>The number of nodes in the default run.</summary>
    public int NodeCount { get; init; } = CartsScenario.DefaultNodeCount;

    /// <summary>Creates the scenario of the default run from a seed, a quorum and a number of nodes.</summary>
    internal Func<ulong, Quorum, int, ScenarioFile> DefaultScenario { get; init; } = CartsScenario.Create;

    public double Speed { get; init; } = DefaultSpeed;

    /// <summary>The folder for node databases. Null uses a folder in the user's local application data.</summary>
    public string? DataFolder { get; init; }

    /// <summary>The maximum number of open runs in addition to the main run.</summary>
    public int MaxRuns { get; init; } = 50;

    public int MaxRunsOfPage { get; init; } = 4;

    /// <summary>The maximum number of nodes in an interactive run. Headless runs may have more.</summary>
    public int MaxNodes { get; init; } = 100;

    /// <summary>A user's run is closed after it has had no viewers or requests for this long.</summary>
    public TimeSpan RunIdleTime { get; init; } = TimeSpan.FromMinutes(30);

    /// <summary>A run stops when its event log reaches this size.</summary>
    public long MaxLogEntries { get; init; } = 2_000_000;

    /// <summary>The most idle time that a run with a real-time clock simulates before it serves a request.</summary>
    public TimeSpan MaxCatchUp { get; init; } = TimeSpan.FromSeconds(60);

    public bool StoresInMemory { get; init; }

    public TimeSpan SaveInterval { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>How long startup waits for the main run's restore, which then continues in the background.</summary>
    public TimeSpan RestoreWaitTime { get; init; } = TimeSpan.FromSeconds(2);

    public RunRetention Retention { get; init; } = new();

    public ExperimentLimits Experiments { get; init; } = new();

    public TimeSpan TickInterval { get; init; } = TimeSpan.FromMilliseconds(100);

    /// <summary>The maximum engine steps per tick. A run that needs more is reported as falling behind.</summary>
    public long MaxStepsPerTick { get; init; } = 50_000;
}
