namespace DynamoKv.Engine.Checking.Histories.Registers;

/// <summary>
/// Checks that each key is a multi-writer regular register (Lamport 1986): a read returns the last write that completed
/// before it started, or a concurrent write. For a read with siblings, the newest sibling counts.
/// </summary>
internal sealed class RegularRegister : HistoryChecker
{
    /// <summary>The key to check, or null to check each key separately.</summary>
    public Key? Key { get; init; }

    /// <inheritdoc/>
    public override string Name => "regular";

    private protected override CheckerFindings FindViolations(History history)
    {
        var result = new CheckerFindings();
        long reads = 0;
        foreach (var key in history.OfKey(Key).Registers)
        {
            var times = new WriteTimeIndex(key);
            foreach (var read in key.Reads)
            {
                reads++;
                if (RegisterHistory.HasImpossibleValue(key, read))
                {
                    result.Findings.Add(new Finding(read));
                }
                else if (times.FindFirstMissedWrite(read) is { } missed)
                {
                    result.Findings.Add(new Finding(read, missed));
                }
            }
        }

        result.Summary = $"No read missed a previously acknowledged write ({NumberText.FormatCount(reads, "read", "reads")} checked).";
        return result;
    }

    private protected override Explanation ExplainViolation(History history, Finding finding) =>
        RegisterViolationExplainer.Explain(history, finding.Culprit);
}
