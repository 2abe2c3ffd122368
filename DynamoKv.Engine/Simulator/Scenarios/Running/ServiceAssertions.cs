using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Registers;
using DynamoKv.Engine.Checking.Histories.Service;
using DynamoKv.Engine.Scenarios.Assertions;
using static DynamoKv.Engine.Checking.Histories.VerdictFormatter;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>Checks service quality assertions: recovery after a fault and performance against a baseline.</summary>
internal static class ServiceAssertions
{
    public static AssertionVerdict Check(Assertion.Recovered recovered, RunEvidence evidence)
    {
        var name = recovered.Fault is { } id ? $"fault '{id}'" : "the last fault";
        if ((recovered.Fault is { } fault ? evidence.FaultEndTimes.GetValueOrDefault(fault) : evidence.Monitor.LastFaultTime) is not { } end)
        {
            return AssertionEvaluator.CreateVerdict(
                recovered, "recovered", VerdictOutcome.Unknown, recovered.Fault is null
                    ? "No fault occurred, so there was nothing to recover from."
                    : $"Fault '{recovered.Fault}' never started or never ended.");
        }

        var verdict = AssertionEvaluator.RunHistoryChecker(
            recovered, "recovered",
            new Timeliness
            {
                Max = recovered.Max,
                Share = recovered.Percentile / 100,
                Kinds = AssertionEvaluator.ToKindFilter(recovered.Operation),
                Window = new TimeWindow(end + recovered.Within),
            },
            evidence.ClientHistory);
        return verdict with { Sentence = $"{verdict.Sentence} The time window starts {FormatDuration(recovered.Within)} after {name} ended." };
    }

    public static AssertionVerdict Check(Assertion.NoWorse assertion, RunEvidence evidence)
    {
        var (kinds, history) = (AssertionEvaluator.ToKindFilter(assertion.Operation), evidence.ClientHistory);
        var available = new Availability { Kinds = kinds, Window = assertion.Than }.Measure(history);
        var slowest = new Latency { Kinds = kinds, Window = assertion.Than, Max = TimeSpan.Zero }.Measure(history).Quantile(assertion.Percentile / 100);
        var stale = new Staleness { Window = assertion.Than }.Measure(history);
        (string? Before, HistoryChecker Checker) bound = assertion.Figure switch
        {
            ServiceMetric.Latency => (
                slowest is { } wait ? FormatDuration(wait) : null,
                new Latency { Kinds = kinds, Window = assertion.Window, Share = assertion.Percentile / 100, Max = (slowest ?? TimeSpan.Zero) * (1 + assertion.By) }),
            ServiceMetric.StaleReads => (
                stale.Reads == 0 ? null : FormatPercent(stale.StaleShare), new Staleness { Window = assertion.Window, MaxShare = stale.StaleShare + assertion.By }),
            _ =>
                (available.Total == 0 ? null : FormatPercent(available.Share),
                    new Availability
                    {
                        Kinds = kinds,
                        Window = assertion.Window,
                        MinShare = available.Share - assertion.By
                    }),
        };
        if (bound.Before is null)
        {
            return AssertionEvaluator.CreateVerdict(assertion, "no_worse", VerdictOutcome.Unknown,
                "The baseline window contains no matching operations, so there is nothing to compare against.");
        }

        var verdict = AssertionEvaluator.RunHistoryChecker(assertion, "no_worse", bound.Checker, history);
        var metric = assertion.Figure switch
        {
            ServiceMetric.Latency => "latency",
            ServiceMetric.StaleReads => "stale read rate",
            _ => "availability",
        };
        return verdict with { Sentence = $"{verdict.Sentence} In the baseline window, the {metric} was {bound.Before}." };
    }
}
