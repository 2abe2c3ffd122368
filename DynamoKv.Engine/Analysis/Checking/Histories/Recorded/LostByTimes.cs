using DynamoKv.Engine.Checking.Histories.Registers;
using static DynamoKv.Engine.Checking.Histories.VerdictFormatter;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Checking.Histories.Recorded;

/// <summary>
/// Checks for lost acknowledged writes in a history without contexts, using only operation times. A key's final read
/// must not return data that was written entirely before an acknowledged write started. Of two concurrent writes,
/// either may win.
/// </summary>
internal sealed class LostByTimes : HistoryChecker
{
    /// <inheritdoc/>
    public override string Name => "no lost acknowledged writes";

    // Removing a lost write does not change whether any other write was lost.
    private protected override bool RemovalCanRevealViolations => false;

    private protected override CheckerFindings FindViolations(History history)
    {
        var result = new CheckerFindings();
        long kept = 0, unread = 0;
        foreach (var key in history.Registers)
        {
            var times = new WriteTimeIndex(key);
            var last = key.Reads.LastOrDefault(times.AreAllWritersKnown);
            var freshness = last is null ? Moment.MinValue : times.GetLatestWriteTime(last);
            foreach (var write in key.Writes.Where(row => row is { IsOk: true, Kind: HistoryKind.Write }))
            {
                if (last is null || !write.Precedes(last))
                {
                    unread++;
                }
                else if (freshness.IsBefore(write.Start))
                {
                    result.Findings.Add(new Finding(write, last));
                }
                else
                {
                    kept++;
                }
            }
        }

        result.Summary = $"{FormatCount(kept, "acknowledged write was", "acknowledged writes were")} either returned by the final read or overwritten."
            + $"{(unread == 0 ? "" : $" {FormatCount(unread, "other write was", "other writes were")} not followed by a read.")}";
        result.InconclusiveReason = kept == 0 ? "No key was read after an acknowledged write. Read every key at the end of the run." : null;
        return result;
    }

    private protected override Explanation ExplainViolation(History history, Finding finding)
    {
        var (write, read) = (finding.Culprit, finding.FirstRelated!);
        return new Explanation(
            $"{FormatCapitalizedOperation(write)} on '{write.Key}' was acknowledged {FormatGap(write, read)} "
            + $"before {FormatFinalRead(read)} began, "
            + $"but that read missed the write and returned {FormatReadResult(read)}{FormatLineNumbers(write, read)}.",
            [write, read]);
    }
}
