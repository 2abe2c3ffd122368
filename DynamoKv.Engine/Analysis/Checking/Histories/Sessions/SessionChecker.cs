using static DynamoKv.Engine.Checking.Histories.VerdictFormatter;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Checking.Histories.Sessions;

/// <summary>
/// Checks one session guarantee per client and key: a later operation's context must include every write that an
/// earlier operation observed. Reaping a tombstone erases its causal past, so deleted writes may be missing from a
/// context as long as they do not reappear.
/// </summary>
public sealed class SessionChecker(SessionGuarantee guarantee) : HistoryChecker
{
    /// <inheritdoc/>
    public override string Name => guarantee switch
    {
        SessionGuarantee.ReadYourWrites => "read your writes",
        SessionGuarantee.MonotonicReads => "monotonic reads",
        SessionGuarantee.MonotonicWrites => "monotonic writes",
        SessionGuarantee.WritesFollowReads => "writes follow reads",
        _ => throw new InvalidOperationException($"Unknown session guarantee '{guarantee}'."),
    };

    private bool TracksOwnWrites => guarantee is SessionGuarantee.ReadYourWrites or SessionGuarantee.MonotonicWrites;

    private bool ChecksReads => guarantee is SessionGuarantee.ReadYourWrites or SessionGuarantee.MonotonicReads;

    private protected override CheckerFindings FindViolations(History history)
    {
        var result = new CheckerFindings { InconclusiveReason = DescribeMissingData(history) };
        if (result.InconclusiveReason is not null)
        {
            return result;
        }

        long operations = 0, withoutContext = 0;
        foreach (var key in history.Registers)
        {
            foreach (var session in GetSessionRows(key).GroupBy(row => row.Process!, StringComparer.Ordinal))
            {
                var state = new ClientSessionTracker(key);
                foreach (var row in session)
                {
                    (operations, withoutContext) = CheckOperation(result, state, row) ? (operations + 1, withoutContext) : (operations, withoutContext + 1);
                }
            }
        }

        result.InconclusiveReason = withoutContext == 0 ? null
            : $"{FormatCount(withoutContext, "operation has", "operations have")} no causal context, so the guarantee cannot be checked.";
        result.Summary = $"The {Name} guarantee held for {FormatCount(operations, "operation", "operations")}.";
        return result;
    }

    private protected override Explanation ExplainViolation(History history, Finding finding)
    {
        var (later, earlier, missing) = (finding.Culprit, finding.FirstRelated!, finding.SecondRelated!);
        var client = later.Process;
        var sentence = guarantee switch
        {
            SessionGuarantee.ReadYourWrites =>
                $"{FormatCapitalizedOperation(later)} by {client} returned {FormatReadResult(later)} for '{later.Key}', although {client}'s own {FormatOperation(missing)} was "
                + $"acknowledged {FormatElapsed(missing, later)} earlier",
            SessionGuarantee.MonotonicReads when later.Observes(missing) =>
                $"{FormatCapitalizedOperation(later)} by {client} returned {FormatReadResult(later)} for '{later.Key}', although {client}'s "
                + $"{FormatOperation(earlier)} had found that value expired {FormatElapsed(earlier, later)} earlier",
            SessionGuarantee.MonotonicReads =>
                $"{FormatCapitalizedOperation(later)} by {client} returned {FormatReadResult(later)} for '{later.Key}' and missed {FormatOperation(missing)}, "
                + $"which {client}'s {FormatOperation(earlier)} had observed {FormatElapsed(earlier, later)} earlier",
            SessionGuarantee.MonotonicWrites =>
                $"{FormatCapitalizedOperation(later)} by {client} on '{later.Key}' does not descend from {client}'s own {FormatOperation(missing)}, "
                + $"which was acknowledged {FormatElapsed(missing, later)} earlier",
            _ =>
                $"{FormatCapitalizedOperation(later)} by {client} on '{later.Key}' does not descend from {FormatOperation(missing)}, which {client}'s {FormatOperation(earlier)} had observed "
                + $"{FormatElapsed(earlier, later)} earlier",
        };
        HistoryRow[] rows = [.. new[] { missing, earlier, later }.DistinctBy(row => row.Number)];
        return new Explanation($"{sentence}{FormatLineNumbers(rows)}.", [.. rows]);
    }

    private static string? DescribeMissingData(History history) =>
        !history.HasCausalContexts ? "This check requires causal contexts, which are not recorded in last-write-wins mode."
        : history.Rows.Length > 0 && !history.HasClientNames ? "The history does not record which client issued each operation."
        : null;

    // Skip writes with an unknown outcome and version, unless a read returned them, because they may not have happened.
    private static IEnumerable<HistoryRow> GetSessionRows(KeyRows key)
    {
        var observedWrites = new Lazy<HashSet<int?>>(() => [.. key.Reads.SelectMany(read => read.Seen).Select(value => key.WriterOf(value)?.Number)]);
        return key.Rows.Where(row => row.Process is not null
            && (row is not { Outcome: HistoryOutcome.Info, Context: null, Written: { Dot: null } } || observedWrites.Value.Contains(row.Number)));
    }

    private static string FormatElapsed(HistoryRow earlier, HistoryRow later) => FormatDuration(later.StartMicroseconds - earlier.EndMicroseconds);

    // Returns false if the operation lacks a context that the check needs.
    private bool CheckOperation(CheckerFindings result, ClientSessionTracker state, HistoryRow row)
    {
        var mustCheck = row.IsWrite != ChecksReads && (row.IsWrite ? row.MayHaveHappened : row.IsOk);
        if (mustCheck && row.Context is { } context && state.FindMissingWrite(row, context, TracksOwnWrites) is { } missing)
        {
            result.Findings.Add(new Finding(row, missing.Earlier, missing.Write));
        }
        else if (mustCheck && guarantee == SessionGuarantee.MonotonicReads && state.FindUnexpiredWrite(row) is { } expired)
        {
            result.Findings.Add(new Finding(row, expired.Earlier, expired.Write));
        }

        if (row.IsOk)
        {
            state.RecordCompleted(row);
        }

        return row.Context is not null || !(mustCheck || (!TracksOwnWrites && row is { IsWrite: false, IsOk: true }));
    }
}
