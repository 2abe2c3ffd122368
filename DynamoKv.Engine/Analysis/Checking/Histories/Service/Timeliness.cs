using static DynamoKv.Engine.Checking.Histories.VerdictFormatter;
using static DynamoKv.Engine.Texts.NumberText;
using static System.FormattableString;

namespace DynamoKv.Engine.Checking.Histories.Service;

/// <summary>
/// Checks that a minimum fraction of operations succeeded within a time limit of their scheduled start. Unlike
/// <see cref="Latency"/>, this checker counts unsuccessful operations as late.
/// </summary>
internal sealed class Timeliness : HistoryChecker
{
    /// <summary>The operation types to include. If empty, all types are included.</summary>
    public ImmutableArray<HistoryKind> Kinds { get; init; } = [];

    /// <summary>Limits the check to operations scheduled to start within this window.</summary>
    public TimeWindow Window { get; init; }

    /// <summary>The minimum fraction of operations that must succeed in time, from 0 to 1.</summary>
    public double Share { get; init; } = 0.99;

    public required TimeSpan Max { get; init; }

    /// <inheritdoc/>
    public override string Name => "timeliness";

    private protected override CheckerFindings FindViolations(History history)
    {
        var (total, late) = FindLateOperations(history);
        var result = new CheckerFindings
        {
            InconclusiveReason = total == 0
                ? "No operations were requested in the time window being checked." : null,
            Summary = $"{FormatSummary(total, late.Length)}."
        };
        if (total - late.Length < LatencyReport.GetRequiredCount(Share, total))
        {
            result.Findings.AddRange(late.Select(intent => new Finding(intent.Attempts[0], AdditionalCulprits: intent.Attempts[1..])));
        }

        return result;
    }

    private protected override Explanation ExplainViolation(History history, Finding finding)
    {
        var (total, late) = FindLateOperations(history);
        return new Explanation(
            $"{FormatSummary(total, late.Length)}, below the required {FormatPercent(Share)}. The first slow or unsuccessful operation was {FormatOperation(finding.Culprit)} "
            + $"on '{finding.Culprit.Key}', requested {FormatTimestamp(finding.Culprit.IntendedAt)}{FormatLineNumbers(finding.Culprit)}."
            + ClientQueueDelay.Describe(history, finding.Culprit), [finding.Culprit]);
    }

    private string FormatSummary(int total, int late) =>
        $"{Invariant($"{total - late:N0} of ")}{FormatCount(total, "operation", "operations")} succeeded within {FormatDuration(Max)} "
        + $"({FormatPercent(total == 0 ? 1 : (double)(total - late) / total)})";

    internal (int Wanted, ImmutableArray<HistoryIntent> Late) FindLateOperations(History history)
    {
        HistoryIntent[] total = [.. HistoryIntent.Of(history, Kinds, Window)];
        return (total.Length, [.. total.Where(intent => !(intent.Wait <= Max))]);
    }
}
