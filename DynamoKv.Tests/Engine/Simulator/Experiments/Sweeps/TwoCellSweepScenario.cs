namespace DynamoKv.Tests.Experiments.Sweeps;

/// <summary>A small, fast sweep scenario with two cells and two seeds per cell.</summary>
internal static class TwoCellSweepScenario
{
    public const string Yaml = """
        dynamokv: 1
        name: two-cells
        summary: "Two cells."
        until: 1s
        settle: 1s
        workload: { clients: 2, rate: { open: 50/s }, keys: { count: 3 } }
        repeat: 2
        sweep: { cluster.quorum.r: [1, 3] }
        """;
}
