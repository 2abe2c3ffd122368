// The impact table, which shows the same kinds of harm for every cell of a sweep.
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>The harm in one cell of a sweep.</summary>
/// <param name="impact">The pooled runs, or null if they were not measured.</param>
internal sealed class ImpactRow(SweepCell cell, CellImpact? impact)
{
    public const string NotMeasured = "not measured";

    public SweepCell Cell => cell;

    public CellImpact? Impact => impact;

    public bool HasWorkload => cell.File is not { Workload: null, Background: null };

    /// <summary>The values in the order of <see cref="ImpactColumns.All"/>.</summary>
    public ImmutableArray<ImpactValue> Values => field.IsDefault ? field = [.. ImpactColumns.All.Select(Estimate)] : field;

    /// <summary>The period of the faults, or null if the row has none.</summary>
    public SliceEstimates? During => impact?.Find(RunPeriod.During)?.Estimates;

    public ImpactValue this[Harm harm] => Values[(int)harm];

    /// <summary>Returns a value in a given period, which may not be the period that the table shows.</summary>
    public ImpactValue this[Harm harm, RunPeriod period] => impact is null || this[harm].Period == period
        ? this[harm]
        : new ImpactEstimator(cell.File, impact).Estimate(harm, impact.Find(period));

    private ImpactValue Estimate(Harm harm) => impact is null
        ? new ImpactValue(harm) { Note = NotMeasured }
        : new ImpactEstimator(cell.File, impact).Estimate(harm);
}

/// <summary>The rows of one scenario, in sweep order.</summary>
/// <param name="IsComplete">True if every seed has finished, which any ranking of the rows requires.</param>
internal sealed record ImpactTable(ImmutableArray<ImpactRow> Rows, bool IsComplete)
{
    public const string HiddenLossNote =
        "Lost writes are counted at the end of a run, so a later write without a context can hide a loss.";

    public bool HasFaults => Rows.Any(row => row.During is not null);
}
