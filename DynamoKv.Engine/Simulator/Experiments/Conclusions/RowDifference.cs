using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>
/// A column whose worst and best rows differ by more than chance. One of several equivalent rows is always the worst,
/// so unlike <see cref="RowComparer"/>, this corrects for multiple comparisons.
/// </summary>
/// <remarks>
/// The values must be more than 5% or a percentage point apart. With five or more seeds, they need a paired t-test at
/// the 5% level, with a Bonferroni correction for the pairs of rows and the columns, or a factor of two with disjoint
/// intervals. With two to four seeds, the intervals must be disjoint, or each run must take about twice as long as any
/// in the best row. With one seed, a share's intervals must be disjoint, a p99 must double, and any other value must be
/// 25% higher. A marked value always differs from one that is ruled out.
/// </remarks>
/// <param name="Size">
/// The gap on a scale for all columns, on which 1 is a doubling, or a percentage point of failed or stale requests.
/// </param>
internal sealed record RowDifference(Harm Harm, int Best, double Size)
{
    private const double Level = 0.05;
    private const double MinFactor = 1.05, PlainFactor = 2, FactorWithoutInterval = 1.25;
    private const double PercentagePoint = 0.01;

    // A median is often near zero, where any delay doubles it.
    private const double MinMilliseconds = 5;

    /// <summary>Returns the differences in the columns that the table shows, largest first.</summary>
    public static ImmutableArray<RowDifference> FindAll(ImpactTable table) => FindAll(table, ImpactColumns.All, 1);

    /// <summary>Returns the differences in some columns of a table that is one of several to be tested.</summary>
    public static ImmutableArray<RowDifference> FindAll(ImpactTable table, ImmutableArray<Harm> harms, int tables)
    {
        var varying = harms.RemoveAll(harm => !table.Columns.Contains(harm.GetP99() ?? harm)
            || table.Rows.All(row => row[harm].Amount == table.Rows[0][harm].Amount));
        var found = varying.Select(harm => Find(table, harm, Level / varying.Length / tables)).OfType<RowDifference>();
        return [.. found.OrderByDescending(difference => difference.Size)];
    }

    /// <summary>Returns the rows that have a value in a column, worst first.</summary>
    public static List<int> Rank(ImpactTable table, Harm harm) =>
    [
        .. from row in table.Rows.Index()
           let value = row.Item[harm]
           where value.Size is not null
           orderby GetSeverity(value) descending, value.Magnitude descending
           select row.Index,
    ];

    private static (int, double?) GetSeverity(ImpactValue value) =>
        (value.UnrecoveredRuns, value.IsRare ? 0 : value.Magnitude);

    private static RowDifference? Find(ImpactTable table, Harm harm, double level)
    {
        var ranked = Rank(table, harm);
        if (FindBest(table, harm, ranked) is not { } bestRow)
        {
            return null;
        }

        var (worst, best) = (table.Rows[ranked[0]][harm], table.Rows[bestRow][harm]);
        var (high, low) = harm == Harm.Throughput ? (best, worst) : (worst, best);
        var size = (high.Size!.Value - low.Size!.Value) / GetScale(low);
        if (!AreComparable(worst, best) || (size < 1 && high.Size <= MinFactor * low.Size))
        {
            return null;
        }

        var rows = ranked.ConvertAll(row => table.Rows[row]);
        var isReal = (worst.IsMarked && best.IsRuledOut)
            || (TestBySeed(rows, harm, level) is { } isSignificant
                ? isSignificant || (high.Size >= PlainFactor * low.Size && high.Interval?.Low > low.Interval?.High)
                : AreApart(rows[0], table.Rows[bestRow], harm));
        return isReal ? new RowDifference(harm, bestRow, size) : null;
    }

    // A row is not the fastest because most of its requests fail. A tie goes to the row with the least other harm.
    private static int? FindBest(ImpactTable table, Harm harm, List<int> ranked) => (
        from index in ranked
        let row = table.Rows[index]
        where !(harm.IsLatency() && row[harm.GetFailures()].Value > TargetCheck.OutageShare)
        let otherHarm = (row.Values.Count(value => value.IsMarked), row.Values.Count(value => value.IsRare))
        orderby GetSeverity(row[harm]), otherHarm, row[harm].Magnitude
        select (int?)index).FirstOrDefault();

    // A lower bound says nothing about how good a row is.
    private static bool AreComparable(ImpactValue worst, ImpactValue best) =>
        worst.Amount != best.Amount && !best.IsLowerBound
        && (best.UnrecoveredRuns == 0 || best.UnrecoveredRuns < worst.UnrecoveredRuns);

    private static double GetScale(ImpactValue low) => low.Harm.IsShare()
        ? PercentagePoint
        : Math.Max(low.Size!.Value, low.Harm.IsLatency() ? MinMilliseconds : GetSmallValue(low.Harm));

    private static double GetSmallValue(Harm harm) => harm.IsShare() || harm == Harm.Siblings ? PercentagePoint : 1;

    /// <summary>Returns whether the rows differ significantly, or null if they have too few seeds in common.</summary>
    private static bool? TestBySeed(List<ImpactRow> rows, Harm harm, double level)
    {
        var values = rows.ConvertAll(row => GetSeedValues(row, harm));
        var seeds = values[0].Keys.Where(seed => values.TrueForAll(row => row.ContainsKey(seed))).ToList();
        return seeds.Count < RowComparer.MinSeeds
            ? null
            : RangeTest.GetPValue(values.ConvertAll(row => seeds.Select(seed => row[seed]).ToArray())) < level;
    }

    private static bool AreApart(ImpactRow worst, ImpactRow best, Harm harm)
    {
        // A longest wait and an unfinished recovery have no interval, and one unlucky run can cause either.
        var (high, low) = harm == Harm.Throughput ? (best[harm], worst[harm]) : (worst[harm], best[harm]);
        return high.LongestWait is not null || high.UnrecoveredRuns > 0
            ? GetSeedValues(worst, harm).Values.Min(value => (double?)value)
                >= GetSeedValues(best, harm).Values.Max(value => (double?)value) + Math.Log(PlainFactor)
            : (high.Interval?.Low ?? high.Size) > GetUpperBound(low);
    }

    // One run has no interval, and a p99 of few requests has no upper bound.
    private static double? GetUpperBound(ImpactValue value) =>
        value.Interval is { High: < double.PositiveInfinity } interval
            ? interval.High
            : value.Size * (value.Harm.GetMedian() is null ? FactorWithoutInterval : PlainFactor);

    // Runs differ by factors, so logarithms are compared. Adding a small value keeps a zero in range.
    private static Dictionary<ulong, double> GetSeedValues(ImpactRow row, Harm harm) =>
        (from seed in row.Impact!.Seeds
         let value = seed[harm, row[harm].Period]
         where value is not null
         select (seed.Seed, Math.Log(value.Value + GetSmallValue(harm)))).ToDictionary();
}
