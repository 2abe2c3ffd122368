using DynamoKv.Engine.Experiments.Impact;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Words one claim of a headline, with the numbers of its cells.</summary>
internal sealed class ClaimWriter(ImpactTable table, CellNames names, HeadlineClaim claim)
{
    private readonly ImpactRow _worstRow = table.Rows[claim.Stated[0]];
    private readonly List<ImpactValue> _stated = [.. claim.Stated.Select(row => table.Rows[row][claim.Harm])];

    /// <summary>The start of a clause, such as "with W = 3, ". Empty if the table has only one row.</summary>
    public string Subject => table.Rows.Length == 1 ? "" : $"{DescribeRows(claim.Stated)}, ";

    private ImpactValue Worst => _stated[0];

    private string Requests => claim.Harm.GetFailures() == Harm.FailedWrites ? "writes" : "reads";

    /// <summary>Returns the statement about the worst rows, and in parentheses what else the column shows.</summary>
    /// <param name="place">Words such as " in the simulation".</param>
    public string Describe(string place = "")
    {
        var usual = DescribeUsualRows();
        string?[] candidates =
        [
            DescribeCount(), DescribeCopies(claim.Stated), usual is null ? DescribeUsualValue() : null,
            DescribeOthers(), usual,
        ];
        var asides = string.Join("; ", candidates.OfType<string>());
        return DescribeValue() + place + (asides.Length == 0 ? "" : $" ({asides})");
    }

    /// <summary>Returns the end of a clause, such as ", against 0% with W = 1", if the claim compares rows.</summary>
    /// <param name="other">A table of the same cells, whose value is added if it is different.</param>
    public string DescribeBest(ImpactTable? other = null)
    {
        if (claim.Best is not { } best)
        {
            return "";
        }

        string[] values = [Quote(table.Rows[best]), Quote((other ?? table).Rows[best])];
        var copies = DescribeCopies([best]) is { } text ? $" ({text})" : "";
        return $", against {string.Join(" and ", values.Distinct())}{copies} with {names.GetPhrase(best)}";
    }

    private static string FormatShare(int count, int total, string noun) =>
        string.Create(CultureInfo.InvariantCulture, $"{count:N0} of {total:N0} {noun}");

    private string Quote(ImpactRow row) => row[claim.Harm] switch
    {
        { IsRuledOut: true } => "none",
        { UnrecoveredRuns: > 0 and var runs } => FormatShare(runs, row.Impact!.Runs, "runs"),
        var value when ImpactCell.IsMostlyLocal(row, value) => $"mostly local {Requests}",
        { Value: not null, LongestWait: null } value when Worst.LongestWait is not null => $"a p99 of {value.Amount}",
        var value when claim.Harm.IsLatency() => value.Amount ?? "unknown",
        _ => new ImpactCell(row, claim.Harm).Lines[0].Text,
    };

    private string DescribeRows(ImmutableArray<int> rows) =>
        claim.NamesRows && rows.Length < table.Rows.Length && names.FindPhrase(rows) is { } phrase
            ? $"with {phrase}"
            : CountRows(rows.Length);

    private string CountRows(int count) =>
        count == table.Rows.Length ? "in every row" : $"in {FormatShare(count, table.Rows.Length, "rows")}";

    private string FormatRange(List<double?> sizes)
    {
        var (low, high) = (Worst.Format(sizes.Min()!.Value), Worst.Format(sizes.Max()!.Value));
        return low == high ? high : $"{low} to {high}";
    }

    private string FormatSizes(List<ImpactValue> values) =>
        (values.Exists(value => value.IsLowerBound) ? "at least " : "")
        + FormatRange(values.ConvertAll(value => value.Size));

    /// <summary>Returns the statement about the worst rows alone.</summary>
    public string DescribeValue()
    {
        var amount = Worst.IsRare ? "a small share" : FormatSizes(_stated);
        return claim.Harm switch
        {
            _ when _stated.TrueForAll(value => value.LongestWait is not null) =>
                _stated.TrueForAll(value => value.Amount == Worst.Amount)
                    ? $"{Requests} wait up to {amount}"
                    : $"{Requests} have a longest wait of {amount}",
            _ when _stated.Exists(value => value.LongestWait is not null) =>
                $"{Requests} have a p99 or longest wait of {amount}",
            Harm.LostWrites => $"{amount} {(amount is "1" or "at least 1" ? "write is" : "writes are")} lost per run",
            Harm.FailedWrites or Harm.FailedReads => $"{amount} of {Requests} fail",
            Harm.StaleReads => $"{amount} of reads are stale",
            Harm.Siblings => $"{amount} of reads return siblings",
            Harm.WriteMedian => $"the median write takes {amount}",
            Harm.ReadMedian => $"the median read takes {amount}",
            Harm.WriteLatency => $"write p99 reaches {amount}",
            Harm.ReadLatency => $"read p99 reaches {amount}",
            Harm.Throughput when _stated.TrueForAll(value => value.IsMarked) => $"throughput falls to {amount}",
            Harm.Throughput => $"throughput is {amount}",
            _ => _stated.Min(value => value.RecoveryLimit) is { } limit
                ? $"the replicas are not in sync within {Worst.Format(limit)}"
                : $"the replicas are in sync after {amount}",
        };
    }

    // The table shows a rare share as a count, and an unfinished recovery with its runs.
    private string? DescribeCount()
    {
        if (Worst.UnrecoveredRuns == 0 || _worstRow.Impact!.Runs == 1)
        {
            return Worst.IsRare ? Quote(_worstRow) : null;
        }

        var isExact = _stated.TrueForAll(value => value.UnrecoveredRuns == Worst.UnrecoveredRuns);
        return $"in {(isExact ? "" : "up to ")}{Quote(_worstRow)}";
    }

    // A recovery time means little without the work that it took.
    private string? DescribeCopies(ImmutableArray<int> rows)
    {
        var impacts = rows.Select(row => table.Rows[row].Impact!).ToList();
        var most = impacts.MaxBy(impact => (double?)impact.CopiedKeys / impact.Runs)!.CopiedKeysText;
        return claim.Harm != Harm.Recovery || most is null ? null
            : impacts.TrueForAll(impact => impact.CopiedKeysText == most) ? most
            : $"up to {most}";
    }

    // Naming the worst row must not suggest that the others are safe.
    private string? DescribeOthers()
    {
        var others = claim.Rows.RemoveAll(row => claim.Stated.Contains(row) || row == claim.Best);
        var least = table.Rows[claim.Rows[^1]][claim.Harm];
        return others switch
        {
            [] => null,
            _ when least.UnrecoveredRuns > 0 => $"recovery is unfinished {DescribeRows(claim.Rows)}",
            [var only] when table.Rows.Length == 2 => $"{Quote(table.Rows[only])} in the other row",
            [var only] => $"{Quote(table.Rows[only])} with {names.GetPhrase(only)}",
            _ => $"at {(claim.Harm == Harm.Throughput ? "most" : "least")} {least.Format(least.Size!.Value)} "
                + DescribeRows(claim.Rows),
        };
    }

    // The stated rows give their baselines as numbers instead.
    private string? DescribeUsualRows()
    {
        var usual = claim.Rows.RemoveAll(row => !table.Rows[row][claim.Harm].OccursWithoutFaults);
        return usual.IsEmpty || (claim.Harm != Harm.Recovery && usual.SequenceEqual(claim.Stated))
            ? null
            : $"about as bad {_worstRow.BaselineLabel}"
                + (usual.Length == claim.Rows.Length ? "" : $" {CountRows(usual.Length)}");
    }

    private string? DescribeUsualValue()
    {
        if (_stated.TrueForAll(one => one.OccursWithoutFaults || one is { Harm: Harm.LostWrites, Baseline: > 0 }))
        {
            return $"{FormatSizes(_stated.ConvertAll(value => value.WithoutFaults!))} {_worstRow.BaselineLabel}";
        }

        var change = !_worstRow.HasFaults ? "the rate changed"
            : _worstRow.Cell.File.Faults.Length > 1 ? "the faults"
            : "the fault";
        return _stated.TrueForAll(one => one.OccursEarlier || one is { Harm: Harm.Throughput, IsMarked: true })
            ? $"{FormatRange(_stated.ConvertAll(value => value.Before))} before {change}"
            : null;
    }
}
