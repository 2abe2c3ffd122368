using DynamoKv.Engine.Checking.Histories.Registers;
using static DynamoKv.Engine.Checking.Histories.VerdictFormatter;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Checking.Histories.Accounting;

/// <summary>
/// Checks that deleted values do not reappear in a key's final read. A value that was written more than once counts as
/// deleted only if the delete supersedes every write that the read could have seen.
/// </summary>
internal sealed class Resurrection : HistoryChecker
{
    /// <summary>The time at which the cluster became quiescent. If set, earlier reads are ignored.</summary>
    public Instant? SettledFrom { get; init; }

    /// <inheritdoc/>
    public override string Name => "no resurrection";

    private protected override CheckerFindings FindViolations(History history)
    {
        var result = new CheckerFindings();
        long deletes = 0, unread = 0;
        foreach (var key in history.Registers)
        {
            var last = FinalReadAnalysis.TryCreate(key, SettledFrom);
            var times = key.HasUniqueValues ? null : new WriteTimeIndex(key);
            foreach (var delete in key.Writes.Where(row => row is { IsOk: true, Kind: HistoryKind.Delete }))
            {
                if (last is null || !last.MustReflectWrite(delete))
                {
                    unread++;
                }
                else if (FindResurrectedWrite(key, times, last.FinalRead, delete) is { } resurrected)
                {
                    result.Findings.Add(new Finding(delete, last.FinalRead, resurrected));
                }
                else
                {
                    deletes++;
                }
            }
        }

        result.InconclusiveReason = unread == 0
            ? null
            : $"{FormatCount(unread, "acknowledged delete was", "acknowledged deletes were")} not followed by a read. "
                + "Read every key at the end of the run.";
        result.Summary = $"No deleted value reappeared ({FormatCount(deletes, "acknowledged delete", "acknowledged deletes")} checked).";
        return result;
    }

    private protected override Explanation ExplainViolation(History history, Finding finding)
    {
        var (delete, read, write) = (finding.Culprit, finding.FirstRelated!, finding.SecondRelated!);
        return new Explanation(
            $"{FormatCapitalizedOperation(read)} returned {write.Written} for '{read.Key}' "
            + $"{FormatGap(delete, read)} after {FormatOperation(delete)} was acknowledged, "
            + $"although that delete supersedes {FormatOperation(write)}{FormatLineNumbers(write, delete, read)}.",
            [write, delete, read]);
    }

    private static HistoryRow? FindResurrectedWrite(
        KeyRows key, WriteTimeIndex? times, HistoryRow read, HistoryRow delete)
    {
        foreach (var value in read.Seen)
        {
            if (!value.IsTombstone && key.WriterOf(value) is { } writer && KeyRows.Replaces(delete, writer)
                && (times is null || value.Dot is not null
                    || times.GetLatestWriteTime(read, value).IsBefore(delete.Start)))
            {
                return writer;
            }
        }

        return null;
    }
}
