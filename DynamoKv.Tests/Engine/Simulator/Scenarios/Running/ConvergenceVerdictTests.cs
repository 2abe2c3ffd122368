// Tests the starting point from which convergence time is measured.
using System.Text.RegularExpressions;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Scenarios.Running;

public sealed class ConvergenceVerdictTests
{
    private const string ConvergedAfterLastWritePattern = @"identical\D+[0-9.]+ ms after the last write";

    [Fact]
    public void Chained_script_steps_do_not_delay_the_convergence_measurement()
    {
        var outcome = ScenarioRunner.RunToEnd(SampleScenarios.Parse("""
            dynamokv: 1
            name: converged-late
            until: 40s
            settle: 1s
            cluster: { quorum: { n: 3, r: 1, w: 1, sloppy: false }, hints: off, read_repair: off, anti_entropy: { every: 20s } }
            network: { latency: 1ms }
            workload:
              script:
                - { at: 2s, id: w1, client: ann, via: B, put: { key: "cart:alice", value: milk, context: none } }
                - { after: w1.ok, delay: 100ms, id: r1, client: ann, via: B, get: { key: "cart:alice" } }
            faults: [ { id: p, at: 1s, for: 2s, partition: { groups: [[C], [A, B, D, E]] } } ]
            assert:
              - { id: c, kind: converged, within: 1s }
              - { id: e, kind: eventually, state: "C.has('cart:alice')", within: 1s }
            """), 2);

        Assert.All(outcome.Verdicts, verdict => Assert.Equal(VerdictOutcome.Fail, verdict.Outcome));
        Assert.All(outcome.Verdicts, verdict => Assert.Contains("32498.369 ms after the last fault", verdict.Sentence, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("1s", true)]
    [InlineData("60s", false)]
    public void Convergence_under_continuous_load_considers_only_earlier_writes(string every, bool shouldPass)
    {
        var verdict = Assert.Single(ScenarioRunner.RunToEnd(SampleScenarios.Parse($$"""
            dynamokv: 1
            name: busy
            until: 20s
            cluster: { hints: off, read_repair: off, anti_entropy: { every: {{every}} } }
            network: { latency: 1ms }
            workload: { clients: 4, rate: { open: 60/s }, keys: { count: 4000 }, mix: { put: 1 } }
            faults: [ { id: cut, at: 2s, for: 3s, partition: { groups: [[C], [A, B, D, E]] } } ]
            assert: [ { id: a1, kind: converged, within: 8s } ]
            """), 1).Verdicts);

        Assert.Equal(shouldPass ? VerdictOutcome.Pass : VerdictOutcome.Fail, verdict.Outcome);
        Assert.Contains("after the last fault", verdict.Sentence, StringComparison.Ordinal);
        Assert.Equal(shouldPass, Regex.IsMatch(verdict.Sentence, ConvergedAfterLastWritePattern));
    }

    [Fact]
    public void Without_faults_convergence_time_is_measured_from_the_last_write()
    {
        var verdict = Assert.Single(ScenarioRunner.RunToEnd(SampleScenarios.Parse("""
            dynamokv: 1
            name: calm
            until: 9s
            workload: { script: [ { at: 5s, id: w1, client: ann, put: { key: k, value: milk, w: 3 } } ] }
            assert: [ { id: a1, kind: converged, within: 200ms } ]
            """), 1).Verdicts);

        Assert.Equal(VerdictOutcome.Pass, verdict.Outcome);
        Assert.Matches(ConvergedAfterLastWritePattern, verdict.Sentence);
    }
}
