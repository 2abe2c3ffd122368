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

    /// <summary>The pooled runs of the same seeds without the faults, or null if there are none.</summary>
    public CellImpact? Baseline { get; init; }

    /// <summary>A sentence that says why the row cannot have a <see cref="Baseline"/>, or null.</summary>
    public string? BaselineOmission { get; init; }

    /// <summary>The words that follow a value of the <see cref="Baseline"/>.</summary>
    public string BaselineLabel => cell.File.Faults.Length > 1 ? "without the faults" : "without the fault";

    public bool HasFaults => impact?.FaultPeriodCount > 0;

    public bool HasWorkload => cell.File is not { Workload: null, Background: null };

    /// <summary>The values in the order of <see cref="ImpactColumns.All"/>.</summary>
    public ImmutableArray<ImpactValue> Values => field.IsDefault ? field = [.. ImpactColumns.All.Select(Estimate)] : field;

    /// <summary>The time from the first fault to the end of the last, or null if the row has none.</summary>
    public SliceEstimates? During => impact?.Phases.FirstOrDefault(phase => phase.Period == RunPeriod.During);

    public ImpactValue this[Harm harm] => Values[(int)harm];

    /// <summary>Returns a value in a given period, which may not be the period that the table shows.</summary>
    public ImpactValue this[Harm harm, PeriodId period] =>
        impact is null ? this[harm] : new ImpactEstimator(cell.File, impact).Estimate(harm, period);

    private ImpactValue Estimate(Harm harm)
    {
        if (impact is null)
        {
            return new ImpactValue(harm) { Note = NotMeasured };
        }

        var value = new ImpactEstimator(cell.File, impact).Estimate(harm);
        var hasSamePeriod = !ImpactColumns.OverTime.Contains(harm)
            || Baseline?.Periods.Any(period => period.Id == value.Period) == true;
        if (!value.IsMarked || Baseline is null || !hasSamePeriod)
        {
            return value;
        }

        var withoutFaults = new ImpactEstimator(cell.File, Baseline).Estimate(harm, value.Period);
        return value with { Baseline = withoutFaults.Value, BaselineNote = withoutFaults.Note };
    }
}

/// <summary>The rows of one scenario, in sweep order.</summary>
/// <param name="IsComplete">True if every seed has finished, which a comparison of the rows requires.</param>
internal sealed record ImpactTable(ImmutableArray<ImpactRow> Rows, bool IsComplete)
{
    public const string HiddenLossNote =
        "Lost writes are counted at the end of a run, so a later write without a context can hide a loss.";

    public bool HasFaults => Rows.Any(row => row.HasFaults);

    /// <summary>Returns the worst marked value of a column, or null if it has none.</summary>
    public ImpactValue? FindWorstMarked(Harm harm) =>
        Rows.Select(row => row[harm]).Where(value => value.IsMarked).MaxBy(value => value.RecoveryLimit ?? value.Size);
}
