namespace DynamoKv.Web.UI.Experiments.Page;

/// <summary>The scenario that a new experiment starts with.</summary>
internal static class NewExperiment
{
    public const string Name = "my-experiment", Title = "New experiment";

    public const string Text = $$"""
        dynamokv: 2
        name: {{Name}}
        title: {{Title}}
        until: 30s
        settle: 30s
        cluster:
          quorum: { n: 3, r: 1, w: 2, sloppy: false }
        network:
          latency: { dist: exponential, mean: 5ms }
        workload:
          clients: auto
          rate: { open: 200/s }
          keys: { count: 20, placement: per_seed }
        repeat: 10
        sweep:
          cluster.quorum.w: [1, 2, 3]

        """;
}
