// Tests when a real run counts as overloaded, and which of its verdicts remain.
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.RealRuns;

namespace DynamoKv.Tests.RealRuns;

public sealed class OverloadRulesTests
{
    private static readonly ScenarioFile Scenario = ScenarioReader.Read("""
        dynamokv: 1
        name: small
        until: 1s
        settle: 0s
        cluster: { nodes: { count: 3 }, ring: { tokens: 4 } }
        workload: { clients: 1 }
        assert: [ { id: safe, kind: regular }, { id: fast, kind: latency } ]
        """u8.ToArray()).File!;

    private static readonly RunRecord Passed = RunRecord.FromOutcome("small", "", ScenarioRunner.RunToEnd(Scenario, 1));

    [Theory]
    [InlineData(50, 250, 250, 0.9)]
    [InlineData(0, 0, 0, null)]
    public void A_run_within_the_limits_keeps_its_result(double send, double fault, double stall, double? cpu)
    {
        var record = OverloadRules.Apply(WithFailure("none"), Scenario, new RealRunRecord(send, fault, stall, cpu));

        Assert.Equal((true, false), (record.AsExpected, record.Real!.Overloaded));
    }

    [Theory]
    [InlineData(51, 0, 0, 0, "sending requests was 51 ms (limit: 50 ms)")]
    [InlineData(0, 251, 0, 0, "fault was late by 251 ms")]
    [InlineData(0, 0, 251, 0, "timer was late by 251 ms")]
    [InlineData(0, 0, 0, 0.95, "CPU usage was 95% (limit: 90%)")]
    public void A_run_past_a_limit_has_no_result(double send, double fault, double stall, double cpu, string reason)
    {
        var record = OverloadRules.Apply(WithFailure("none"), Scenario, new RealRunRecord(send, fault, stall, cpu));

        Assert.Null(record.AsExpected);
        Assert.Contains(reason, record.Real!.OverloadedBecause, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("safe", false)]
    [InlineData("fast", null)]
    public void Only_a_safety_violation_counts_in_an_overloaded_run(string failed, bool? asExpected)
    {
        var record = OverloadRules.Apply(WithFailure(failed), Scenario, new RealRunRecord(999, 0, 0, 0));

        Assert.Equal(asExpected, record.AsExpected);
        Assert.Equal("fail", record.Verdicts.Single(verdict => verdict.Id == failed).Outcome);
    }

    private static RunRecord WithFailure(string id) => Passed with
    {
        AsExpected = Passed.Verdicts.All(verdict => verdict.Id != id),
        Verdicts =
        [
            .. Passed.Verdicts.Select(verdict =>
                verdict with { Outcome = verdict.Id == id ? "fail" : "pass", AsExpected = verdict.Id != id }),
        ],
    };
}
