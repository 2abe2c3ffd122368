// The results of an experiment.
using DynamoKv.Engine.Scenarios.Reports;

namespace DynamoKv.Engine.Experiments.Plans;

/// <summary>Indicates whether a measurement agrees with its reference value.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum Agreement
{
    Yes,

    No,

    /// <summary>Agreement cannot be determined because there are too few trials or no reference value.</summary>
    Unknown,
}

/// <summary>A measured metric and its reference values. Numbers are invariant-culture text, or empty.</summary>
/// <param name="What">The name of the metric.</param>
/// <param name="Independent">The result of a calculation or simulation that shares no code with the nodes.</param>
/// <param name="Interval">The 95% confidence interval of the measurement, such as "0.95 to 0.97".</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ResultRow(
    string What, string Published, string Independent, string Measured, string Interval, long Trials, Agreement Agrees, string Reason)
{
    /// <summary>False if the row is informational only, with no assertion to check.</summary>
    public bool IsAsserted { get; init; } = true;

    /// <summary>True if the numbers differ by more than the tolerance, so that an agreement needs its reason.</summary>
    internal bool ExceedsTolerance { get; init; }
}

/// <summary>The results of an experiment, based on the parts that have completed.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ExperimentReport
{
    public required ImmutableArray<ResultRow> Rows { get; init; }

    /// <summary>A text summary of the metrics, or empty if there is none.</summary>
    public string Summary { get; init; } = "";

    public ImmutableArray<Plot> Plots { get; init; } = [];

    /// <summary>The cells of the parameter sweep, or empty if the experiment is not a sweep.</summary>
    public ImmutableArray<SweepCellReport> Cells { get; init; } = [];

    /// <summary>The range of seeds as text, such as "1 to 240".</summary>
    public required string Seeds { get; init; }

    /// <summary>The number of completed parts.</summary>
    public required int Done { get; init; }

    /// <summary>The total number of parts.</summary>
    public required int Parts { get; init; }

    /// <summary>
    /// The overall agreement: No if any row disagrees, Yes if all rows agree, and otherwise Unknown. Always Unknown if
    /// the experiment is incomplete or has no rows.
    /// </summary>
    public Agreement Agrees =>
        Done < Parts || Rows.IsEmpty ? Agreement.Unknown
        : Rows.Any(row => row.Agrees == Agreement.No) ? Agreement.No
        : Rows.Any(row => row.Agrees == Agreement.Unknown) ? Agreement.Unknown
        : Agreement.Yes;

    public bool AssertsNothing => !Rows.IsEmpty && Rows.All(row => !row.IsAsserted);

    /// <summary>Returns a plot's file name, which is its name or, if unnamed, its 1-based number.</summary>
    public string NameOfPlot(int index) => Plots[index].Name ?? (index + 1).ToString(CultureInfo.InvariantCulture);
}
