using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Scenarios.Running;

/// <summary>Checks that the shortcuts of a measured run do not change its events.</summary>
public sealed class MeasuredRunLogTests
{
    [Theory]
    [InlineData(VersionMode.Dotted)]
    [InlineData(VersionMode.VectorClock)]
    [InlineData(VersionMode.LastWriteWins)]
    public void A_measured_production_run_has_the_same_log_as_an_ordinary_run(VersionMode mode)
    {
        var file = ScenarioReader.Require("""
            dynamokv: 1
            name: measured
            until: 5s
            settle: 2s
            cluster: { profile: production }
            workload: { clients: 5, rate: { open: 60/s }, keys: { count: 5 }, mix: { get: 0.3, put: 0.5, delete: 0.2 } }
            faults:
              - { id: split, at: 1s, for: 1s, partition: { groups: [[A, B], [C, D, E]] } }
              - { id: disk, at: 3s, for: 1s, crash: { node: C, lose: disk } }
            """);
        file = file with { Cluster = file.Cluster with { Node = file.Cluster.Node with { VersionMode = mode } } };
        using var measured = ScenarioRunner.CreateMeasured(file, seed: 7);

        measured.Advance(measured.End.SinceStart);

        Assert.Equal(ScenarioRunner.RunToEnd(file, seed: 7).Hash, measured.Evaluate().Hash);
    }
}
