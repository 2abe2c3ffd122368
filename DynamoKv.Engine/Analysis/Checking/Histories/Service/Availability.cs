// The availability checker and its report.
using static DynamoKv.Engine.Checking.Histories.VerdictFormatter;
using static DynamoKv.Engine.Texts.NumberText;
using static System.FormattableString;

namespace DynamoKv.Engine.Checking.Histories.Service;

/// <summary>Counts the operations in a time window by outcome. Retries are not counted separately.</summary>
internal readonly record struct AvailabilityReport(int Done, int Failed, int Unknown)
{
    public int Total => Done + Failed + Unknown;

    /// <summary>The fraction of operations that succeeded, or 1 if there were no operations.</summary>
    public double Share => Total == 0 ? 1 : (double)Done / Total;
}

/// <summary>Checks that a minimum fraction of operations succeeded. Retries are not counted separately.</summary>
internal sealed class Availability : HistoryChecker
{
    /// <summary>The operation types to include. If empty, all types are included.</summary>
    public ImmutableArray<HistoryKind> Kinds { get; init; } = [];

    /// <summary>Limits the check to operations scheduled to start within this window.</summary>
    public TimeWindow Window { get; init; }

    /// <summary>The minimum fraction of operations that must succeed, from 0 to 1.</summary>
    public double MinShare { get; init; } = 1;

    /// <inheritdoc/>
    public override string Name => "availability";

    public AvailabilityReport Measure(History history)
    {
        ArgumentNullException.ThrowIfNull(history);
        var counts = new int[3];
        foreach (var intent in SelectOperations(history))
        {
            counts[(int)intent.Outcome]++;
        }

        return new AvailabilityReport(counts[(int)HistoryOutcome.Ok], counts[(int)HistoryOutcome.Fail], counts[(int)HistoryOutcome.Info]);
    }

    private protected override CheckerFindings FindViolations(History history)
    {
        var report = Measure(history);
        var result = new CheckerFindings
        {
            InconclusiveReason = report.Total == 0 ? "No operations were requested in the time window being checked." : null,
            Summary = $"{FormatSummary(history)}.",
        };
        if (report.Share < MinShare)
        {
            result.Findings.AddRange(SelectOperations(history)
                .Where(intent => intent.Outcome != HistoryOutcome.Ok)
                .Select(intent => new Finding(intent.Attempts[0], AdditionalCulprits: intent.Attempts[1..])));
        }

        return result;
    }

    private protected override Explanation ExplainViolation(History history, Finding finding) =>
        new($"{FormatSummary(history)}, below the required {FormatPercent(MinShare)}. First unsuccessful operation: {FormatOperation(finding.Culprit)} "
            + $"on '{finding.Culprit.Key}', requested {FormatTimestamp(finding.Culprit.IntendedAt)}{FormatLineNumbers(finding.Culprit)}."
            + DescribeHeldOperations(history), [finding.Culprit]);

    private string DescribeHeldOperations(History history) =>
        SelectOperations(history).Count(intent => intent.IsHeld) is > 0 and var held
            ? $" The failures include {FormatCount(held, "operation", "operations")} "
                + "that only the end of the run answered, by lifting a fault."
            : "";

    private string FormatSummary(History history)
    {
        var (report, attempts) = (Measure(history), SelectOperations(history).Sum(intent => intent.Attempts.Length));
        return $"{Invariant($"{report.Done:N0} of ")}{FormatCount(report.Total, "operation", "operations")} succeeded "
            + $"({FormatPercent(report.Share)}{(attempts == report.Total ? "" : $"; {FormatCount(attempts, "attempt", "attempts")} in total")})";
    }

    private IEnumerable<HistoryIntent> SelectOperations(History history) =>
        HistoryIntent.Of(history, Kinds, Window);
}
