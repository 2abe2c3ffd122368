using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Api.Data;

namespace DynamoKv.Web.Hosting.ScenarioNodes;

/// <summary>
/// Runs a throwaway cluster of two nodes inside this process, on ephemeral ports. Most of a node's startup time is
/// just-in-time compilation, so after the rehearsal the real node starts quickly and serves at normal speed.
/// </summary>
internal static class ScenarioNodeRehearsal
{
    private const string AnyPort = "http://127.0.0.1:0";

    private static readonly NodeId First = new("first"), Second = new("second");

    /// <param name="folder">A folder that does not exist yet. It is deleted afterward.</param>
    public static async Task RunAsync(ClusterPart cluster, string folder)
    {
        var file = new ScenarioFile
        {
            Cluster = new ClusterPart
            {
                Nodes = [First, Second],
                Features = cluster.Features,
                Node = NodeOptions.AllFeatures with
                {
                    Quorum = new Quorum(2, 2, 2),
                    VersionMode = cluster.Node.VersionMode,
                    RequestTimeout = TimeSpan.FromSeconds(10),
                    Gossip = new GossipOptions { Every = TimeSpan.FromMilliseconds(100) },
                },
            },
        };
        Directory.CreateDirectory(folder);
        try
        {
            await RunNodeAsync(First, AnyPort, first => RunNodeAsync(Second, first, SendRequestsAsync));
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }

        // The second node connects to the first, which learns the second node's address from the handshake.
        async Task RunNodeAsync(NodeId id, string firstAddress, Func<string, Task> use)
        {
            var node = new ScenarioNodeArguments("", 0, id, 0, 0, folder, Path.Combine(folder, $"{id}.trace"))
            {
                Founders = [(First, firstAddress), (Second, AnyPort)],
            };
            var settings = ScenarioNodeSettings.Create(node, file.Cluster) with
            {
                ClusterName = "rehearsal",
                StopsWithParent = false,
                SyncsEveryCommit = false,
            };
            await using var app = ScenarioNodeApplication.Build(node, file, settings, logsToConsole: false);
            await app.StartAsync();
            try
            {
                await use(app.Urls.Single());
            }
            finally
            {
                await app.StopAsync();
            }
        }
    }

    // The responses do not matter, because a failed request only leaves some code to be compiled later.
    private static async Task SendRequestsAsync(string address)
    {
        const string KeyPath = "/api/v1/data/key";
        (HttpMethod Method, string Path, string? Body)[] requests =
        [
            (HttpMethod.Get, "/health/ready", null),
            (HttpMethod.Put, KeyPath, """{"value":"1"}"""),
            (HttpMethod.Put, KeyPath + "?w=2", """{"value":"2"}"""),
            (HttpMethod.Get, KeyPath, null),
            (HttpMethod.Get, KeyPath + "?r=2", null),
            (HttpMethod.Delete, KeyPath, null),
            (HttpMethod.Get, "/gossip/members", null),
            (HttpMethod.Post, "/api/v1/faults", """{"id":"f","partition":{"groups":[["first"],["second"]]}}"""),
            (HttpMethod.Delete, "/api/v1/faults/f", null),
        ];
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = new(address) };
        foreach (var (method, path, body) in requests)
        {
            using var request = new HttpRequestMessage(method, path)
            {
                Content = body is null ? null : new StringContent(body, Encoding.UTF8, "application/json"),
            };
            if (path.Contains('?', StringComparison.Ordinal)) // One put and one get rehearse the short responses.
            {
                request.Headers.Add(ShortResponses.PreferHeader, ShortResponses.Preference);
            }

            using var response = await http.SendAsync(request);
        }
    }
}
