using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Node.Background;
using DynamoKv.Engine.Node.Coordination;
using DynamoKv.Tests.Node.Transfers;

namespace DynamoKv.Tests.Node;

/// <summary>Tests the limits that must hold for the largest rows.</summary>
public sealed class LargeRowLimitTests
{
    private const int MaxValueBytes = 1 << 20;

    [Fact]
    public void Operations_that_wait_for_slow_replicas_hold_at_most_128_MiB()
    {
        using var cluster = new TransferTestCluster("A", new NodeOptions(), ScanThrottle.Production);
        var node = new NodeId("A");
        var tracker = new StragglerTracker<string>(cluster.GetScope(node));
        var row = TransferTestCluster.CreateVersions(new string('x', MaxValueBytes));
        var (pending, evicted) = (new Dictionary<OperationId, string>(), new List<string>());

        for (var number = 1; number <= 130; number++)
        {
            pending.Add(new OperationId(node, number), $"put-{number}");
            evicted.AddRange(tracker.Add(new OperationId(node, number), row, pending));
        }

        Assert.Equal(["put-1", "put-2"], evicted);
        Assert.Equal((128, 128), (tracker.Count, pending.Count));
    }

    [Fact]
    public void Peer_messages_and_responses_fit_the_siblings_that_three_replicas_can_accept()
    {
        var limits = new TransportOptions(new NodeId("A"), "cluster");
        var rowBytes = 3L * new NodeOptions().MaxSiblings * MaxValueBytes;

        Assert.InRange(limits.MaxMessageBytes, rowBytes + MaxValueBytes, int.MaxValue);
        Assert.InRange(limits.MaxAnswerBytes, (rowBytes * 4 / 3) + MaxValueBytes, int.MaxValue);
    }
}
