using System.Net;
using System.Net.Sockets;

namespace ClientCheck;

/// <summary>Three durable nodes on loopback ports, with their data in a temporary folder.</summary>
internal sealed class LocalCluster : IDisposable
{
    private const int NodeCount = 3;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("dynamokv-client-check-");

    public LocalCluster(string tool)
    {
        // The ports are below the ephemeral range, so no outgoing connection takes one while its node is down.
        var ports = Enumerable.Range(Random.Shared.Next(10_000, 19_000), 1_000)
            .Where(IsFree).Take(2 * NodeCount).ToArray();
        var members = Enumerable.Range(0, NodeCount)
            .Select(index => (Id: $"node-{index + 1}", Url: $"http://127.0.0.1:{ports[index]}")).ToArray();
        var founders = string.Join(',', members.Select(member => $"{member.Id}={member.Url}"));
        string[] options = [$"--founders={founders}", $"--data={_folder.FullName}"];
        Nodes = [.. members.Select((member, index) => new LocalNode(
            tool, member.Id, new Uri(member.Url), [$"--node-port={ports[NodeCount + index]}", .. options]))];
    }

    public IReadOnlyList<LocalNode> Nodes { get; }

    public Uri[] Addresses => [.. Nodes.Select(node => node.Address)];

    public Task StartAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(Nodes.Select(node => node.StartAsync(cancellationToken)));

    public void Dispose()
    {
        foreach (var node in Nodes)
        {
            node.Dispose();
        }

        _folder.Delete(recursive: true);
    }

    private static bool IsFree(int port)
    {
        try
        {
            using var listener = new TcpListener(IPAddress.Loopback, port);
            listener.Start();
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
