using static DynamoKv.Engine.Checking.Histories.VerdictFormatter;
using static DynamoKv.Engine.Texts.NumberText;
using static System.FormattableString;

namespace DynamoKv.Engine.Checking.Histories.Service;

/// <summary>
/// Checks that a latency percentile of the successful operations is within a limit. Latency is measured from the
/// scheduled start, so it includes queueing and retries. <see cref="Availability"/> covers unsuccessful operations.
/// </summary>
internal sealed class Latency : HistoryChecker
{
    /// <summary>The operation types to include. If empty, all types are included.</summary>
    public ImmutableArray<HistoryKind> Kinds { get; init; } = [];

    /// <summary>Limits the check to operations scheduled to start within this window.</summary>
    public TimeWindow Window { get; init; }

    /// <summary>The percentile as a fraction. For example, 0.999 is the 99.9th percentile.</summary>
    public double Share { get; init; } = 0.99;

    public required TimeSpan Max { get; init; }

    /// <summary>Leaves out held operations. An assertion keeps them, or an endless stall would pass it.</summary>
    public bool SkipsHeldOperations { get; init; }

    /// <inheritdoc/>
    public override string Name => "latency";

    public LatencyReport Measure(History history)
    {
        ArgumentNullException.ThrowIfNull(history);
        List<long> ticks = [];
        foreach (var intent in SelectOperations(history))
        {
            if (GetWait(intent) is { } wait)
            {
                ticks.Add(wait.Ticks);
            }
        }

        ticks.Sort();
        return new LatencyReport([.. ticks.Select(TimeSpan.FromTicks)]);
    }

    private protected override CheckerFindings FindViolations(History history)
    {
        var report = Measure(history);
        if (report.Quantile(Share) is not { } quantile)
        {
            return new CheckerFindings { InconclusiveReason = "No operation succeeded in the time window, so there is no latency to measure." };
        }

        var result = new CheckerFindings { Summary = FormatSummary(history, report) };
        if (quantile > Max)
        {
            result.Findings.AddRange(SelectOperations(history).Where(intent => GetWait(intent) > Max)
                .Select(intent => new Finding(intent.AnsweredBy!, AdditionalCulprits: intent.Attempts)));
        }

        return result;
    }

    private protected override Explanation ExplainViolation(History history, Finding finding) =>
        new(FormatSummary(history, Measure(history), $", above the limit of {FormatDuration(Max)}")
            + $" The first operation over the limit was {FormatOperation(finding.Culprit)} on "
            + $"'{finding.Culprit.Key}', which took {FormatDuration(finding.Culprit.Returned!.Value - finding.Culprit.IntendedAt)}{FormatLineNumbers(finding.Culprit)}."
            + ClientQueueDelay.Describe(history, finding.AdditionalCulprits![0]), [finding.Culprit]);

    // The percentile excludes unsuccessful operations, so the summary reports how many there were.
    private string FormatSummary(History history, LatencyReport report, string comparison = "")
    {
        var (succeeded, total) = (report.Sorted.Length, SelectOperations(history).Count());
        var rest = total > succeeded
            ? $" This excludes {FormatCount(total - succeeded, "operation", "operations")} that failed or had an unknown outcome."
            : "";
        return $"The p{Invariant($"{Share * 100:0.###}")} latency of {FormatCount(succeeded, "successful operation", "successful operations")} "
            + $"was {FormatDuration(report.Quantile(Share)!.Value)}{comparison}.{rest}";
    }

    private TimeSpan? GetWait(HistoryIntent intent) =>
        SkipsHeldOperations ? intent.Wait : intent.AnsweredBy?.Returned - intent.IntendedAt;

    private IEnumerable<HistoryIntent> SelectOperations(History history) =>
        HistoryIntent.Of(history, Kinds, Window);
}
