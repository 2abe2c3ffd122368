// Tests that clock skew does not reduce availability.
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Simulation;

public sealed class ClockSkewAvailabilityTests
{
    [Theory]
    [InlineData("900ms")]
    [InlineData("1100ms")]
    [InlineData("3s")]
    [InlineData("-1100ms")]
    [InlineData("-3s")]
    [InlineData("-1h")]
    public void Requests_succeed_while_a_node_has_a_skewed_clock(string offset)
    {
        var outcome = ScenarioRunner.RunToEnd(ScenarioReader.Require($$"""
            dynamokv: 1
            name: clock-off
            until: 8s
            network: { latency: 1ms }
            workload: { clients: 10, rate: { open: 50/s }, keys: { count: 50 } }
            faults:
              - { id: down, at: 1s, for: 3s, crash: { node: A } }
              - { id: off, at: 2s, for: 2s, clock: { node: A, offset: {{offset}} } }
              - { id: again, at: 5s, for: 1s, clock: { node: B, offset: {{offset}} } }
            assert: [ { id: a1, kind: availability, min: 100%, window: [4s, 8s] } ]
            """), 1);

        Assert.True(outcome.IsAsExpected, string.Join('\n', outcome.Verdicts));
    }
}
