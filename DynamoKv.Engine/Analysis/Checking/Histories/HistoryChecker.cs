namespace DynamoKv.Engine.Checking.Histories;

/// <summary>A stateless checker that verifies one guarantee against a history.</summary>
public abstract class HistoryChecker
{
    private const int MaxCounterexampleRounds = 100;

    /// <summary>The name of the guarantee, such as "linearizable".</summary>
    public abstract string Name { get; }

    public HistoryVerdict Check(History history)
    {
        ArgumentNullException.ThrowIfNull(history);
        var result = FindViolations(history);
        if (result.Findings.Count == 0)
        {
            return result.InconclusiveReason is { } reason
                ? new HistoryVerdict(Name, VerdictOutcome.Unknown, reason)
                : new HistoryVerdict(Name, VerdictOutcome.Pass, result.Summary);
        }

        var (sentence, rows) = ExplainViolation(history, result.Findings[0]);
        var more = result.Findings.Count - 1;
        return new HistoryVerdict(Name, VerdictOutcome.Fail, sentence + VerdictFormatter.FormatAdditionalViolations(more))
        {
            ViolationCount = result.Findings.Count,
            Example = rows,
            Witness = BuildCounterexample(history, result),
        };
    }

    private protected abstract CheckerFindings FindViolations(History history);

    private protected abstract Explanation ExplainViolation(History history, Finding finding);

    /// <summary>True if removing the offending operations can reveal new violations.</summary>
    private protected virtual bool RemovalCanRevealViolations => true;

    /// <summary>True if removing a read can reveal new violations, as when only the last read is checked.</summary>
    private protected virtual bool ReadRemovalCanRevealViolations => false;

    // Removing a write can reveal new violations. For example, a removed delete may have explained a missing value.
    private ImmutableArray<HistoryRow> BuildCounterexample(History history, CheckerFindings result)
    {
        var counterexample = GetOffendingOperations(result).ToDictionary(row => row.Number);
        for (var round = 0; RemovalCanRevealViolations && round < MaxCounterexampleRounds && result.Findings.Any(finding => finding.Culprit.IsWrite || ReadRemovalCanRevealViolations); round++)
        {
            result = FindViolations(history.Without(counterexample.Values));
            foreach (var row in GetOffendingOperations(result))
            {
                counterexample.TryAdd(row.Number, row);
            }
        }

        return [.. counterexample.Values.OrderBy(row => row.Start.ClockTime).ThenBy(row => row.Number)];
    }

    private static IEnumerable<HistoryRow> GetOffendingOperations(CheckerFindings result) =>
        result.Findings.SelectMany(finding => finding.AdditionalCulprits is { } others ? others.Prepend(finding.Culprit) : [finding.Culprit]).DistinctBy(row => row.Number);
}
