using DynamoKv.Engine.Experiments.Impact;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Arranges the claims of a headline in sentences.</summary>
internal sealed class HeadlineWriter(ImpactTable table, CellNames names)
{
    /// <summary>Returns the sentences that answer the question, and then those with the remaining harm.</summary>
    public (ImmutableArray<string> Answer, ImmutableArray<string> Remainder) Write(ImmutableArray<HeadlineClaim> claims)
    {
        var answers = claims.RemoveAll(claim => claim.Kind is ClaimKind.Red or ClaimKind.Gray);
        var (copies, inPeriod) = (new BulkCopyWording(table, names), PeriodDifferences.Describe(table, names));
        var (copy, copiesDiffer) = (copies.Describe(), copies.RowsDiffer);
        List<string?> clauses =
        [
            .. answers.Select(claim => IsExplainedByCopies(claim) ? copy : WriteAlone(claim)), inPeriod,
            copiesDiffer && !answers.Any(IsExplainedByCopies) ? copy : null,
        ];
        clauses.AddRange(inPeriod is null ? DescribeSimilarRows(claims, place: "", copiesDiffer) : []);

        // The answer states red harm, or its absence, even if the rows differ most in another column.
        var statesHarm = answers.Any(claim => claim.Kind == ClaimKind.Difference && HasRedCell(claim.Harm));
        var answerLength = clauses.Count + (statesHarm ? 0 : 1);
        clauses.AddRange(DescribeAbsentHarm());
        clauses.AddRange(WriteTogether(claims, ClaimKind.Red));
        answerLength = Math.Min(answerLength, clauses.Count);
        clauses.AddRange(WriteTogether(claims, ClaimKind.Gray));
        clauses.Add(copiesDiffer ? null : copy);
        return (ToSentences(clauses.Take(answerLength)), ToSentences(clauses.Skip(answerLength)));

        // The time until the replicas are in sync then only repeats that of the copy.
        bool IsExplainedByCopies(HeadlineClaim claim) => claim.Harm == Harm.Recovery && copiesDiffer
            && table.FindWorstMarked(Harm.Recovery) is null && copies.DescribeLateKeys() is null;
    }

    public static ImmutableArray<string> ToSentences(IEnumerable<string?> clauses) =>
        [.. clauses.OfType<string>().Select(clause => $"{ValueWords.Capitalize(clause)}.")];

    /// <summary>Returns a clause if there are rows to compare, but no claim has their largest difference.</summary>
    /// <param name="place">Words such as " on real processes".</param>
    /// <param name="differOtherwise">True if another clause has stated a difference.</param>
    public IEnumerable<string> DescribeSimilarRows(
        ImmutableArray<HeadlineClaim> claims, string place, bool differOtherwise = false)
    {
        if (table.Rows.Length > 1 && !claims.Any(claim => claim.Kind == ClaimKind.Difference))
        {
            var differs = differOtherwise || claims.Any(claim => claim.Best is not null)
                || table.Rows.Any(row => row.Target?.Outcome != table.Rows[0].Target?.Outcome);
            var seeds = CountedNoun.Format(table.Rows.Min(row => row.Impact!.Runs), "seed");
            var columns = differs ? "no other column" : "no column";
            yield return $"{columns} differs significantly between the rows{place} in {seeds}";
        }
    }

    /// <summary>Returns a clause on the harm that was not seen, unless a cell is red.</summary>
    public IEnumerable<string> DescribeAbsentHarm()
    {
        if (ImpactColumns.All.Any(HasRedCell))
        {
            yield break;
        }

        var failed = table.Rows.SelectMany(row => row.Values)
            .Where(value => value.Harm.IsFailure() && value.PerRun > 0).ToList();
        var failures = failed.Count == 0 ? "no request failed"
            : failed.Exists(value => value.IsMarked) ? $"most failures also occur {table.Rows[0].BaselineLabel}"
            : failed.TrueForAll(value => value.IsRare) ? "only a few requests failed"
            : "the shares of failures are within the target";
        yield return table.FindWorstMarked(Harm.StaleReads) is not null ? $"{failures}, and no lost write was seen"
            : table.Rows.Any(row => row[Harm.StaleReads].PerRun > 0)
                ? $"{failures}, only a few reads were stale, and no lost write was seen"
                : $"{failures}, and no lost write or stale read was seen";
    }

    private static string JoinClauses(string[] clauses) =>
        clauses is [var only] ? only : $"{string.Join(", ", clauses[..^1])}, and {clauses[^1]}";

    private bool HasRedCell(Harm harm) => table.Rows.Any(row => row[harm].IsRed);

    private string WriteAlone(HeadlineClaim claim)
    {
        var writer = new ClaimWriter(table, names, claim);
        var start = claim.Kind == ClaimKind.Cost ? "but " : "";
        return start + writer.Subject + writer.Describe() + writer.DescribeBest();
    }

    // The claims about the same rows share a clause. Equal counts can stand for different rows.
    private IEnumerable<string> WriteTogether(ImmutableArray<HeadlineClaim> claims, ClaimKind kind) =>
        from claim in claims
        where claim.Kind == kind
        let writer = new ClaimWriter(table, names, claim)
        group writer.Describe() by (writer.Subject, Rows: string.Join(' ', claim.Stated.Order())) into clause
        select clause.Key.Subject + JoinClauses([.. clause]);
}
