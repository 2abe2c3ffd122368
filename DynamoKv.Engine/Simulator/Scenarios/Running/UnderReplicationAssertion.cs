using DynamoKv.Engine.Checking;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Accounting;
using DynamoKv.Engine.Scenarios.Assertions;
using static DynamoKv.Engine.Checking.Histories.VerdictFormatter;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>
/// Checks that every acknowledged write survives the loss of any W - 1 disks. At the end of the run, at least W disks
/// must store the write or a version that supersedes it.
/// </summary>
internal static class UnderReplicationAssertion
{
    public static AssertionVerdict Check(Assertion assertion, RunEvidence evidence)
    {
        if (!evidence.History.HasCausalContexts)
        {
            return AssertionEvaluator.CreateVerdict(assertion, "durable", VerdictOutcome.Unknown,
                "This check requires causal contexts, which are not recorded in last-write-wins mode.");
        }

        var quorum = evidence.Scenario.Node.Quorum;
        var counted = 0;
        List<(HistoryRow Write, int Disks)> lost = [];
        foreach (var key in evidence.ClientHistory.Keys)
        {
            var checks = evidence.StoredState.Nodes.Select(disk => CreateDiskCheck(key, disk)).ToArray();
            foreach (var write in key.Writes.Where(row => row is { IsOk: true, Kind: HistoryKind.Write, Written.Dot: not null }))
            {
                counted++;
                var disks = checks.Count(holds => holds(write));
                if (disks < quorum.W && !IsReaped(key, write))
                {
                    lost.Add((write, disks));
                }
            }
        }

        var verdict = lost.Count > 0 ? CreateFailureVerdict(assertion, quorum.W, lost)
            : counted == 0 ? AssertionEvaluator.CreateVerdict(assertion, "durable", VerdictOutcome.Unknown, "No write was acknowledged.")
            : AssertionEvaluator.CreateVerdict(assertion, "durable", VerdictOutcome.Pass,
                $"{FormatCount(counted, "acknowledged write is", "acknowledged writes are")} stored or superseded "
                + $"on at least {FormatCount(quorum.W, "disk", "disks")}.");
        return counted == 0 ? verdict : verdict with { Measured = new Measurement(lost.Count) };
    }

    // A plain vector clock can cover a write that no client read, so the disk's clock is not always proof.
    private static Func<HistoryRow, bool> CreateDiskCheck(KeyRows key, DiskState disk)
    {
        SiblingSet[] held = [disk.GetRow(key.Key), .. disk.GetHints(key.Key).Select(hint => hint.Versions)];
        var clock = held.Aggregate(VectorClock.Empty, (merged, versions) => merged.Merge(versions.Context));
        return key.Writes.All(write => write.Unread.IsEmpty)
            ? write => KeyRows.ClockCoversWrite(clock, write)
            : FinalReadAnalysis.OfDisk(key, held.SelectMany(versions => versions.Siblings), clock).ReflectsWrite;
    }

    private static AssertionVerdict CreateFailureVerdict(Assertion assertion, int quorum, List<(HistoryRow Write, int Disks)> lost)
    {
        var (first, known) = lost[0];
        var sentence = $"{FormatCapitalizedOperation(first)} on '{first.Key}' was acknowledged, but at the end of the run, "
            + "that write or a version that supersedes it is stored "
            + $"on {FormatCount(known, "disk", "disks")}, fewer than W = {quorum}.";
        var more = FormatAdditionalViolations(lost.Count - 1);
        var verdict = AssertionEvaluator.CreateVerdict(assertion, "durable", VerdictOutcome.Fail, sentence + more, first.BeginLine, first.EndLine);
        return verdict with { Witness = [.. lost.Select(one => one.Write)] };
    }

    // Reaping a tombstone also removes all record of the versions that the tombstone superseded.
    private static bool IsReaped(KeyRows key, HistoryRow write) =>
        key.Writes.Any(row => row.Kind == HistoryKind.Delete && row.IsOk && KeyRows.Replaces(row, write));
}
