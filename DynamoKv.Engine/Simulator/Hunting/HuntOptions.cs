using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Engine.Hunting;

/// <summary>Specifies how long a hunt searches, and what it does with a failure.</summary>
internal sealed record HuntOptions
{
    public const int DefaultRuns = 1_000;

    /// <summary>The maximum number of runs in the search. Ignored if <see cref="Duration"/> is set.</summary>
    public long Runs { get; init; } = DefaultRuns;

    /// <summary>The wall-clock time to search for, or null to limit the search by <see cref="Runs"/>.</summary>
    public TimeSpan? Duration { get; init; }

    /// <summary>The seed of the search, or null to use the scenario's seed.</summary>
    public ulong? Seed { get; init; }

    /// <summary>The number of concurrent runs. With 1, all work stays in the caller's context.</summary>
    public int Parallelism { get; init; } = 1;

    /// <summary>The ID of the only assertion to attack, or null to attack all of them.</summary>
    public string? Assertion { get; init; }

    /// <summary>False to use only random faults. Challenges do, so that a grade is the same in every release.</summary>
    public bool IsGuided { get; init; } = true;

    /// <summary>True to repeat the search with each applicable remedy after a failure is found.</summary>
    public bool TriesRemedies { get; init; } = true;

    /// <summary>The number of events at which a run stops. All of its verdicts are then unknown.</summary>
    public int MaxEventsPerRun { get; init; } = ScenarioRunner.MaxLogEntries;

    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>
    /// Awaited between slices of simulation if <see cref="Parallelism"/> is 1, so that a single-threaded host stays
    /// responsive.
    /// </summary>
    public Func<CancellationToken, ValueTask>? Yield { get; init; }
}
