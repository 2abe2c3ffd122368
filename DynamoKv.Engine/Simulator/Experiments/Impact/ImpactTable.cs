// The impact table, which shows the same kinds of harm for every cell of a sweep.
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>The numbers of real runs that a row does not count.</summary>
/// <param name="Unmeasured">The runs that were stored without their impact.</param>
internal readonly record struct LeftOutRuns(int Overloaded, int Interrupted, int Unmeasured);

/// <summary>The harm in one cell of a sweep.</summary>
/// <param name="impact">The pooled runs, or null if they were not measured.</param>
internal sealed class ImpactRow(SweepCell cell, CellImpact? impact)
{
    public const string NotMeasured = "not measured";

    public SweepCell Cell => cell;

    public CellImpact? Impact => impact;

    /// <summary>True if the runs were on real processes.</summary>
    public bool IsReal { get; init; }

    /// <summary>The word that tells the two rows of a pair apart.</summary>
    public string Source => IsReal ? "real" : "simulated";

    public LeftOutRuns LeftOut { get; init; }

    /// <summary>The pooled runs of the same seeds without the faults, or null if there are none.</summary>
    public CellImpact? Baseline { get; init; }

    /// <summary>A sentence that says why the row cannot have a <see cref="Baseline"/>, or null.</summary>
    public string? BaselineOmission { get; init; }

    /// <summary>The words that follow a value of the <see cref="Baseline"/>.</summary>
    public string BaselineLabel => cell.File.Faults.Length > 1 ? "without the faults" : "without the fault";

    public bool HasFaults => impact?.FaultPeriodCount > 0;

    /// <summary>True if faults or changes of the request rate divide the run.</summary>
    public bool HasPeriods => impact?.Periods.Any(period => period.Id.Kind != RunPeriod.All) == true;

    /// <summary>True if the row has a number of lost writes, including zero, that may be too low.</summary>
    public bool MayHideLosses =>
        impact is { MayHideLosses: true } && this[Harm.LostWrites] is { Size: not null, IsRuledOut: false };

    public bool HasWorkload => cell.File is not { Workload: null, Background: null };

    /// <summary>The values in the order of <see cref="ImpactColumns.All"/>.</summary>
    public ImmutableArray<ImpactValue> Values
    {
        get => field.IsDefault ? field = [.. ImpactColumns.All.Select(Estimate)] : field;
        init;
    }

    /// <summary>Whether the row meets its scenario's target, or null if the scenario has none.</summary>
    public TargetVerdict? Target => cell.File.Target == ServiceTarget.None
        ? null
        : field ??= TargetVerdict.Decide(cell.File, impact, this[Harm.LostWrites].IsMarked);

    public ImpactValue this[Harm harm] => Values[(int)harm];

    private ImpactValue Estimate(Harm harm)
    {
        if (impact is null)
        {
            return new ImpactValue(harm) { Note = NotMeasured };
        }

        var estimate = new ImpactEstimator(cell.File, impact, IsReal).Estimate(harm);
        var value = AddBaseline(new TargetMarks(cell.File.Target, impact).Apply(estimate));
        return value.LongestWait is { } wait ? value with { LongestWait = wait with { P99 = AddBaseline(wait.P99) } } : value;
    }

    private ImpactValue AddBaseline(ImpactValue value)
    {
        var harm = value.Harm;
        if (!value.NeedsBaseline || Baseline is null)
        {
            return value;
        }

        var estimator = new ImpactEstimator(cell.File, Baseline);
        if (!ImpactColumns.OverTime.Contains(harm))
        {
            return value with { WithoutFaults = estimator.Estimate(harm) };
        }

        var period = impact!.Find(value.Period, value.LastPiece)!;
        return Baseline.FindSameTime(period) is not { } same ? value : value with
        {
            WithoutFaults = estimator.Estimate(harm, same),
            MayRiseByChance = value.Before is null
                ? ImpactEstimator.MayRiseByChance(harm, period, same)
                : value.MayRiseByChance,
        };
    }
}

/// <summary>The rows of one scenario, in sweep order.</summary>
/// <param name="IsComplete">True if every seed has finished, which a comparison of the rows requires.</param>
internal sealed record ImpactTable(ImmutableArray<ImpactRow> Rows, bool IsComplete)
{
    public const string HiddenLossNote =
        "The number of lost writes is a lower bound, because a later write without a context can hide a loss. "
        + "A stall can add clients, whose first writes have no context.";

    public bool HasFaults => Rows.Any(row => row.HasFaults);

    /// <summary>True if each cell has two rows: its simulation, and then its real runs.</summary>
    public bool IsPaired => Rows.Any(row => row.IsReal);

    /// <summary>The columns to show. Each p99 stands for a column that also has the median.</summary>
    public ImmutableArray<Harm> Columns => field.IsDefault
        ? field = ImpactColumns.All.RemoveAll(harm => harm.IsMedian() || (harm == Harm.Siblings && !ShowsSiblings)
            || (harm == Harm.Throughput && Rows.All(row => row[harm].Value is null)))
        : field;

    public bool HasTarget => Rows.Any(row => row.Target is not null);

    private bool ShowsSiblings => RowComparer.DifferInSiblings(Rows) || Rows.Any(row =>
        row.Cell.File.Charts.Any(chart => chart == MetricCatalog.SingleVersionReads.Word || chart == MetricCatalog.MostSiblings.Word)
        || row.Cell.File.Cluster.Node.VersionMode != Rows[0].Cell.File.Cluster.Node.VersionMode);

    /// <summary>Returns the worst marked value of a column, or null if it has none.</summary>
    public ImpactValue? FindWorstMarked(Harm harm) =>
        Rows.Select(row => row[harm]).Where(value => value.IsMarked).MaxBy(value => value.Magnitude);
}
