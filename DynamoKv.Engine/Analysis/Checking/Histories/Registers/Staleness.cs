using static DynamoKv.Engine.Checking.Histories.VerdictFormatter;

namespace DynamoKv.Engine.Checking.Histories.Registers;

/// <summary>
/// Checks that the fraction of stale reads in a time window is within a limit. A read is stale if it misses a write
/// that was acknowledged before the read started.
/// </summary>
internal sealed class Staleness : HistoryChecker
{
    /// <summary>The key to check, or null to check all keys.</summary>
    public Key? Key { get; init; }

    /// <summary>The time window in which a read must start to be counted.</summary>
    public TimeWindow Window { get; init; }

    /// <summary>The maximum allowed fraction of stale reads, from 0 to 1.</summary>
    public double MaxShare { get; init; }

    /// <inheritdoc/>
    public override string Name => "stale reads";

    public StalenessReport Measure(History history)
    {
        ArgumentNullException.ThrowIfNull(history);
        history = history.OfKey(Key);
        return Window == TimeWindow.Always ? history.StaleReads : new StalenessReport(
            history.Registers.Sum(key => key.Reads.Count(read => Window.Contains(read.Invoked))),
            [.. history.StaleReads.Stale.Where(stale => Window.Contains(stale.Read.Invoked))]);
    }

    internal static StalenessReport FindAll(History history)
    {
        var stale = ImmutableArray.CreateBuilder<StaleRead>();
        var reads = 0;
        foreach (var key in history.Registers)
        {
            reads += CollectStaleReads(stale, key);
        }

        stale.Sort(static (left, right) => History.CompareByInvocation(left.Read, right.Read));
        return new StalenessReport(reads, stale.ToImmutable());
    }

    private protected override CheckerFindings FindViolations(History history)
    {
        var report = Measure(history);
        var result = new CheckerFindings
        {
            Summary = $"{FormatRatioWithVerb(report.Stale.Length, report.Reads, "read", "reads")} "
                + $"stale ({FormatPercent(report.StaleShare)}).",
        };
        if (report.StaleShare > MaxShare)
        {
            result.Findings.AddRange(report.Stale.Select(stale => new Finding(stale.Read, stale.Missed)));
        }

        return result;
    }

    private protected override Explanation ExplainViolation(History history, Finding finding)
    {
        var report = Measure(history);
        var first = RegisterViolationExplainer.ExplainMissedWrite(history.Keys.First(key => key.Key == finding.Culprit.Key), finding.Culprit)!.Value;
        return first with
        {
            Message = $"{FormatRatioWithVerb(report.Stale.Length, report.Reads, "read", "reads")} stale ({FormatPercent(report.StaleShare)}), "
                + $"above the limit of {FormatPercent(MaxShare)}. {first.Message}",
        };
    }

    private static int CollectStaleReads(ImmutableArray<StaleRead>.Builder stale, KeyRows key)
    {
        var times = new WriteTimeIndex(key);
        var reads = 0;
        List<HistoryRow> found = [];
        foreach (var read in key.Reads)
        {
            reads++;
            if (times.FindFirstMissedWrite(read) is not null)
            {
                found.Add(read);
            }
        }

        var counts = found.Count == 0 ? [] : MissedWriteCounter.Count(times, found);
        for (var index = 0; index < found.Count; index++)
        {
            var missed = times.FindFirstMissedWrite(found[index])!;
            stale.Add(new StaleRead(found[index], missed, counts[index], found[index].Invoked - missed.Returned!.Value));
        }

        return reads;
    }
}
