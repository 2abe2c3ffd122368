using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>
/// Decides whether one row of an impact table is worse than another. The difference must be large enough to matter, and
/// significant in a t-test that is paired by seed, with a Bonferroni correction for every possible comparison.
/// </summary>
internal sealed class RowComparer(ImpactTable table)
{
    /// <summary>Two seeds often have the same difference in a count, which would look like certainty.</summary>
    public const int MinSeeds = 3;

    private const double FamilywiseLevel = 0.05;
    private const double MinFactor = 1.2;
    private const double MaxPeriodShift = 0.05;

    private readonly double _level = FamilywiseLevel / CountComparisons(table);

    public bool CanRank { get; } =
        table is { IsComplete: true, Rows.Length: > 1 } && table.Rows.All(row => row.Impact?.Runs >= MinSeeds);

    /// <summary>Returns true if the first value exceeds the second by enough to affect a decision.</summary>
    public static bool Matters(Harm harm, double worse, double better) => harm switch
    {
        Harm.FailedWrites or Harm.FailedReads or Harm.StaleReads =>
            worse - better >= 0.1 || (worse > better * MinFactor && worse - better >= 0.001),
        Harm.Recovery => worse > better * MinFactor && worse - better >= 1,
        _ => worse > better * MinFactor,
    };

    public bool IsWorse(int row, int other, Harm harm, RunPeriod period)
    {
        var (first, second) = (table.Rows[row], table.Rows[other]);
        if (!CanRank || first[harm, period].Size is not { } worse || second[harm, period].Value is not { } better)
        {
            return false;
        }

        return Matters(harm, worse, better) && SharePeriod(first, second, period)
            && IsSignificantlyHigher(GetSeedValues(first, harm, period), GetSeedValues(second, harm, period));
    }

    public bool IsSignificantlyHigher(
        IEnumerable<(ulong Seed, double Value)> higher, IEnumerable<(ulong Seed, double Value)> lower)
    {
        var differences = Mean.Of(
            higher.Join(lower, one => one.Seed, one => one.Seed, (one, other) => one.Value - other.Value));
        return CanRank && differences is { Count: >= MinSeeds, Value: > 0 } && StudentTest.GetPValue(differences) < _level;
    }

    // Each pair of rows can differ in each nonzero column and period, and in the metric of the first chart.
    private static double CountComparisons(ImpactTable table)
    {
        var columns = table.Rows.SelectMany(row => row.Values).Where(value => value.Size > 0)
            .DistinctBy(value => (value.Harm, value.Period)).Count();
        return (columns + 1) * Math.Max(1, table.Rows.Length * (table.Rows.Length - 1.0) / 2);
    }

    // A sweep over the length of the run, or a fault that waits for an event, can still give rows different periods.
    private static bool SharePeriod(ImpactRow one, ImpactRow other, RunPeriod period)
    {
        if (period == RunPeriod.All)
        {
            return true;
        }

        var (first, second) = (one.Impact!.Find(period)!.Estimates, other.Impact!.Find(period)!.Estimates);
        var shift = Math.Max(Math.Abs(first.From - second.From), Math.Abs(first.Until - second.Until));
        return shift <= MaxPeriodShift * (first.Until - first.From);
    }

    // Latencies differ by factors, so their logarithms are closer to a normal distribution.
    private static IEnumerable<(ulong, double)> GetSeedValues(ImpactRow row, Harm harm, RunPeriod period) =>
        from seed in row.Impact!.Seeds
        let value = seed[harm, period]
        where value is not null
        select (seed.Seed, harm.IsLatency() ? Math.Log(value.Value + 0.001) : value.Value);
}
