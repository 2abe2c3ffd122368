using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Engine.Experiments.Staleness;

/// <summary>Runs the WARS staleness model (Bailis et al.) on measured delays, given in milliseconds.</summary>
internal sealed record WarsByMeasurement(double[] Writes, double[] Acknowledgements, double[] Reads, double[] Replies)
{
    /// <summary>
    /// Samples the time from acknowledgement until a read is fresh, in milliseconds. A negative value means that the
    /// read is always fresh.
    /// </summary>
    public Sample Draw(WarsTrials cluster, int trials, DeterministicRandom random)
    {
        ArgumentNullException.ThrowIfNull(cluster);
        ArgumentNullException.ThrowIfNull(random);
        return cluster.Simulate(trials, random, CreateSampler(Writes), CreateSampler(Acknowledgements), CreateSampler(Reads), CreateSampler(Replies)).FreshFrom;

        Func<double> CreateSampler(double[] measured) => () => measured[random.NextInt32(measured.Length)];
    }
}
