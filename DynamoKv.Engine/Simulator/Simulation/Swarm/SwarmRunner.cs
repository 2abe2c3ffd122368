namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>Runs the random scenario for a seed and checks its invariants.</summary>
internal static class SwarmRunner
{
    /// <summary>Runs the seed's scenario with dotted version vectors, as the "swarm" command does.</summary>
    /// <returns>A report of the violations with a command to reproduce them, or null if there are none.</returns>
    public static string? Run(ulong seed) => SwarmKind.Default.RunSeed(seed, SwarmProfile.Mixed).FailureReport;

    public static string LineFor(ulong seed) => $"dotnet run --project DynamoKv.Benchmarks -c Release -- swarm --seed {seed}";
}
