using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Experiments.Staleness;

/// <summary>Runs the WARS staleness model (Bailis et al.) with a simulated network's latencies.</summary>
internal static class WarsByLatency
{
    /// <summary>
    /// Samples the time from commit until a read is fresh, in milliseconds. A negative value means that the read is
    /// always fresh.
    /// </summary>
    public static Sample Draw(NetworkOptions network, WarsTrials cluster, int trials, DeterministicRandom random) =>
        Simulate(network, cluster, trials, random).FreshFrom;

    /// <summary>Samples latencies and freshness, with <paramref name="versions"/> writes before each read.</summary>
    public static WarsResult Simulate(NetworkOptions network, WarsTrials cluster, int trials, DeterministicRandom random, int versions = 1)
    {
        ArgumentNullException.ThrowIfNull(network);
        ArgumentNullException.ThrowIfNull(cluster);
        ArgumentNullException.ThrowIfNull(random);
        var legs = network.Legs ?? new NetworkLegs();
        return cluster.Simulate(trials, random, CreateSampler(legs.Write), CreateSampler(legs.Acknowledgement), CreateSampler(legs.Read), CreateSampler(legs.Reply), versions);

        Func<double> CreateSampler(Latency? leg) => () => (leg ?? network.Latency).Draw(random).TotalMilliseconds;
    }
}
