using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Sessions;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Assertions;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Web.UI.Experiments.Editing;

/// <summary>Formats scenario assertions as plain-language sentences.</summary>
public static class AssertionDescriber
{
    private const int PercentDecimals = 4;

    public static string Describe(Assertion assertion)
    {
        var claim = DescribeClaim(assertion);
        return assertion.Expect switch
        {
            Expected.Fail => TextTemplate.Format(AssertionText.ExpectFail, claim),
            Expected.Any => TextTemplate.Format(AssertionText.ExpectAny, claim),
            _ => claim,
        };
    }

    private static string DescribeClaim(Assertion assertion) => assertion switch
    {
        Assertion.NoLostWrites => AssertionText.NoLostWrites,
        Assertion.NoResurrection => AssertionText.NoResurrection,
        Assertion.NoFalseSiblings => AssertionText.NoFalseSiblings,
        Assertion.SetComplete { MaxLost: 0 } => AssertionText.SetComplete,
        Assertion.SetComplete complete => TextTemplate.Format(
            AssertionText.SetCompleteMaxLoss, FormatPercent(complete.MaxLost, PercentDecimals)),
        Assertion.Converged converged => TextTemplate.Format(AssertionText.Converged, DurationText.Exact(converged.Within)),
        Assertion.MerkleEqual => AssertionText.MerkleEqual,
        Assertion.Durable => AssertionText.Durable,
        Assertion.HintsDrained drained => TextTemplate.Format(AssertionText.HintsDrained, DurationText.Exact(drained.By)),
        Assertion.Siblings siblings => TextTemplate.Format(AssertionText.Siblings, siblings.Max),
        Assertion.Eventually eventually => TextTemplate.Format(
            eventually.State.Has ? AssertionText.EventuallyHas : AssertionText.EventuallyLacks, eventually.State.Node, eventually.State.Key, DurationText.Exact(eventually.Within)),
        _ => DescribeClientClaim(assertion),
    };

    private static string DescribeClientClaim(Assertion assertion) => assertion switch
    {
        Assertion.StaleReads { Max: 0 } stale => AppendTimeWindow(AssertionText.StaleNone, stale.Window),
        Assertion.StaleReads stale => AppendTimeWindow(
            TextTemplate.Format(AssertionText.StaleAtMost, FormatPercent(stale.Max, PercentDecimals)), stale.Window),
        Assertion.FreshProbability fresh => TextTemplate.Format(
            AssertionText.Fresh, DurationText.Exact(fresh.At), FormatPercent(fresh.Min, PercentDecimals)),
        Assertion.PbsMatches matches => TextTemplate.Format(
            AssertionText.Pbs, FormatPercent(matches.Tolerance, PercentDecimals)),
        Assertion.Available available => AppendTimeWindow(
            TextTemplate.Format(AssertionText.Available, FormatPercent(available.Min, PercentDecimals),
                FormatOperationKind(available.Operation)), available.Window),
        Assertion.Latency latency =>
            AppendTimeWindow(
                TextTemplate.Format(
                    AssertionText.Latency, latency.Percentile, FormatOperationKind(latency.Operation),
                    DurationText.Exact(latency.Max)),
                latency.Window),
        Assertion.Session session => DescribeGuarantee(session.Guarantee),
        Assertion.Linearizable linear => TextTemplate.Format(AssertionText.Linearizable, linear.Key?.Text ?? AssertionText.EveryKey),
        Assertion.Regular regular => TextTemplate.Format(AssertionText.Regular, regular.Key?.Text ?? AssertionText.AnyKey),
        _ => ScenarioWriter.Describe(assertion),
    };

    private static string DescribeGuarantee(SessionGuarantee guarantee) => guarantee switch
    {
        SessionGuarantee.ReadYourWrites => AssertionText.ReadYourWrites,
        SessionGuarantee.MonotonicReads => AssertionText.MonotonicReads,
        SessionGuarantee.MonotonicWrites => AssertionText.MonotonicWrites,
        SessionGuarantee.WritesFollowReads => AssertionText.WritesFollowReads,
        _ => throw new InvalidOperationException($"Unknown session guarantee: {guarantee}."),
    };

    private static string FormatOperationKind(HistoryKind? kind) => kind switch
    {
        null => AssertionText.Operations,
        HistoryKind.Read => AssertionText.Gets,
        HistoryKind.Write => AssertionText.Puts,
        HistoryKind.Delete => AssertionText.Deletes,
        _ => AssertionText.Adds,
    };

    private static string AppendTimeWindow(string claim, TimeWindow window) => window is { From: { } from, Until: { } until }
        ? TextTemplate.Format(AssertionText.Window, claim, DurationText.Exact(from.SinceStart), DurationText.Exact(until.SinceStart))
        : claim;
}
