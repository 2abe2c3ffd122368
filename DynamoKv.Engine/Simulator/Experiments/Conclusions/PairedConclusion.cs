using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Sweeps;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Builds the conclusion of real runs, in which each row is paired with its simulation.</summary>
internal static class PairedConclusion
{
    public const string NoRuns = "No real run counts, so the impact is unknown.";

    private const string Method =
        "Each simulated row has the protocol, the key placement and the seeds of its real row.";

    /// <summary>Returns null if the scenario has no workload.</summary>
    /// <param name="cells">Each cell's simulation, followed by its real runs.</param>
    /// <param name="isComplete">True if every seed of every cell has run.</param>
    public static Conclusion? Create(ImmutableArray<SweepCellReport> cells, bool isComplete)
    {
        var table = new ImpactTable([.. cells.Select(cell => cell.Impact!)], isComplete);
        if (!table.Rows.Any(row => row.HasWorkload))
        {
            return null;
        }

        var counted = cells.Where(cell => cell.Runs > 0).ToLookup(cell => cell.Impact!.IsReal);
        if (counted.Count == 0)
        {
            return new Conclusion(table, ([], [NoRuns]), [.. DescribeLeftOut(table)], []);
        }

        var simulated = new Conclusion([.. counted[false]], isComplete);
        var real = new Conclusion([.. counted[true]], isComplete);
        return new Conclusion(
            table, PairedHeadline.Write(simulated, real),
            [.. DescribeLeftOut(table), .. DescribeEmptyRows(table), Method, .. real.Notes],
            [
                .. real.Warnings.Intersect(simulated.Warnings),
                .. real.Warnings.Except(simulated.Warnings).Select(warning => $"On real processes: {warning}"),
                .. simulated.Warnings.Except(real.Warnings).Select(warning => $"In the simulation: {warning}"),
            ])
        {
            FaultLines = real.FaultLines,
        };
    }

    private static IEnumerable<string> DescribeLeftOut(ImpactTable table)
    {
        (int Count, string Noun)[] reasons =
        [
            (table.Rows.Sum(row => row.LeftOut.Overloaded), "overloaded run"),
            (table.Rows.Sum(row => row.LeftOut.Interrupted), "interrupted run"),
            (table.Rows.Sum(row => row.LeftOut.Unmeasured), "unmeasured run"),
        ];
        var counts = reasons.Where(one => one.Count > 0).Select(one => CountedNoun.Format(one.Count, one.Noun));
        if (string.Join(" and ", counts) is { Length: > 0 } text)
        {
            yield return $"The table leaves out {text}.";
        }

        if (table.Rows.Any(row => row.LeftOut.Unmeasured > 0))
        {
            yield return SweepRunUpgrade.Notice;
        }
    }

    private static IEnumerable<string> DescribeEmptyRows(ImpactTable table)
    {
        var names = new CellNames([.. table.Rows.Select(row => row.Cell)]);
        return table.Rows.Index().Where(row => row.Item is { IsReal: true, Impact: null })
            .Select(row => $"With {names.GetPhrase(row.Index)}, no run counts, so the headline omits that row.");
    }
}
