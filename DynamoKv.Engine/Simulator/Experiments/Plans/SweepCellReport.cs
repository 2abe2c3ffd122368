// The results of one cell of a parameter sweep.
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Engine.Experiments.Plans;

/// <summary>The results of one cell of a parameter sweep.</summary>
/// <param name="Values">The swept parameters and their values, such as "cluster.quorum.r" and "2".</param>
/// <param name="Runs">The number of completed runs.</param>
/// <param name="AsExpected">The number of runs that had the expected result.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record SweepCellReport(
    ImmutableArray<(string Path, string Value)> Values, int Runs, int AsExpected, ImmutableArray<CellMetric> Figures)
{
    /// <summary>
    /// The seed of the first run with an unexpected result, falling back to the first run. Null if no run has
    /// completed.
    /// </summary>
    public ulong? TellingSeed { get; init; }

    /// <summary>False if the runs have no assertions, in which case every run counts as a success.</summary>
    public bool IsAsserted { get; init; } = true;

    /// <summary>The verdicts of all runs, in seed order and then in file order.</summary>
    internal ImmutableArray<CellVerdict> Verdicts { get; init; } = [];

    /// <summary>The parameter values as text, such as "r = 1, w = 2". Empty if there are no parameters.</summary>
    public string Title => SweepNames.FormatKey(Values);

    /// <inheritdoc cref="SweepCell.Label"/>
    internal string Label => SweepNames.FormatLabel(Values);

    internal CellTimeline Timeline { get; init; } = CellTimeline.Empty;

    /// <summary>The cell's row of the impact table, or null if the cell's scenario is unknown.</summary>
    internal ImpactRow? Impact { get; init; }

    /// <summary>The scenario keywords whose absence makes the results of this cell misleading.</summary>
    internal ImmutableArray<string> Warnings { get; init; } = [];

    public CellMetric? Find(string name) => Figures.FirstOrDefault(metric => metric.Name == name);
}

/// <summary>One metric of a sweep cell, such as "stale reads".</summary>
/// <param name="Value">The pooled value, or null if there are too few samples.</param>
/// <param name="Text">The value and its confidence interval, formatted for display.</param>
/// <param name="PerSeed">The value for each seed, which allows paired comparisons between cells.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record CellMetric(string Name, double? Value, string Text, ImmutableArray<(ulong Seed, double Value)> PerSeed)
{
    /// <summary>The 95% confidence interval, or null if none can be computed, such as with a single seed.</summary>
    public Interval? Interval { get; init; }

    /// <summary>True if the metric is a fraction from 0 to 1.</summary>
    public bool IsShare { get; init; }

    /// <summary>The metric's identifier in commands and files, such as "stale_reads" or "get_p999_ms".</summary>
    public string Word => WordOf(Name);

    /// <summary>The name of the metric's CSV column. The name of an assertion's metric already has a unit.</summary>
    internal string Column => IsShare && !AssertionMetrics.IsAssertion(Name) ? $"{Word}_share" : Word;

    /// <summary>Returns the display label for a metric name, such as "Operations per second".</summary>
    /// <remarks>Metric names are stored keys and cannot change. An unknown name is returned unchanged.</remarks>
    public static string LabelOf(string name) => MetricCatalog.FindByName(name)?.ReportLabel
        ?? (AssertionMetrics.IsAssertion(name) ? AssertionMetrics.GetLabel(name) : name);

    public static string WordOf(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        return MetricDefinition.ToWord(name);
    }
}
