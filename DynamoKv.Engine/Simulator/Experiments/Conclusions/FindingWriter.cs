// Puts the findings of a conclusion into words.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>A statement in wordings from the longest to the shortest, without capitals or final periods.</summary>
/// <param name="IsEssential">True if earlier clauses should be shortened to make room for this one.</param>
internal sealed record ConclusionClause(bool IsEssential, params string[] Wordings);

/// <summary>States a finding as a clause, such as "with W = 3, 62% of writes fail during the outage".</summary>
internal sealed class FindingWriter(ImpactTable table, CellNames names, FaultNouns faults)
{
    public ConclusionClause Write(HarmFinding finding, bool isEssential)
    {
        int[] all = [.. Enumerable.Range(0, table.Rows.Length)];
        var (time, cause) = (DescribeTime(finding), DescribeCause(finding));

        // Without its time, harm that needs no fault would seem to be the fault's.
        var shortTime = finding is { WorstValue.IsCausedByFault: true, IsSecondPeriod: false } ? "" : time;
        if (finding.Worse.IsEmpty)
        {
            var isUniform = all.Length > 1 && !finding.Varies && finding.Values.All(value => value.Size is not null);
            var state = finding.Varies ? StateWorst(finding) : StateSimilar(finding, all);
            var scope = isUniform && finding.Harm is Harm.LostWrites or Harm.FailedWrites ? "in every row, " : "";
            return new(isEssential, scope + state + time + cause, state + time + cause, state + time, state + shortTime);
        }

        var named = $"{DescribeRows(finding.Worse)}, {State(finding, finding.Worse)}";
        var unnamed = StateWorst(finding);
        var (contrast, shortContrast) = DescribeContrast(finding);
        var needsContrast = finding.HarmsOtherRows || finding.Harm == Harm.LostWrites
            || (finding.Harm.IsLatency() && !finding.WorstValue.IsCausedByFault);
        var required = needsContrast ? shortContrast : "";
        if (finding.Better.Any(row => table.Rows[row][finding.Harm].Period != finding.Period))
        {
            // The table shows a worse period for such a row, so an optional contrast would flatter it.
            (contrast, shortContrast) = (required, required);
        }

        return new(
            isEssential, named + time + cause + contrast, named + time + cause + shortContrast,
            named + time + cause + required, named + time + required, named + shortTime + required, unnamed + shortTime);
    }

    // Rows can end at the same latency although some of them were as slow before the fault.
    private string StateSimilar(HarmFinding finding, int[] rows)
    {
        var isRise = finding.Harm.IsLatency() && finding.WorstValue.IsCausedByFault;
        var lowest = GetSizes(finding, rows).Min();
        if (!isRise || !rows.Any(row => finding.Values[row].Before >= lowest))
        {
            return State(finding, rows);
        }

        var name = finding.Harm.GetHeading().ToLowerInvariant();
        return $"in every row, {name} is {FormatValues(finding, rows)}";
    }

    private string StateWorst(HarmFinding finding) => finding.Harm.IsLatency() && finding.Highest != finding.Worst
        ? $"{DescribeRows([finding.Worst])}, {State(finding, [finding.Worst])}"
        : State(finding, [finding.Highest], "up to ");

    private string State(HarmFinding finding, IReadOnlyList<int> rows, string limit = "")
    {
        var amount = limit + FormatValues(finding, rows);
        return finding.Harm switch
        {
            Harm.LostWrites => StateLoss(finding, rows, limit.Length == 0 ? $"about {amount}" : amount),
            Harm.FailedWrites when finding.Reads is { } reads =>
                StateFailures(finding, rows, reads, limit.Length > 0 ? [reads.Highest] : rows, limit),
            Harm.FailedWrites => $"{amount} of writes fail",
            Harm.FailedReads => $"{amount} of reads fail",
            Harm.StaleReads => $"{amount} of reads are stale",
            Harm.Recovery => StateRecovery(finding, rows, amount),
            _ => StateLatency(finding, rows, limit),
        };
    }

    private string StateLoss(HarmFinding finding, IReadOnlyList<int> rows, string amount)
    {
        var cells = rows.Select(row => table.Rows[row].Impact!).ToList();
        var (lost, conflicts) = (cells.Sum(cell => cell.LostWrites.Numerator), cells.Sum(cell => cell.LostToConflicts));
        var reason = conflicts == 0 ? ""
            : conflicts == lost ? $" to conflicts{(table.HasFaults ? ", which need no fault" : "")}"
            : $", {ImpactNumbers.Format(MetricUnit.Share, (double)conflicts / lost)} of them to conflicts";
        var bound = finding.WorstValue.Value is null ? " or more" : "";
        var isOne = (amount + bound).EndsWith(" 1", StringComparison.Ordinal);
        return $"{amount}{bound} acknowledged {(isOne ? "write is" : "writes are")} lost per run{reason}";
    }

    private static string StateFailures(
        HarmFinding writes, IReadOnlyList<int> writeRows, HarmFinding reads, IReadOnlyList<int> readRows, string limit)
    {
        if (AreFarApart(writes, reads))
        {
            return $"{limit}{FormatValues(writes, writeRows)} of writes and {FormatValues(reads, readRows)} of reads fail";
        }

        double[] values = [.. GetSizes(writes, writeRows), .. GetSizes(reads, readRows)];
        values = limit.Length > 0 ? [values.Max()] : values;
        return $"{limit}{ImpactNumbers.FormatRange(MetricUnit.Share, values)} of requests fail";
    }

    private static bool AreFarApart(HarmFinding writes, HarmFinding reads) =>
        writes.WorstValue.Size / reads.WorstValue.Size is > 1.5 or < 1 / 1.5;

    private static string StateLatency(HarmFinding finding, IReadOnlyList<int> rows, string limit)
    {
        var (name, amount) = (finding.Harm.GetHeading().ToLowerInvariant(), FormatValues(finding, rows));
        if (!finding.WorstValue.IsCausedByFault)
        {
            return $"{name} is {limit}{amount}";
        }

        double[] before = [.. rows.Select(row => finding.Values[row].Before).OfType<double>()];
        var from = ImpactNumbers.FormatRange(MetricUnit.Milliseconds, before);
        return $"{name} rises from {from} to {(limit.Length > 0 ? "as much as " : "")}{amount}";
    }

    private string StateRecovery(HarmFinding finding, IReadOnlyList<int> rows, string amount)
    {
        if (finding.WorstValue.Value is not null)
        {
            return $"replicas take {amount} to get in sync";
        }

        var scope = rows.SequenceEqual(finding.Worse) ? rows.Select(row => table.Rows[row]) : table.Rows;
        var cells = scope.Select(row => row.Impact!).ToList();
        var limit = finding.WorstValue.Format(cells.Min(cell => cell.RecoveryLimit) / 1e6);
        return $"replicas are not {(cells.Exists(cell => cell.InSyncAfter.Runs > 0) ? "always " : "")}in sync within {limit}";
    }

    // Rare harm may be neither clearly the fault's nor as common before it. Then the clause claims neither.
    private string DescribeTime(HarmFinding finding) => finding.WorstValue switch
    {
        { Period: RunPeriod.All } => "",
        { IsCausedByFault: true } when !finding.Harm.IsLatency() && !finding.Values[finding.Highest].IsCausedByFault => "",
        { IsCausedByFault: true } or { Before: null } => $" {faults.GetTime(finding.Period)}",
        var value => value.Before * 2 >= value.Value ? $" regardless of {faults.Noun}" : "",
    };

    // Missing replicas and timeouts are what a reader expects of a fault. The other causes need to be pointed out.
    private static string DescribeCause(HarmFinding finding) => finding.WorstValue.Causes switch
    {
        [(FailureCause.SiblingLimit, _), ..] => " because a key reaches the sibling limit",
        [(FailureCause.Overload, _), ..] => " because of overload",
        _ => "",
    };

    private (string Long, string Short) DescribeContrast(HarmFinding finding)
    {
        int[] others = [.. Enumerable.Range(0, table.Rows.Length).Except(finding.Worse)];
        var hasAllValues = others.All(row => finding.Values[row].Value is not null);
        var named = $", compared with {FormatOthers(finding, finding.Better)} {DescribeRows(finding.Better, "for")}";
        var rest = hasAllValues ? $", compared with {FormatOthers(finding, others)} otherwise" : named;
        return (others.Length == finding.Better.Length && names.Describe(others) is not null ? named : rest, rest);
    }

    private static string FormatOthers(HarmFinding finding, IReadOnlyList<int> rows)
    {
        double[] sizes = [.. GetSizes(finding, rows), .. finding.Reads is { } reads ? GetSizes(reads, rows) : []];
        if (finding.Reads is not null && sizes.Max() > 0 && AreFarApart(finding, finding.Reads))
        {
            return $"{FormatValues(finding, rows)} and {FormatValues(finding.Reads, rows)}";
        }

        if (rows.Any(row => finding.Values[row].Guarantee is null))
        {
            return ImpactNumbers.FormatRange(finding.Harm.GetMetric().Unit, sizes);
        }

        return rows.All(row => finding.Values[row].IsRuledOut) ? "none" : "none seen";
    }

    private string DescribeRows(IReadOnlyCollection<int> rows, string preposition = "with") =>
        names.Describe(rows) is { } phrase
            ? $"{preposition} {phrase}"
            : string.Create(CultureInfo.InvariantCulture, $"in {rows.Count} of {table.Rows.Length} rows");

    private static string FormatValues(HarmFinding finding, IReadOnlyList<int> rows) =>
        GetSizes(finding, rows) is [_, ..] sizes ? ImpactNumbers.FormatRange(finding.Harm.GetMetric().Unit, sizes) : "none";

    private static double[] GetSizes(HarmFinding finding, IReadOnlyList<int> rows) =>
        [.. rows.Select(row => finding.Values[row].Size).OfType<double>()];
}
