using DynamoKv.Engine.Scenarios;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

/// <summary>Tests gets that are sent to a node that is not a replica. Every message takes 1 ms.</summary>
public sealed class EntryNodeReadTests
{
    [Theory]
    [InlineData("profile: production", true)]
    [InlineData("features: { entry_node_reads: true }", true)]
    [InlineData("profile: plain", false)]
    [InlineData("profile: production, features: { entry_node_reads: false }", false)]
    [InlineData("profile: production, coordinator: first_reachable", false)]
    [InlineData("profile: production, coordinator: any_replica", false)]
    public void Entry_node_coordinates_only_gets_and_only_without_a_policy(string settings, bool coordinates)
    {
        using var run = StartWithValue(settings);
        var put = Assert.Single(run.GetEvents<TraceEvent.ClientAnswered>()).Response;

        var get = run.ReadCart(GetOutsider(run)).Response;

        Assert.Equal(coordinates, get.Coordinator == GetOutsider(run));
        Assert.Contains(put.Coordinator, run.GetCartReplicas());
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public void Stalled_replica_does_not_delay_a_read(int stalled)
    {
        using var run = StartWithValue("profile: production");
        run.Apply(new PauseAction(run.GetCartReplicas()[stalled]));

        var (response, latency) = run.ReadCart(GetOutsider(run));

        Assert.True(Assert.IsType<ClientResponse.Read>(response).Versions.HasLiveValue);
        Assert.Equal(Ms(2), latency);
    }

    [Fact]
    public void Rebuilding_replica_does_not_count_toward_a_strict_read()
    {
        using var run = StartWithValue("profile: production, quorum: { sloppy: false }");
        var replicas = run.GetCartReplicas();
        run.Apply(new PauseAction(replicas[0]));
        run.Apply(new CrashAction(replicas[1], CrashLoss.Disk));
        run.Apply(new RestartAction(replicas[1]));
        run.RunFor(100);

        var response = run.ReadCart(GetOutsider(run)).Response;

        Assert.IsNotType<ClientResponse.Read>(response);
        Assert.Equal(replicas[1], Assert.Single(response.Replicas.Failed));
    }

    private static NodeId GetOutsider(SimulationRun run) => run.Nodes.Except(run.GetCartReplicas()).First();

    private static SimulationRun StartWithValue(string settings)
    {
        var file = ScenarioReader.Require($$"""
            dynamokv: 1
            name: entry
            until: 100s
            network: { latency: 1ms }
            cluster: { nodes: 5, disk: { latency: 0ms }, {{settings}} }
            """);

        // An explicit policy must survive saving, even if it equals the default.
        var run = StartRun(ScenarioReader.Require(ScenarioWriter.Write(file)).ToScenario());
        run.RunFor(5000);
        run.PutCart(GetOutsider(run));
        run.RunFor(3000);
        return run;
    }
}
