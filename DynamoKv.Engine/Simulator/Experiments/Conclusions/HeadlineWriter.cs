using DynamoKv.Engine.Experiments.Impact;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Arranges the verdict and the claims of a headline in sentences, on one or two lines.</summary>
internal sealed class HeadlineWriter(ImpactTable table, CellNames names)
{
    public const int MaxSentences = 5;

    /// <summary>Returns the line that answers the question, and the line with the remaining harm, if any.</summary>
    public (string Headline, string? Subhead) Write(
        ImmutableArray<string> verdict, ImmutableArray<HeadlineClaim> claims)
    {
        var answers = claims.RemoveAll(claim => claim.Kind is ClaimKind.Red or ClaimKind.Gray);
        List<string> clauses = [.. answers.Select(WriteAlone)];
        clauses.AddRange(DescribeSimilarRows(claims, place: ""));

        // The first line states red harm, or its absence, even if the rows differ most in another column.
        var statesHarm = answers.Any(claim => claim.Kind == ClaimKind.Difference && HasRedCell(claim.Harm));
        var firstLine = verdict.Length + clauses.Count + (statesHarm ? 0 : 1);
        clauses.AddRange(DescribeAbsentHarm());
        clauses.AddRange(WriteTogether(claims, ClaimKind.Red));
        firstLine = Math.Min(firstLine, verdict.Length + clauses.Count);
        clauses.AddRange(WriteTogether(claims, ClaimKind.Gray));

        var sentences = ToSentences(verdict, clauses);
        var subhead = string.Join(' ', sentences.Skip(firstLine));
        return (string.Join(' ', sentences.Take(firstLine)), subhead.Length == 0 ? null : subhead);
    }

    /// <summary>Gives each clause a sentence after the verdict. The last sentence takes all that remain.</summary>
    public static List<string> ToSentences(ImmutableArray<string> verdict, List<string> clauses)
    {
        var single = MaxSentences - verdict.Length - 1;
        var texts = clauses.Take(single).Append(string.Join("; ", clauses.Skip(single)));
        return [.. verdict, .. texts.Where(text => text.Length > 0).Select(text => $"{ValueWords.Capitalize(text)}.")];
    }

    /// <summary>Returns a clause if there are rows to compare, but no claim has their largest difference.</summary>
    /// <param name="place">Words such as " on real processes".</param>
    public IEnumerable<string> DescribeSimilarRows(ImmutableArray<HeadlineClaim> claims, string place)
    {
        if (table.Rows.Length > 1 && !claims.Any(claim => claim.Kind == ClaimKind.Difference))
        {
            var differs = claims.Any(claim => claim.Best is not null)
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
