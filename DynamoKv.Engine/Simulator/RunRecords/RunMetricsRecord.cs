using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.RunRecords;

/// <summary>The parts of a <see cref="SweepRun"/> that the rest of a <see cref="RunRecord"/> lacks.</summary>
internal sealed record RunMetricsRecord(
    SortedDictionary<string, double> Values,
    SortedDictionary<string, long[]> Shares,
    SortedDictionary<string, double> Quantiles,
    ImmutableArray<string> Unreached,
    SortedDictionary<string, double[]> Series,
    ImmutableArray<SweepFault> Faults)
{
    /// <inheritdoc cref="SweepRun.Warnings"/>
    public IReadOnlyList<string>? Warnings { get; init; }

    /// <inheritdoc cref="SweepRun.Timeline"/>
    public RunTimeline? Timeline { get; init; }

    /// <summary>The harm in the run. Null for an interrupted real run, or if not measured.</summary>
    public RunImpact? Impact { get; init; }
}
