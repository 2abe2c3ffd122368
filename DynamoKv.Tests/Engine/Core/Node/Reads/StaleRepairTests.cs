// Tests that a coordinator does not send read repairs based on data from before a long pause.

namespace DynamoKv.Tests.Node.Reads;

public sealed class StaleRepairTests
{
    private const string Cart = "cart:alice";

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 0)]
    public void Read_repair_is_skipped_after_the_coordinator_pauses(bool isPaused, int repairs)
    {
        using var cluster = new TestCluster();
        var replicas = cluster.GetReplicas(Cart);
        cluster.Put(replicas[0], Cart, "milk");
        cluster.DropMessages((_, receiver) => receiver == replicas[2]).Deliver();
        cluster.Get(replicas[0], Cart);
        cluster.Deliver((message, receiver) => message is Message.ReplicaGet && receiver == replicas[1]);
        cluster.Deliver((message, _) => message is Message.ReplicaGetAnswered);
        if (isPaused)
        {
            cluster.DeadNodes.Add(replicas[0]);
            cluster.AdvanceTime(TimeSpan.FromSeconds(30));
            cluster.DeadNodes.Clear();
        }

        cluster.Deliver();
        Assert.Equal(repairs, cluster.TraceEvents.Count(traced => traced.What is TraceEvent.RepairSent));
        Assert.Equal(repairs == 0, cluster.GetStoredVersions(replicas[2], Cart).IsEmpty);
    }
}
