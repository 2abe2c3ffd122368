using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios.Assertions;
using static DynamoKv.Engine.Checking.Histories.VerdictFormatter;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>Checks that no read returns more live siblings than the assertion allows.</summary>
internal static class SiblingAssertion
{
    public static AssertionVerdict Check(Assertion.Siblings siblings, RunEvidence evidence)
    {
        HistoryRow[] reads = [.. evidence.ClientHistory.Rows.Where(row => row is { Kind: HistoryKind.Read, IsOk: true })];
        if (reads.MaxBy(row => row.LiveCount) is not { } largestRead)
        {
            return AssertionEvaluator.CreateVerdict(siblings, "siblings", VerdictOutcome.Unknown, "No read succeeded.");
        }

        var sentence =
            $"{FormatCapitalizedOperation(largestRead)} returned {FormatCount(largestRead.LiveCount, "version", "versions")} of '{largestRead.Key}', the most of any read.";
        var outcome = largestRead.LiveCount <= siblings.Max ? VerdictOutcome.Pass : VerdictOutcome.Fail;
        var verdict = AssertionEvaluator.CreateVerdict(
            siblings, "siblings", outcome, sentence, largestRead.BeginLine, largestRead.EndLine);
        return verdict with
        {
            Witness = [.. reads.Where(row => row.LiveCount > siblings.Max)],
            Measured = new Measurement(largestRead.LiveCount),
        };
    }
}
