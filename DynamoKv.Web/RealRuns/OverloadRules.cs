using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Assertions;

namespace DynamoKv.Web.RealRuns;

/// <summary>Decides whether a real run was overloaded, and which of its verdicts then still count.</summary>
internal static class OverloadRules
{
    public const double MaxSendLagP99Ms = 50;

    // Both are below the default of hints.fallback_after (300 ms), the shortest delay that changes what a node does.
    public const double MaxFaultLagMs = 250;
    public const double MaxStallMs = 250;

    public const double MaxCpuShare = 0.9;

    /// <summary>
    /// Adds the schedule to a record. An overloaded or interrupted run never counts as expected, and keeps no values by
    /// node.
    /// </summary>
    public static RunRecord Apply(RunRecord record, ScenarioFile file, RealRunRecord schedule)
    {
        var real = schedule with { OverloadedBecause = DescribeOverload(schedule) };
        if (real.IsValid)
        {
            return record with { Real = real };
        }

        var safety = file.Assertions.Where(IsSafetyProperty).Select(assertion => assertion.Id).ToHashSet();
        VerdictRecord[] verdicts =
        [
            .. record.Verdicts.Select(verdict =>
                verdict is { Outcome: "fail", AsExpected: false } && safety.Contains(verdict.Id)
                    ? verdict
                    : verdict with { AsExpected = null }),
        ];
        return record with
        {
            Real = real,
            Metrics = record.Metrics is { Timeline: { } timeline } metrics
                ? metrics with { Timeline = timeline with { ByNode = null } }
                : record.Metrics,
            Verdicts = verdicts,
            AsExpected = verdicts.Any(verdict => verdict.AsExpected == false) ? false : null,
        };
    }

    // One counterexample refutes these properties, however slow the machine was.
    private static bool IsSafetyProperty(Assertion assertion) => assertion
        is Assertion.NoLostWrites or Assertion.NoResurrection or Assertion.NoFalseSiblings or Assertion.Durable
        or Assertion.Session or Assertion.Linearizable or Assertion.Regular
        or Assertion.StaleReads { Max: 0 } or Assertion.SetComplete { MaxLost: 0 };

    private static string? DescribeOverload(RealRunRecord run)
    {
        (string What, double? Value, double Limit, string Unit)[] measures =
        [
            ("The p99 delay in sending requests was", run.SendLagP99Ms, MaxSendLagP99Ms, " ms"),
            ("A fault was late by", run.FaultLagMs, MaxFaultLagMs, " ms"),
            ("A timer was late by", run.LongestStallMs, MaxStallMs, " ms"),
            ("The machine's CPU usage was", 100 * run.CpuShare, 100 * MaxCpuShare, "%"),
        ];
        var sentences = measures.Where(measure => measure.Value > measure.Limit).Select(measure => string.Create(
            CultureInfo.InvariantCulture,
            $"{measure.What} {measure.Value:#,0.#}{measure.Unit} (limit: {measure.Limit:0}{measure.Unit})."));
        return string.Join(' ', sentences) is { Length: > 0 } text ? text : null;
    }
}
