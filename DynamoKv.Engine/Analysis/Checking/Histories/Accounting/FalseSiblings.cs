using static DynamoKv.Engine.Checking.Histories.VerdictFormatter;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Checking.Histories.Accounting;

/// <summary>Checks that siblings are concurrent: no read returns a version together with its descendant.</summary>
internal sealed class FalseSiblings : HistoryChecker
{
    /// <inheritdoc/>
    public override string Name => "no false siblings";

    private protected override CheckerFindings FindViolations(History history)
    {
        if (!history.HasCausalContexts)
        {
            return new CheckerFindings { InconclusiveReason = "This check requires causal contexts, which are not recorded in last-write-wins mode." };
        }

        var result = new CheckerFindings();
        long reads = 0;
        foreach (var key in history.Registers)
        {
            foreach (var read in key.Reads.Where(row => row.Seen.Length > 1))
            {
                reads++;
                if (FindFalseSiblingPair(key, read) is { } pair)
                {
                    result.Findings.Add(new Finding(read, pair.Older, pair.Newer));
                }
            }
        }

        result.Summary = $"{FormatCount(reads, "read", "reads")} returned siblings, and no sibling descended from another.";
        return result;
    }

    private protected override Explanation ExplainViolation(History history, Finding finding)
    {
        var (read, older, newer) = (finding.Culprit, finding.FirstRelated!, finding.SecondRelated!);
        return new Explanation(
            $"{FormatCapitalizedOperation(read)} returned {older.Written} and {newer.Written} as siblings of '{read.Key}', "
            + $"although {FormatOperation(newer)} supersedes {FormatOperation(older)}{FormatLineNumbers(older, newer, read)}.",
            [older, newer, read]);
    }

    private static (HistoryRow Older, HistoryRow Newer)? FindFalseSiblingPair(KeyRows key, HistoryRow read)
    {
        HistoryRow[] writers = [.. read.Seen.Select(key.WriterOf).OfType<HistoryRow>()];
        foreach (var newer in writers)
        {
            foreach (var older in writers)
            {
                if (older.Number != newer.Number && newer.Observes(older))
                {
                    return (older, newer);
                }
            }
        }

        return null;
    }
}
