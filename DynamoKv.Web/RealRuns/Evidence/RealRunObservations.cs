using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.RealRuns.Faults;
using DynamoKv.Web.RealRuns.Workloads;

namespace DynamoKv.Web.RealRuns.Evidence;

/// <summary>Everything that was observed during a real run. All times are scenario times.</summary>
internal sealed record RealRunObservations
{
    /// <summary>A single scenario, not a parameter sweep.</summary>
    public required ScenarioFile File { get; init; }

    public required ulong Seed { get; init; }

    /// <summary>The time at which the run ended, just before the nodes were stopped.</summary>
    public required Instant End { get; init; }

    /// <summary>The result of <see cref="ObservedNode.ReadAll"/>.</summary>
    public required ImmutableArray<ObservedNode> Nodes { get; init; }

    public required IReadOnlyList<ObservedAttempt> Attempts { get; init; }

    public required IReadOnlyList<AppliedFault> Faults { get; init; }

    /// <inheritdoc cref="FaultTimeline.FaultEnds"/>
    public required IReadOnlyDictionary<string, Instant> PlannedFaultEnds { get; init; }

    /// <inheritdoc cref="FaultTimeline.UnstartedFaults"/>
    public ImmutableArray<string> UnstartedFaults { get; init; } = [];

    /// <inheritdoc cref="FaultTimeline.PlannedChanges"/>
    public ImmutableArray<PlannedChange> PlannedChanges { get; init; } = [];

    /// <summary>A sentence that explains why the run ended early, or null if it ran to its end.</summary>
    public string? InterruptedBecause { get; init; }
}
