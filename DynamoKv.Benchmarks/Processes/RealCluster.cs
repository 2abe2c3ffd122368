using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Benchmarks.Processes;

/// <summary>A cluster of real node processes on this machine.</summary>
public sealed class RealCluster : IDisposable
{
    private RealCluster(IReadOnlyList<RealNode> nodes, string folder) => (Nodes, DataFolder) = (nodes, folder);

    public IReadOnlyList<RealNode> Nodes { get; }

    /// <summary>The data folder, which has one subfolder per node.</summary>
    public string DataFolder { get; }

    /// <summary>
    /// Starts a cluster and waits until every node is ready. Additional settings are passed as command-line options,
    /// such as --DynamoKv:Quorum:N=1.
    /// </summary>
    public static Task<RealCluster> StartAsync(int count, string folder, params string[] settings) =>
        Create(count, folder, settings).StartAsync();

    public static RealCluster Create(int count, string folder, params string[] settings) =>
        Create(count, folder, credentials: null, settings);

    /// <summary>Creates a cluster that uses HTTPS and requires a token, if it has credentials.</summary>
    internal static RealCluster Create(int count, string folder, ClusterCredentials? credentials, string[] settings)
    {
        var ports = FreePorts.FindConsecutive(count * 2);
        var founders = string.Join(',', Enumerable.Range(0, count).Select(
            index => $"node-{index + 1}={RealNode.FormatAddress(ports[index], credentials)}"));
        return new RealCluster(
            [.. Enumerable.Range(0, count).Select(index => new RealNode(
                $"node-{index + 1}", ports[index],
                [
                    $"--founders={founders}", $"--node-port={ports[count + index]}", $"--data={folder}",
                    "--Logging:LogLevel:Default=Warning", .. settings,
                ]).Secure(credentials))],
            folder);
    }

    /// <summary>Groups the nodes of clusters in one parent folder, so that they are loaded together.</summary>
    internal static RealCluster Combine(IReadOnlyList<RealCluster> clusters) =>
        new([.. clusters.SelectMany(cluster => cluster.Nodes)], Path.GetDirectoryName(clusters[0].DataFolder)!);

    /// <summary>Starts all nodes. If any node does not become ready, all nodes are stopped.</summary>
    public async Task<RealCluster> StartAsync()
    {
        try
        {
            await Task.WhenAll(Nodes.Select(node => node.StartAsync()));
            return this;
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var node in Nodes)
        {
            node.Dispose();
        }
    }
}
