using System.Diagnostics;
using System.Text.Json;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Benchmarks.Serving.Bulk;

/// <summary>Adds a node of the same build to a running cluster, and stops that node when disposed.</summary>
internal sealed class ClusterJoin : IDisposable
{
    private static readonly HttpClient Http = new();
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan MaxDuration = TimeSpan.FromMinutes(30);

    private readonly RealCluster _cluster;

    public ClusterJoin(RealCluster cluster)
    {
        var ports = FreePorts.FindConsecutive(2);
        var seeds = cluster.Nodes.Select(node => node.ClientAddress.GetLeftPart(UriPartial.Authority));
        string[] arguments =
        [
            $"--node-port={ports[1]}", $"--data={cluster.DataFolder}", $"--seeds={string.Join(',', seeds)}",
            "--Logging:LogLevel:Default=Warning",
        ];
        _cluster = cluster;
        Node = new RealNode($"node-{cluster.Nodes.Count + 1}", ports[0], arguments)
        {
            AssemblyPath = cluster.Nodes[0].AssemblyPath,
        };
    }

    public RealNode Node { get; }

    /// <summary>Starts the node, and waits until it reports that its join has finished.</summary>
    public async Task RunAsync()
    {
        var watch = Stopwatch.StartNew();
        await Node.StartAsync();
        while (await CountJoinedMembersAsync() <= _cluster.Nodes.Count)
        {
            await (watch.Elapsed < MaxDuration
                ? Task.Delay(PollInterval)
                : throw new InvalidOperationException($"{Node.Id} did not finish joining:\n{Node.RecentOutput}"));
        }
    }

    /// <summary>Fails unless the node stores about its share of the keys, which is three quarters.</summary>
    public async Task RequireShareAsync(int keys)
    {
        await Task.Delay(TimeSpan.FromSeconds(1)); // A node's statistics can lag.
        var stored = (await GetAsync("/api/v1/status")).GetProperty("storage").GetProperty("key_count").GetInt64();
        if (stored < keys / 2)
        {
            throw new InvalidOperationException($"{Node.Id} has joined with only {stored:N0} of {keys:N0} keys.");
        }
    }

    public void Dispose() => Node.Dispose();

    private async Task<int> CountJoinedMembersAsync() =>
        (await GetAsync("/gossip/members")).GetProperty("cluster_members").EnumerateObject()
            .Count(member => member.Value.GetProperty("phase").ValueEquals("joined"));

    private async Task<JsonElement> GetAsync(string path) =>
        JsonElement.Parse(await Http.GetStringAsync(new Uri(Node.ClientAddress, path)));
}
