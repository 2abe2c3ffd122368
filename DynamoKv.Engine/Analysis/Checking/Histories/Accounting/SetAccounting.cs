using static DynamoKv.Engine.Checking.Histories.VerdictFormatter;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Checking.Histories.Accounting;

/// <summary>Checks that a set never loses an element and never returns an element that was not added.</summary>
internal sealed class SetAccounting : HistoryChecker
{
    /// <inheritdoc/>
    public override string Name => "set";

    public static SetReport Measure(History history)
    {
        ArgumentNullException.ThrowIfNull(history);
        var elements = ImmutableArray.CreateBuilder<SetElement>();
        var unexpected = ImmutableArray.CreateBuilder<HistoryRow>();
        foreach (var key in history.Keys.Where(key => key.IsSet))
        {
            var tally = new SetElementTracker(key);
            elements.AddRange(tally.ClassifyElements());
            unexpected.AddRange(tally.UnexpectedReads);
        }

        return new SetReport(elements.ToImmutable(), unexpected.ToImmutable());
    }

    private protected override bool ReadRemovalCanRevealViolations => true;

    private protected override CheckerFindings FindViolations(History history)
    {
        var report = Measure(history);
        var result = new CheckerFindings();
        foreach (var lost in report.Elements.Where(element => element.Fate == ElementFate.Lost))
        {
            result.Findings.AddRange(lost.Adds.Select(add => new Finding(add, lost.LastAbsent)));
        }

        result.Findings.AddRange(report.Unexpected.Select(read => new Finding(read)));
        var unread = report.Count(ElementFate.NeverRead);
        result.InconclusiveReason = unread == 0 ? null : $"{FormatCount(unread, "acknowledged add was", "acknowledged adds were")} not followed by a read. "
            + "Read every set at the end of the run.";
        result.Summary = $"{FormatCount(report.Count(ElementFate.Stable), "acknowledged element is", "acknowledged elements are")} still present in the final read.";
        return result;
    }

    private protected override Explanation ExplainViolation(History history, Finding finding)
    {
        var row = finding.Culprit;
        if (!row.IsWrite)
        {
            return new Explanation($"{FormatCapitalizedOperation(row)} returned an element of '{row.Key}' that was never added{FormatLineNumbers(row)}.", [row]);
        }

        var element = Measure(history).Elements.First(candidate => candidate.Key == row.Key && candidate.Adds.Any(add => add.Number == row.Number));
        var absent = element.LastAbsent!;
        var known = element.IsAcknowledged ? "was acknowledged" : "was visible to a read";
        return new Explanation(
            $"{FormatCapitalizedOperation(row)} to '{row.Key}' {known}, but the element is missing from {FormatFinalRead(absent)} {FormatTimestamp(absent.Invoked)}. "
            + $"The element was visible for {FormatDuration(element.Latency)}{FormatLineNumbers(row, absent)}.",
            [row, absent]);
    }
}
