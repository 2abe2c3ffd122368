using DynamoKv.Engine.Hosting;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting;

/// <summary>A cluster of three node hosts with in-memory stores and an in-process network.</summary>
internal sealed class HostedCluster : IAsyncDisposable
{
    private readonly MemoryStoreFactory _stores = new();

    private HostedCluster(NodeOptions nodeOptions) => Hosts = [.. new[] { Node1, Node2, Node3 }.Select(
        id => CreateHost(_stores, nodeOptions, WithFounders(Node1, Node2, Node3), id))];

    public IReadOnlyList<NodeHost> Hosts { get; }

    public InProcessNetwork Network { get; } = new();

    public static async Task<HostedCluster> StartAsync(NodeOptions? nodeOptions = null)
    {
        var cluster = new HostedCluster(nodeOptions ?? FastOptions);
        var transports = cluster.Hosts.Select(cluster.Network.Connect).ToArray();
        for (var index = 0; index < transports.Length; index++)
        {
            await WithTimeout(cluster.Hosts[index].StartAsync(transports[index]));
        }

        return cluster;
    }

    public NodeHost this[NodeId id] => Hosts.Single(host => host.Id == id);

    public async ValueTask DisposeAsync()
    {
        foreach (var host in Hosts)
        {
            await WithTimeout(host.StopAsync());
            host.Dispose();
        }

        _stores.Dispose();
    }
}
