using static DynamoKv.Engine.Checking.Histories.VerdictFormatter;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Checking.Histories.Accounting;

/// <summary>
/// Checks that no acknowledged write is lost: the final read of the key must return the write or a descendant. A blind
/// write descends from all writes acknowledged before it started. Final reads should run after the cluster is
/// quiescent.
/// </summary>
public sealed class LostWrites : HistoryChecker
{
    /// <summary>The time at which the cluster became quiescent. If set, earlier reads are ignored.</summary>
    public Instant? SettledFrom { get; init; }

    /// <summary>
    /// True if a write also descends from its client's previous write of the key. A read in between ends that, because
    /// its context then says whether the client saw its own value.
    /// </summary>
    internal bool AllowsOwnOverwrites { get; init; }

    /// <inheritdoc/>
    public override string Name => "no lost acknowledged writes";

    // Removing a lost write does not change whether any other write was lost.
    private protected override bool RemovalCanRevealViolations => false;

    private protected override CheckerFindings FindViolations(History history)
    {
        var result = new CheckerFindings();
        long accounted = 0, unread = 0;
        foreach (var key in history.Registers)
        {
            var last = FinalReadAnalysis.TryCreate(key, SettledFrom, AllowsOwnOverwrites);
            foreach (var write in key.Writes.Where(row => row is { IsOk: true, Kind: HistoryKind.Write }))
            {
                if (last is null || !last.MustReflectWrite(write))
                {
                    unread++;
                }
                else if (last.ReflectsWrite(write))
                {
                    accounted++;
                }
                else if (last.HasUnknownVersion)
                {
                    result.InconclusiveReason = $"The final read of '{key.Key}' returned a value that no operation in this history wrote, "
                        + "so the writes it supersedes are unknown.";
                }
                else
                {
                    result.Findings.Add(new Finding(write, last.FinalRead));
                }
            }
        }

        if (unread > 0)
        {
            result.InconclusiveReason ??= $"{FormatCount(unread, "acknowledged write was", "acknowledged writes were")} not followed by a read. "
                + "Read every key at the end of the run.";
        }

        result.Summary = $"{FormatCount(accounted, "acknowledged write was", "acknowledged writes were")} either returned by the final read or superseded.";
        return result;
    }

    private protected override Explanation ExplainViolation(History history, Finding finding)
    {
        var (write, read) = (finding.Culprit, finding.FirstRelated!);
        return new Explanation(
            $"{FormatCapitalizedOperation(write)} on '{write.Key}' was acknowledged {FormatTimestamp(write.Returned!.Value)} and then lost. "
            + $"{FormatDuration(read.StartMicroseconds - write.EndMicroseconds)} later, {FormatFinalRead(read)} returned {FormatReadResult(read)}, "
            + $"with no version that descends from that write{FormatLineNumbers(write, read)}.",
            [write, read]);
    }
}
