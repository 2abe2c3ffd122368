using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.RealRuns.Evidence;

namespace DynamoKv.Tests.RealRuns.Evidence;

/// <summary>Tests that a plain vector clock does not hide the loss of a write that no client read.</summary>
public sealed class UnreadVersionTests
{
    // The response to w2 has a clock that covers v1, which bob has not read.
    private const string Siblings = """
            - { at: 1s, id: r1, client: ann, via: B, get: { key: x } }
            - { at: 1s, id: r2, client: bob, via: B, get: { key: x } }
            - { at: 1200ms, id: w1, client: ann, via: B, put: { key: x, value: v1, context: r1.context } }
            - { at: 1300ms, id: w2, client: bob, via: B, put: { key: x, value: v2, context: r2.context } }

        """;

    private const string Overwrite = """
            - { at: 1500ms, id: w3, client: bob, via: B, put: { key: x, value: v3, context: w2.context } }

        """;

    private const string Merge = """
            - { at: 6s, id: r4, client: cy, via: B, get: { key: x } }
            - { at: 6500ms, id: w5, client: cy, via: B, put: { key: x, value: v5, context: r4.context } }

        """;

    private const string IsolateC =
        "faults: [ { id: apart, at: 1100ms, for: 1s, partition: { shape: isolate, node: C } } ]\n";

    [Theory]
    [InlineData("vector_clock", Overwrite, VerdictOutcome.Fail)]
    [SlowData("vector_clock", Merge, VerdictOutcome.Pass)]
    [SlowData("dotted", Overwrite, VerdictOutcome.Pass)]
    public void A_write_supersedes_only_what_its_client_read_or_wrote(string mode, string steps, VerdictOutcome expected)
    {
        var simulated = SimulatedObservations.Of(Create(mode, Siblings + steps));
        var (real, _, _, _) = RealRunEvaluator.Evaluate(simulated.Observed);

        Assert.Equal([expected, expected], simulated.Outcome.Verdicts.Select(verdict => verdict.Outcome));
        Assert.Equal([expected, expected], real.Verdicts.Select(verdict => verdict.Outcome));
    }

    [Theory]
    [InlineData(IsolateC, VerdictOutcome.Fail)]
    [InlineData("", VerdictOutcome.Pass)]
    public void A_blind_write_supersedes_only_what_its_coordinator_had(string faults, VerdictOutcome expected)
    {
        const string blind = "    - { at: 1400ms, id: w4, client: dan, via: C, put: { key: x, value: v4 } }\n";
        var file = Create("vector_clock", Siblings + blind + Overwrite + Merge + faults);

        var outcome = ScenarioRunner.RunToEnd(file, file.Seed);

        Assert.Equal([expected, expected], outcome.Verdicts.Select(verdict => verdict.Outcome));
    }

    private static ScenarioFile Create(string mode, string steps) => ScenarioReader.Require($$"""
        dynamokv: 1
        name: unread
        until: 7s
        settle: 1s
        cluster: { nodes: [A, B, C], quorum: { r: 3, w: 1 }, coordinator: entry_node, versions: { mode: {{mode}} } }
        assert: [ { id: kept, kind: no_lost_acked_writes }, { id: safe, kind: durable } ]
        workload:
          script:
        {{steps}}
        """);
}
