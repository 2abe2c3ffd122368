using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

/// <summary>Tests that a write whose quorum included hints is still served from W disks after handoff.</summary>
public sealed class HintQuorumTests
{
    // The first replica is the coordinator, the second is slow, and the third is cut off. The only fallback node
    // stands in for the slow replica, which then acknowledges the write as well.
    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void A_replica_and_the_hint_for_it_count_once(bool hasSafeHints, bool isAcknowledged)
    {
        using var run = StartRun(FiveNodeScenario with
        {
            Members = [.. FiveNodeScenario.Members.Take(4)],
            Node = new NodeOptions { Quorum = new(3, 1, 3), Handoff = new() { DeliverEvery = Ms(500) } },
            Profile = new ProtocolProfile(hasSafeHints ? ProtocolFeatures.SafeHints : ProtocolFeatures.None),
        });
        var replicas = run.GetCartReplicas();
        run.Apply(new SlowDiskAction("slow", replicas[1], Latency.Constant(Ms(400))));
        run.Apply(new CrashAction(replicas[2], CrashLoss.Memory));

        run.PutCart(replicas[0]);
        run.RunFor(5_000);

        Assert.Equal(isAcknowledged, Assert.Single(run.TakeResponses()) is ClientResponse.Written);
        Assert.Empty(run.Nodes.SelectMany(run.Hints));
        Assert.Equal(2, run.Nodes.Count(node => run.GetCartValues(node) is ["milk"]));
    }
}
