// Chooses what the headline of an impact table says.
using DynamoKv.Engine.Experiments.Impact;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>One cell that a headline restates, which is the worst of its color in its column.</summary>
/// <param name="Rows">The rows whose cells have that color, worst first.</param>
/// <param name="IsGray">True if the claim belongs on the second line.</param>
/// <param name="NamesRow">False if the headline gives the number of rows instead of the name of the worst.</param>
internal sealed record HeadlineClaim(Harm Harm, ImmutableArray<int> Rows, bool IsGray, bool NamesRow)
{
    public int Row => Rows[0];

    /// <summary>True if the claim is about its worst row alone.</summary>
    public bool SinglesOutRow => NamesRow || Rows.Length == 1;
}

/// <summary>Selects the most important cells of an impact table.</summary>
internal static class HeadlineClaims
{
    public const int MaxOtherMeasures = 3;

    /// <summary>Returns the claims in the order of the table's columns.</summary>
    public static ImmutableArray<HeadlineClaim> Select(ImpactTable table) =>
        Select(table.Rows, [.. ImpactColumns.All.Where(harm => table.Rows.Any(row => row[harm].IsMarked))]);

    private static ImmutableArray<HeadlineClaim> Select(ImmutableArray<ImpactRow> rows, List<Harm> marked)
    {
        var others = marked.Where(harm => !IsAlwaysStated(harm))
            .OrderBy(harm => (RepeatsRedP99(harm), !HasRedCell(harm), harm.IsMedian())).Take(MaxOtherMeasures);
        var stated = marked.Where(IsAlwaysStated).Concat(others).Order().ToList();
        var all = stated.SelectMany(harm => SelectInColumn(rows, harm, stated.Count)).ToList();
        var claims = all.FindAll(claim => !all.Exists(other => IsP99(other) && IsRedundant(claim, other)));

        // An unmarked row is stated only for comparison with a red one.
        var red = claims.Where(claim => rows[claim.Row][claim.Harm].IsRed).Select(claim => claim.Harm).ToHashSet();
        claims.RemoveAll(claim => !claim.IsGray && !red.Contains(claim.Harm));

        // An omitted median must not count toward the limit.
        var omitted = stated.Except(claims.Select(claim => claim.Harm)).ToList();
        return omitted.Count == 0 ? [.. claims] : Select(rows, [.. marked.Except(omitted)]);

        // A longest wait says nothing about a typical request, so it does not replace a median.
        bool IsP99(HeadlineClaim claim) => rows[claim.Row][claim.Harm].LongestWait is null;

        bool HasRedCell(Harm harm) => rows.Any(row => row[harm].IsRed);

        bool RepeatsRedP99(Harm harm) => harm.GetP99() is { } p99 && HasRedCell(p99);
    }

    public static bool IsAlwaysStated(Harm harm) => harm is Harm.LostWrites or Harm.Throughput or Harm.Recovery;

    // A gray p99 does not replace a red median, which would then be missing from the first line.
    private static bool IsRedundant(HeadlineClaim median, HeadlineClaim p99) =>
        median.Harm.GetP99() == p99.Harm && median.Row == p99.Row && median.SinglesOutRow && p99.SinglesOutRow
        && (median.IsGray || !p99.IsGray);

    private static IEnumerable<HeadlineClaim> SelectInColumn(ImmutableArray<ImpactRow> rows, Harm harm, int columnCount)
    {
        // A rare share is shown as a count, so it is not compared with the others.
        ImpactValue[] values = [.. rows.Select(row => row[harm])];
        var order = Enumerable.Range(0, values.Length)
            .OrderByDescending(row => (!values[row].IsRare, values[row].UnrecoveredRuns, values[row].Magnitude))
            .ToList();
        var worst = values[order[0]];
        var areAlike = values.All(value => value.IsMarked && value.IsRed == worst.IsRed && value.Resembles(worst));
        var namesRow = values.Length > 1 && !areAlike && RowNaming.IsAllowed(rows, harm, columnCount);

        // A row that was always slow is unmarked. Without it, the row whose latency doubled would seem the slowest.
        if (namesRow && !worst.IsMarked && values.Any(value => value.IsRed))
        {
            yield return new HeadlineClaim(harm, [order[0]], IsGray: false, namesRow);
        }

        foreach (var color in order.Where(row => values[row].IsMarked).GroupBy(row => values[row].MatchesBaseline))
        {
            yield return new HeadlineClaim(harm, [.. color], IsGray: color.Key, namesRow);
        }
    }
}
