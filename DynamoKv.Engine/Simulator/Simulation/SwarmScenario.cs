using DynamoKv.Engine.Simulation.Swarm;

namespace DynamoKv.Engine.Simulation;

/// <summary>
/// Generates a random test scenario from a seed: a phase with clients and faults of all kinds, then a quiet phase with
/// every node up and every fault healed. See docs/contributing/testing.md.
/// </summary>
internal static class SwarmScenario
{
    /// <summary>The time at which clients stop and all faults are healed.</summary>
    public static Instant Calm { get; } = Instant.After(TimeSpan.FromSeconds(3));

    /// <summary>The time by which most runs converge. <see cref="SwarmRunner"/> waits longer if needed.</summary>
    public static Instant End { get; } = Instant.After(TimeSpan.FromSeconds(5));

    /// <summary>Generates the scenario for a seed, using dotted version vectors and the plain protocol.</summary>
    public static Scenario Create(ulong seed) => SwarmPlan.Generate(seed, VersionMode.Dotted).Scenario;
}
