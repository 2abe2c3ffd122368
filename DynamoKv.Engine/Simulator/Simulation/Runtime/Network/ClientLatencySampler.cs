using DynamoKv.Engine.Simulation.Runtime.Nodes;

namespace DynamoKv.Engine.Simulation.Runtime.Network;

/// <summary>Draws the one-way latencies between clients and nodes, using a random stream per node.</summary>
internal sealed class ClientLatencySampler(Latency latency, NodeTable nodes, DeterministicRandom rootRandom)
{
    private readonly List<DeterministicRandom> _randomByNode = [];

    public TimeSpan Sample(NodeId node)
    {
        var index = nodes[node];
        while (_randomByNode.Count <= index)
        {
            _randomByNode.Add(rootRandom.Stream($"network/clients/{nodes[_randomByNode.Count]}"));
        }

        return latency.Draw(_randomByNode[index]);
    }
}
