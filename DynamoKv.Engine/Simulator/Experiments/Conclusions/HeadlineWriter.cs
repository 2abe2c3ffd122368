using DynamoKv.Engine.Experiments.Impact;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Words the claims of a headline. The claims about one row form one sentence.</summary>
internal sealed class HeadlineWriter(ImpactTable table, CellNames names)
{
    private bool HasFailures =>
        table.Rows.Any(row => row[Harm.FailedWrites].PerRun > 0 || row[Harm.FailedReads].PerRun > 0);

    /// <summary>Returns the first line, and the line for the gray cells if there are any.</summary>
    public (string Headline, string? Subhead) Write(ImmutableArray<HeadlineClaim> claims)
    {
        var subhead = WriteLine(claims.Where(claim => claim.IsGray));
        var headline = WriteLine(claims.Where(claim => !claim.IsGray))
            ?? (subhead is null ? DescribeUnmarked() : DescribeOnlyGray());
        return (headline, subhead);
    }

    private string DescribeUnmarked() => (HasFailures, table.Rows.Any(row => row[Harm.StaleReads].PerRun > 0)) switch
    {
        (true, true) => "Only a few requests failed or were stale, and no lost write was seen.",
        (true, false) => "Only a few requests failed, and no lost write or stale read was seen.",
        (false, true) => "No request failed, only a few reads were stale, and no lost write was seen.",
        _ => "No request failed, and no lost write or stale read was seen.",
    };

    private string DescribeOnlyGray() => HasFailures
        ? $"Most of the harm also occurs {table.Rows[0].BaselineLabel}."
        : "No request failed, and no lost write was seen.";

    private string? WriteLine(IEnumerable<HeadlineClaim> claims)
    {
        string[] sentences =
        [
            .. claims.GroupBy(DescribeRows, Describe)
                .Select(sentence => ValueWords.Capitalize($"{sentence.Key}{JoinClauses([.. sentence])}.")),
        ];
        return sentences.Length == 0 ? null : string.Join(' ', sentences);
    }

    private static string JoinClauses(string[] clauses) =>
        clauses is [var only] ? only : $"{string.Join(", ", clauses[..^1])}, and {clauses[^1]}";

    private string DescribeRows(HeadlineClaim claim) =>
        table.Rows.Length == 1 ? ""
        : claim.NamesRow ? $"with {names.GetPhrase(claim.Row)}, "
        : $"in {CountRows(claim)}, ";

    private string CountRows(HeadlineClaim claim) => claim.Rows.Length == table.Rows.Length
        ? "every row"
        : $"{FormatShare(claim.Rows.Length, table.Rows.Length)} rows";

    private string Describe(HeadlineClaim claim)
    {
        var statement = claim.Harm == Harm.Recovery ? DescribeRecovery(claim) : DescribeValue(claim);
        string[] asides = [.. new[] { DescribeBaseline(claim), DescribeOtherRows(claim) }.OfType<string>()];
        return asides.Length == 0 ? statement : $"{statement} ({string.Join("; ", asides)})";
    }

    private string DescribeValue(HeadlineClaim claim)
    {
        var value = table.Rows[claim.Row][claim.Harm];
        var isExact = claim.NamesRow || table.Rows.All(row => row[claim.Harm].Amount == value.Amount);
        var number = value.Format(value.Size!.Value);
        var amount = isExact ? FormatSize(value) : $"up to {number}";
        var lost = !isExact && value.IsLowerBound ? "known to be lost" : "lost";
        return claim.Harm switch
        {
            Harm.LostWrites => $"{amount} {(number == "1" ? "write is" : "writes are")} {lost} per run",
            Harm.FailedWrites => $"{amount} of writes fail",
            Harm.FailedReads => $"{amount} of reads fail",
            Harm.StaleReads => $"{amount} of reads are stale",
            Harm.WriteMedian => $"the median write takes {amount}",
            Harm.ReadMedian => $"the median read takes {amount}",
            Harm.WriteLatency => $"write p99 reaches {amount}",
            _ => $"read p99 reaches {amount}",
        };
    }

    // Rows can wait for different times, and only the shortest is true of them all.
    private string DescribeRecovery(HeadlineClaim claim)
    {
        var row = table.Rows[claim.Row];
        var value = row[Harm.Recovery];
        var limit = claim.NamesRow
            ? value.RecoveryLimit
            : claim.Rows.Min(one => table.Rows[one][Harm.Recovery].RecoveryLimit);
        var statement = $"the replicas are not in sync within {value.Format(limit!.Value)}";
        return claim.NamesRow || table.Rows.Length == 1 || row.Impact!.Runs == 1
            ? statement
            : $"{statement} in up to {FormatShare(value.UnrecoveredRuns, row.Impact.Runs)} runs";
    }

    private string? DescribeBaseline(HeadlineClaim claim)
    {
        var row = table.Rows[claim.Row];
        return (claim, row[claim.Harm].WithoutFaults) switch
        {
            ({ IsGray: true, Harm: Harm.Recovery }, { } baseline) =>
                $"also in {FormatShare(baseline.UnrecoveredRuns, row.Baseline!.Runs)} runs {row.BaselineLabel}",
            ({ IsGray: true } or { Harm: Harm.LostWrites }, { Size: > 0 } baseline) =>
                $"{FormatSize(baseline)} {row.BaselineLabel}",
            _ => null,
        };
    }

    // Naming the worst row must not suggest that the others are safe.
    private string? DescribeOtherRows(HeadlineClaim claim) =>
        claim is { NamesRow: true, Rows.Length: > 1 } && HeadlineClaims.IsAlwaysStated(claim.Harm)
            ? $"{(claim.Harm == Harm.LostWrites ? "writes are lost" : "recovery is unfinished")} in {CountRows(claim)}"
            : null;

    private static string FormatSize(ImpactValue value) =>
        (value.IsLowerBound ? "at least " : "") + value.Format(value.Size!.Value);

    private static string FormatShare(int count, int total) =>
        string.Create(CultureInfo.InvariantCulture, $"{count:N0} of {total:N0}");
}
