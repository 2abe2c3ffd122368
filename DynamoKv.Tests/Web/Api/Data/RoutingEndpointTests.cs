using System.Collections.Concurrent;
using DynamoKv.Client;
using DynamoKv.Engine.Hosting;
using DynamoKv.Tests.Hosting.Security;
using DynamoKv.Tests.Hosting.Startup;
using DynamoKv.Tests.Live;

namespace DynamoKv.Tests.Api.Data;

/// <summary>Tests the routing table, the headers that offer it, and the client that uses both.</summary>
public sealed class RoutingEndpointTests(LiveServerFixture live, AuthenticatedServer simulator)
    : IClassFixture<LiveServerFixture>, IClassFixture<AuthenticatedServer>
{
    private const string Table = "/api/v1/routing-table";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_table_has_every_range_with_its_primary_replicas()
    {
        var ring = live.Cluster.InitialRing;

        var ranges = (await live.GetAsync(Table))["ranges"].EnumerateArray();

        Assert.Equal(
            ring.Partitions().Select(range => $"{range.End} {string.Join(' ', ring.PreferenceList(range.End, 2))}"),
            ranges.Select(range =>
                $"{range.GetProperty("end")} {string.Join(' ', range.GetProperty("replicas").GetStrings())}"));
    }

    [Theory]
    [InlineData("GET", "/api/v1/data/missing")]
    [InlineData("PUT", "/api/v1/data/offer")]
    [InlineData("DELETE", "/api/v1/data/missing")]
    [InlineData("GET", "/api/v1/data/missing?via=n3")]
    public async Task A_response_names_the_node_at_the_address_and_the_version_of_its_table(string method, string path)
    {
        using var body = method == "PUT" ? new StringContent("milk") : null;

        var headers = (await live.SendAsync(new HttpMethod(method), path, body)).Headers;

        Assert.Equal("n2", headers["X-Dynamo-Node"]);
        Assert.Equal((await live.GetAsync(Table))["version"].GetString(), headers["X-Dynamo-Routing-Table"]);
    }

    [Fact]
    public async Task The_simulator_makes_no_offer_because_its_nodes_share_an_address()
    {
        var response = await simulator.SendWithTokenAsync(HttpMethod.Get, "/api/v1/data/missing", "reader");

        Assert.Equal(404, response.Status);
        Assert.False(response.Headers.ContainsKey("X-Dynamo-Node"));
    }

    [Theory]
    [InlineData("reader", 200)]
    [InlineData("writer", 200)]
    [InlineData("administrator", 403)]
    [InlineData(null, 401)]
    public async Task The_table_needs_the_read_or_the_write_scope(string? token, int status) =>
        Assert.Equal(status, (await simulator.SendWithTokenAsync(HttpMethod.Get, Table, token)).Status);

    [Slow]
    [Fact]
    public async Task The_client_sends_each_write_to_its_first_replica_on_real_nodes()
    {
        int[] slots = [0, 1, 2, 3];
        await using var nodes = new NodeServers();
        await nodes.StartClusterAsync("a", slots);
        await nodes.StartAsync(4, "a/node-5", $"--seeds={nodes.Url(5)}");
        var options = new DynamoKvClientOptions();
        Array.ForEach(slots, slot => options.Nodes.Add(new Uri(nodes.Url(slot))));
        using var recorder = new RecordingHandler();
        using var http = new HttpClient(recorder);
        using var client = new DynamoKvClient(options, http);
        var ring = nodes.Get<INodeHost>(0).Ring;

        await Eventually.AssertAsync(
            async () =>
            {
                var direct = 0;
                foreach (var key in Enumerable.Range(0, 20).Select(number => $"größe/{number}"))
                {
                    await client.PutAsync(KeyContext.Blind(key), "milk", null, Token);
                    direct += recorder.Writers.Last() == ring.PreferenceListOf(Key.Of(key), 1)[0].Value ? 1 : 0;
                }

                return direct == 20;
            },
            "every write goes to its first replica");

        Assert.Equal(503, (await nodes.SendAsync(4, "GET", "routing-table")).Status);
    }

    private sealed class RecordingHandler() : DelegatingHandler(new SocketsHttpHandler { UseProxy = false })
    {
        /// <summary>The node that received each put.</summary>
        public ConcurrentQueue<string> Writers { get; } = [];

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var response = await base.SendAsync(request, cancellationToken);
            if (request.Method == HttpMethod.Put)
            {
                Writers.Enqueue(response.Headers.GetValues("X-Dynamo-Node").Single());
            }

            return response;
        }
    }
}
