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

    /// <summary>Returns the start of a sentence about one claim, with a place such as "in the simulation".</summary>
    public string WriteOpening(HeadlineClaim claim, string place) =>
        ValueWords.Capitalize(DescribeRows(claim) + Describe(claim, $" {place}"));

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
            .. claims.GroupBy(DescribeRows, claim => Describe(claim, place: ""))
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

    private string Describe(HeadlineClaim claim, string place)
    {
        var statement = (claim.Harm == Harm.Recovery ? DescribeRecovery(claim) : DescribeValue(claim)) + place;
        string?[] candidates = [DescribeEarlierValue(claim), DescribeBaseline(claim), DescribeOtherRows(claim)];
        string[] asides = [.. candidates.OfType<string>().Distinct()];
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
            _ when value.LongestWait is not null =>
                $"{(claim.Harm == Harm.WriteLatency ? "writes" : "reads")} wait up to {number}",
            Harm.Throughput => $"throughput falls {(isExact ? "to" : "as low as")} {number}",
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
        if (claim.NamesRow || table.Rows.Length == 1 || row.Impact!.Runs == 1)
        {
            return statement;
        }

        var share = FormatShare(value.UnrecoveredRuns, row.Impact.Runs);
        return claim.Rows.All(one => table.Rows[one][Harm.Recovery].UnrecoveredRuns == value.UnrecoveredRuns)
            ? $"{statement} in {share} runs"
            : $"{statement} ({share} runs in the worst row)";
    }

    // A median or a throughput is marked for its change, so the value alone can make the fastest row look like the worst.
    private string? DescribeEarlierValue(HeadlineClaim claim)
    {
        var row = table.Rows[claim.Row];
        var value = row[claim.Harm];
        var change = !row.HasFaults ? "the rate changed" : row.Cell.File.Faults.Length > 1 ? "the faults" : "the fault";
        return value switch
        {
            _ when !claim.Harm.IsMedian() && claim.Harm != Harm.Throughput => null,
            { Before: { } before } => $"{value.Format(before)} before {change}",
            { Baseline: { } baseline } => $"{value.Format(baseline)} {row.BaselineLabel}",
            _ => "earlier value unknown",
        };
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
    private string? DescribeOtherRows(HeadlineClaim claim) => claim switch
    {
        { NamesRow: false } or { Rows.Length: 1 } => null,
        { Harm: Harm.LostWrites } => $"writes are lost in {CountRows(claim)}",
        { Harm: Harm.Recovery } => $"recovery is unfinished in {CountRows(claim)}",
        { Harm: Harm.FailedWrites, IsGray: false } => $"writes fail in {CountRows(claim)}",
        { Harm: Harm.FailedReads, IsGray: false } => $"reads fail in {CountRows(claim)}",
        { Harm: Harm.StaleReads, IsGray: false } => $"reads are stale in {CountRows(claim)}",
        _ => null,
    };

    private static string FormatSize(ImpactValue value) =>
        (value.IsLowerBound ? "at least " : "") + value.Format(value.Size!.Value);

    private static string FormatShare(int count, int total) =>
        string.Create(CultureInfo.InvariantCulture, $"{count:N0} of {total:N0}");
}
