using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>The pooled runs of a cell's <see cref="BaselinePlan"/>, or the reason why there are none.</summary>
internal sealed record CellBaseline(CellImpact? Impact, string? Omission)
{
    /// <param name="runs">One run for each seed that the cell has finished.</param>
    public static CellBaseline Pool(IEnumerable<(RunImpact Impact, RunTimeline Timeline)> runs)
    {
        var pool = new ImpactPool();
        foreach (var (impact, timeline) in runs)
        {
            pool.Add(SweepRunUpgrade.Apply(impact, timeline), timeline);
        }

        return new CellBaseline(pool.Estimate(), Omission: null);
    }

    public static CellBaseline Omit(string? reason) => new(Impact: null, reason);

    /// <summary>Returns the report with this baseline in its row of the impact table.</summary>
    public SweepCellReport AddTo(SweepCellReport report)
    {
        if (report.Impact is not { Impact: { } measured } row)
        {
            return report;
        }

        // Runs that counted only lost puts are not comparable with a baseline that counts every kind of loss.
        var (impact, omission) = measured.LossKinds is null && Impact is not null ? Omit(SweepRunUpgrade.Notice) : this;
        return report with
        {
            Impact = new ImpactRow(row.Cell, measured) { Baseline = impact, BaselineOmission = omission },
        };
    }
}
