using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>
/// Decides whether a headline may single out a row. One of several equivalent rows is always the worst by chance, so
/// unlike <see cref="RowComparer"/>, this corrects for multiple comparisons.
/// </summary>
internal static class RowNaming
{
    private const double Level = 0.05;

    /// <summary>Returns true if the rows differ significantly in a column, or cannot be compared.</summary>
    /// <param name="columnCount">The number of stated columns, which share the chance of error.</param>
    public static bool IsAllowed(IEnumerable<ImpactRow> rows, Harm harm, int columnCount)
    {
        var measured = rows.Where(row => row[harm].Size is not null).ToList();
        if (measured.Count < 2 || measured.Exists(row => row.Impact!.Runs < RowComparer.MinSeeds))
        {
            return true;
        }

        // A longest wait has no value per seed and no interval, so only a row that is far from all others is named.
        if (measured.Exists(row => row[harm].LongestWait is not null))
        {
            var sizes = measured.Select(row => row[harm].Size).OrderDescending().ToList();
            return sizes[0] >= 2 * sizes[1];
        }

        var values = measured.ConvertAll(row => GetSeedValues(row, harm));
        var seeds = values[0].Keys.Where(seed => values.TrueForAll(row => row.ContainsKey(seed))).ToList();
        if (seeds.Count < RowComparer.MinSeeds)
        {
            return !HaveOverlappingIntervals(measured, harm);
        }

        var groups = values.ConvertAll(row => seeds.Select(seed => row[seed]).ToArray());
        return RangeTest.GetPValue(groups) < Level / columnCount;
    }

    // Single runs can have too few requests for a percentile, although the pooled runs have enough.
    private static bool HaveOverlappingIntervals(List<ImpactRow> rows, Harm harm) =>
        rows.Max(row => row[harm].Interval?.Low) <= rows.Min(row => row[harm].Interval?.High);

    // Latencies differ by factors, so their logarithms are compared. Adding 1 ms keeps a median of zero in range.
    private static Dictionary<ulong, double> GetSeedValues(ImpactRow row, Harm harm) =>
        (from seed in row.Impact!.Seeds
         let value = seed[harm, row[harm].Period]
         where value is not null
         select (seed.Seed, harm.IsLatency() ? Math.Log(value.Value + 1) : value.Value)).ToDictionary();
}
