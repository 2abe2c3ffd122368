using System.Collections.Concurrent;
using DynamoKv.Engine.Checking;
using DynamoKv.Engine.Simulation.Swarm;

namespace DynamoKv.Tests.Simulation.Swarm;

/// <summary>Runs randomized simulations for seeds 1 to 200 with dotted versions, two at a time.</summary>
public sealed class SwarmFixture
{
    public const int SeedCount = 200;

    public SwarmFixture()
    {
        var outcomes = new ConcurrentBag<SwarmOutcome>();
        Parallel.For(1, SeedCount + 1, new ParallelOptions { MaxDegreeOfParallelism = 2 }, seed =>
            outcomes.Add(SwarmKind.Default.RunSeed((ulong)seed, SwarmProfile.Mixed) with { Log = [] }));

        foreach (var outcome in outcomes.OrderBy(one => one.Seed))
        {
            Coverage.Add(outcome.Coverage);
            AcknowledgedWriteCount += outcome.Verdict.AcknowledgedWrites;
            if (!outcome.Verdict.Holds)
            {
                Failures.Add($"Seed {outcome.Seed}: {string.Join("; ", outcome.Verdict.Violations)}\n{SwarmRunner.LineFor(outcome.Seed)}");
            }
        }
    }

    /// <summary>The combined event coverage of all runs.</summary>
    internal Coverage Coverage { get; } = new();

    public int AcknowledgedWriteCount { get; }

    /// <summary>
    /// The invariant violations. Each entry includes the seed and a command to reproduce the failure.
    /// </summary>
    public List<string> Failures { get; } = [];
}
