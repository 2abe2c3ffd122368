// The pooled measurements from which a row of the impact table is built.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>The sums over the runs of one sweep cell.</summary>
internal sealed record CellImpact
{
    public int Runs { get; init; }

    /// <summary>The lost writes per run, over the runs whose verdict is known.</summary>
    public RatioSums LostWrites { get; init; }

    public long LostToConflicts { get; init; }

    /// <summary>The microseconds until the replicas were in sync, over the runs that got there.</summary>
    public RatioSums InSyncAfter { get; init; }

    /// <summary>The shortest <see cref="RunImpact.RecoveryLimit"/> of the runs that did not get in sync.</summary>
    public long RecoveryLimit { get; init; } = long.MaxValue;

    public long InterruptedReads { get; init; }

    public long InterruptedWrites { get; init; }

    /// <summary>The numbers of clients in the run that had the most.</summary>
    public (int Final, int Initial) Clients { get; init; }

    public ImmutableArray<PeriodImpact> Periods { get; init; } = [];

    /// <summary>The values of single runs, in seed order, for paired comparisons.</summary>
    public ImmutableArray<SeedImpact> Seeds { get; init; } = [];

    public PeriodImpact? Find(RunPeriod period) => Periods.FirstOrDefault(one => one.Estimates.Period == period);
}

/// <summary>The estimates of one period, and the counts behind those that are fractions.</summary>
/// <param name="Causes">The failed reads and writes by cause.</param>
internal sealed record PeriodImpact(
    SliceEstimates Estimates, IReadOnlyDictionary<Harm, Proportion> Counts,
    IReadOnlyDictionary<(Harm Harm, FailureCause Cause), long> Causes);

/// <summary>One run's value of each harm in each period.</summary>
internal sealed class SeedImpact(ulong seed)
{
    private const int PeriodCount = (int)RunPeriod.All + 1;

    private readonly float?[] _values = new float?[ImpactColumns.All.Length * PeriodCount];

    /// <summary>The metrics that a chart can compare although a run does not store their value.</summary>
    public static ImmutableArray<MetricDefinition> TotaledMetrics { get; } =
        [.. MetricCatalog.OverTime.Except(MetricCatalog.PerRun)];

    public ulong Seed => seed;

    /// <summary>The values of <see cref="TotaledMetrics"/> over the whole run.</summary>
    public required ImmutableArray<double> Totals { get; init; }

    public double? this[Harm harm, RunPeriod period]
    {
        get => _values[((int)harm * PeriodCount) + (int)period];
        set => _values[((int)harm * PeriodCount) + (int)period] = (float?)value;
    }
}
