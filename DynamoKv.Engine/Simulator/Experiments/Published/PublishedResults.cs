// The catalog of experiments that reproduce published results, and their sizes.
using DynamoKv.Engine.Experiments.Plans;

namespace DynamoKv.Engine.Experiments.Published;

/// <summary>Controls how many trials an experiment runs.</summary>
internal enum ExperimentSize
{
    /// <summary>A run that takes seconds and detects only gross errors.</summary>
    Quick,

    /// <summary>A run that takes minutes, with 100,000 operations per staleness curve.</summary>
    Full,
}

/// <summary>The catalog of experiments that reproduce published results.</summary>
internal static class PublishedResults
{
    /// <summary>The largest trial count multiplier that still gives each experiment part a distinct seed.</summary>
    public const int MostTimes = 100;

    /// <summary>Returns all experiments, with trial counts multiplied by <paramref name="times"/>.</summary>
    public static ImmutableArray<IExperiment> Of(ExperimentSize size, int times = 1)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(times, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(times, MostTimes);
        var isFull = size == ExperimentSize.Full;
        return
        [
            new BoundedStaleness(times * (isFull ? 20_000 : 600)),
            new ExponentialForm(times * (isFull ? 10_000 : 500)),
            new Inversion(times * (isFull ? 100_000 : 4_000)),
            new LastWriteWinsLoss(times * (isFull ? 5 : 1), isFull ? 2_000 : 500),
            new PartitionStrategies(times * (isFull ? 20 : 4), isFull ? 10_000 : 1_500),
            new FigureThree(),
            new GossipRounds(times * (isFull ? 400 : 40), isFull ? 1_000 : 100),
            new RingShares(times * (isFull ? 2_000 : 100)),
            new AvailabilityTails(times * (isFull ? 20_000 : 300)),
        ];
    }

    public static IExperiment? Find(string name, ExperimentSize size, int times = 1) =>
        Of(size, times).FirstOrDefault(experiment => experiment.Name == name);
}
