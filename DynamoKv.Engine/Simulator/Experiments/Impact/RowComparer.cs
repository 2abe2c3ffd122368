using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>
/// Decides whether rows differ in any column, by a t-test that is paired by seed. The only claim made from it is that
/// they do not, so it has no correction for multiple comparisons, which would make that claim more often.
/// </summary>
internal static class RowComparer
{
    /// <summary>With fewer seeds, a test can show neither that rows differ nor that they are alike.</summary>
    public const int MinSeeds = 5;

    private const double Level = 0.05;
    private const double MinFactor = 1.05;

    // A p99 of single runs is so noisy that the test can miss a difference that is plain in the table.
    private const double PlainFactor = 1.25;

    // Nearly all reads can return siblings in every row, and then only their number differs.
    private const int CountFactor = 2;

    public static bool Differ(IReadOnlyList<ImpactRow> rows) => ImpactColumns.All.Any(harm => Differ(rows, harm));

    /// <summary>
    /// Compares the rows that have a share of siblings. With too few seeds for a test, the shares alone decide.
    /// </summary>
    public static bool DifferInSiblings(IEnumerable<ImpactRow> rows)
    {
        var measured = rows.Where(row => row[Harm.Siblings].Value is not null).ToList();
        var fewest = Math.Max(1, measured.Min(row => row.Impact!.MostSiblings) ?? 0);
        if (measured.Exists(row => row.Impact!.MostSiblings > fewest * CountFactor))
        {
            return true;
        }

        var least = measured.Min(row => row[Harm.Siblings].Value);
        return measured.Exists(row => row[Harm.Siblings].Value > least * MinFactor)
            && (measured.Exists(row => row.Impact!.Runs < MinSeeds) || Differ(measured, Harm.Siblings));
    }

    private static bool Differ(IReadOnlyList<ImpactRow> rows, Harm harm)
    {
        if (rows.Any(row => row[harm].Value is null))
        {
            return rows.Any(row => row[harm].Amount != rows[0][harm].Amount);
        }

        var lowest = rows.MinBy(row => row[harm].Value)!;
        var least = lowest[harm].Value;
        return rows.Any(row => (harm.IsLatency() && row[harm].Value > least * PlainFactor)
            || (row[harm].Value > least * MinFactor && IsSignificant(row, lowest, harm)));
    }

    private static bool IsSignificant(ImpactRow row, ImpactRow other, Harm harm)
    {
        var differences = Mean.Of(GetSeedValues(row, harm).Join(
            GetSeedValues(other, harm), one => one.Seed, one => one.Seed,
            (first, second) => first.Value - second.Value));

        // A single pair cannot show that the difference is due to chance.
        return differences.Count < 2 || StudentTest.GetPValue(differences) < Level;
    }

    // Latencies differ by factors, so their logarithms are closer to a normal distribution.
    private static IEnumerable<(ulong Seed, double Value)> GetSeedValues(ImpactRow row, Harm harm) =>
        from seed in row.Impact!.Seeds
        let value = seed[harm, row[harm].Period]
        where value is not null
        select (seed.Seed, harm.IsLatency() ? Math.Log(value.Value + 0.001) : value.Value);
}
