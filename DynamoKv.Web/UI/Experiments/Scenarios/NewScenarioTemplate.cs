namespace DynamoKv.Web.UI.Experiments.Scenarios;

/// <summary>The short, valid example that the editor loads for a new scenario.</summary>
public static class NewScenarioTemplate
{
    public const string Text = """
        # A scenario defines a cluster, a workload, faults and assertions.
        dynamokv: 2
        name: my-scenario
        summary: "A node crashes while four clients read and write."
        seed: 42
        until: 20s
        cluster:
          nodes: [A, B, C, D, E]
          quorum: { n: 3, r: 2, w: 2 }
        workload:
          clients: 4
          rate: { open: 20/s }
          keys: { count: 10 }
        faults:
          - { id: f1, at: 5s, for: 5s, crash: { node: B, lose: memory } }
        assert:
          - { id: a1, kind: no_lost_acked_writes }
          - { id: a2, kind: converged, within: 10s }

        """;
}
