using DynamoKv.Engine.Checking.Histories.Registers;
using DynamoKv.Engine.Checking.Histories.Sessions;
using static DynamoKv.Engine.Checking.Histories.VerdictFormatter;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Checking.Histories.Recorded;

/// <summary>
/// Checks read-your-writes or monotonic reads per client and key in a history without contexts. A write counts as older
/// than another if it completed before the other started.
/// </summary>
internal sealed class SessionByTimes(SessionGuarantee guarantee) : HistoryChecker
{
    /// <inheritdoc/>
    public override string Name =>
        guarantee == SessionGuarantee.ReadYourWrites ? "read your writes" : "monotonic reads";

    private protected override CheckerFindings FindViolations(History history)
    {
        var result = new CheckerFindings();
        long reads = 0;
        foreach (var key in history.Registers)
        {
            var times = new WriteTimeIndex(key);
            foreach (var session in key.Rows.Where(row => row is { IsOk: true, Process: not null }).GroupBy(row => row.Process!, StringComparer.Ordinal))
            {
                reads += CheckSession(result, key, times, session);
            }
        }

        result.InconclusiveReason = reads == 0
            ? $"No client read a key that it had previously {(guarantee == SessionGuarantee.ReadYourWrites ? "written" : "read")}."
            : null;
        result.Summary = $"No read returned a value older than one its client had already {(guarantee == SessionGuarantee.ReadYourWrites ? "written" : "read")} "
            + $"({FormatCount(reads, "read", "reads")} checked).";
        return result;
    }

    private protected override Explanation ExplainViolation(History history, Finding finding)
    {
        var (read, earlier) = (finding.Culprit, finding.FirstRelated!);
        return new Explanation(
            $"{FormatCapitalizedOperation(read)} returned {FormatReadResult(read)} for '{read.Key}', although the same client's {FormatOperation(earlier)} "
            + $"had {(earlier.IsWrite ? "written a newer value" : $"returned a newer value ({FormatReadResult(earlier)})")} "
            + $"{FormatGap(earlier, read)} earlier{FormatLineNumbers(earlier, read)}.",
            [earlier, read]);
    }

    // Returns the number of reads that were checked.
    private int CheckSession(CheckerFindings result, KeyRows key, WriteTimeIndex times, IEnumerable<HistoryRow> session)
    {
        var knownWriteStarts = new LatestMoments();
        var reads = 0;
        foreach (var row in session)
        {
            if (!row.IsWrite && knownWriteStarts.First?.Precedes(row) == true && times.AreAllWritersKnown(row))
            {
                reads++;
                if (knownWriteStarts.FindAfter(times.GetLatestWriteTime(row)) is { } earlier && earlier.Precedes(row))
                {
                    result.Findings.Add(new Finding(row, earlier));
                }
            }

            foreach (var start in GetKnownWriteStarts(key, row))
            {
                knownWriteStarts.Add(start, row);
            }
        }

        return reads;
    }

    // Returns the starts of the writes that the client's later reads must reflect because of this operation.
    private IEnumerable<Moment> GetKnownWriteStarts(KeyRows key, HistoryRow row) =>
        guarantee == SessionGuarantee.ReadYourWrites ? row.IsWrite ? [row.Start] : []
        : row.Seen.Where(value => !value.IsTombstone).Select(key.WriterOf).OfType<HistoryRow>()
            .Select(key.GetEarliestStart);
}
