using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios.Assertions;
using static DynamoKv.Engine.Checking.Histories.VerdictFormatter;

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
            var clocks = evidence.StoredState.Nodes.Select(node => node.GetHints(key.Key)
                .Aggregate(node.GetRow(key.Key).Context, (clock, hint) => clock.Merge(hint.Versions.Context))).ToArray();
            foreach (var write in key.Writes.Where(row => row is { IsOk: true, Kind: HistoryKind.Write, Written.Dot: not null }))
            {
                counted++;
                var disks = clocks.Count(clock => KeyRows.ClockCoversWrite(clock, write));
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

    private static AssertionVerdict CreateFailureVerdict(Assertion assertion, int quorum, List<(HistoryRow Write, int Disks)> lost)
    {
        var (first, known) = lost[0];
        var sentence = $"{FormatCapitalizedOperation(first)} on '{first.Key}' was acknowledged, but at the end of the run, that write or a newer version is stored "
            + $"on {FormatCount(known, "disk", "disks")}, fewer than W = {quorum}.";
        var more = FormatAdditionalViolations(lost.Count - 1);
        var verdict = AssertionEvaluator.CreateVerdict(assertion, "durable", VerdictOutcome.Fail, sentence + more, first.BeginLine, first.EndLine);
        return verdict with { Witness = [.. lost.Select(one => one.Write)] };
    }

    // Reaping a tombstone also removes all record of the versions that the tombstone superseded.
    private static bool IsReaped(KeyRows key, HistoryRow write) =>
        key.Writes.Any(row => row.Kind == HistoryKind.Delete && row.IsOk && KeyRows.Replaces(row, write));
}
