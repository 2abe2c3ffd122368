using DynamoKv.Engine.Node.Background;
using DynamoKv.Tests.Node.Transfers;

namespace DynamoKv.Tests.Node.Background;

/// <summary>Sets up the test clusters of pipelined recovery.</summary>
internal static class RecoveryTestCluster
{
    public static NodeId A { get; } = new("A");

    public static NodeId B { get; } = new("B");

    /// <summary>Restarts nodes with pipelined recovery. The other nodes keep the plain profile.</summary>
    public static TransferTestCluster Upgrade(this TransferTestCluster cluster, string nodes)
    {
        cluster.Features = ProtocolFeatures.PipelinedRecovery;
        foreach (var node in nodes)
        {
            cluster.Restart(TransferTestCluster.ToNodeId(node));
        }

        return cluster;
    }

    /// <summary>Lets clients take a share of one node's time, and charges it 10 ms for each message it sends.</summary>
    public static void AddLoad(this TransferTestCluster cluster, NodeId busy, double share)
    {
        cluster.GetWorkTimes = node => node != busy ? default : new WorkTimes(
            cluster.Now.SinceStart * share,
            TimeSpan.FromMilliseconds(10) * cluster.SentMessages.Count(sent => sent.Sender == busy));

        // The node measures the load between two inputs.
        cluster.Deliver(busy, new Message.Pong());
        cluster.RunFor(0.2).Deliver(busy, new Message.Pong());
    }

    /// <summary>Loses, duplicates and reorders messages.</summary>
    public static void AddNetworkFaults(this TransferTestCluster cluster, ulong seed)
    {
        var random = new DeterministicRandom(seed);
        cluster.DeliveryDelays = _ =>
        [
            .. Enumerable.Range(0, random.NextBool(0.05) ? 0 : random.NextBool(0.1) ? 2 : 1)
                .Select(_ => TimeSpan.FromMilliseconds(1 + random.NextInt32(50))),
        ];
    }

    public static IEnumerable<T> GetSent<T>(this TransferTestCluster cluster)
        where T : Message => cluster.SentMessages.Select(sent => sent.Message).OfType<T>();
}
