// Test collections and the shared cluster fixture for tests that run real node processes.
using System.Net;
using System.Text.Json;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Tests.Api;
using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Processes;

/// <summary>Process tests that run one at a time. Other test collections may run in parallel with them.</summary>
[CollectionDefinition(Name)]
public sealed class ProcessCollection : ICollectionFixture<SharedClusterFixture>
{
    public const string Name = "processes";
}

/// <summary>Process tests that measure latency, so no other tests may run in parallel with them.</summary>
[CollectionDefinition(Name, DisableParallelization = true)]
public sealed class TimedProcessCollection : ICollectionFixture<SharedClusterFixture>
{
    public const string Name = "processes whose time is measured";
}

/// <summary>
/// A three-process cluster with fault injection, shared by a test collection. Each test must use its own keys and heal
/// its faults.
/// </summary>
public sealed class SharedClusterFixture : IAsyncLifetime
{
    private readonly TemporaryFolder _folder = new();
    private readonly HttpClient _http = new() { Timeout = Eventually.Timeout };
    private RealCluster? _cluster;

    public RealCluster Cluster => _cluster!;

    public IReadOnlyList<RealNode> Nodes => Cluster.Nodes;

    public async ValueTask InitializeAsync() => _cluster = await RealCluster.StartAsync(3, _folder.Path, "--enable-chaos");

    public ValueTask DisposeAsync()
    {
        _cluster?.Dispose();
        _http.Dispose();
        _folder.Dispose();
        return ValueTask.CompletedTask;
    }

    /// <summary>Injects a fault into a node and returns the fault ID.</summary>
    public async Task<string> InjectFaultAsync(RealNode node, object fault)
    {
        var reply = await SendAsync(node, HttpMethod.Post, "/faults", JsonContent.Create(fault));
        Assert.Equal(201, reply.Status);
        return reply["id"].GetString()!;
    }

    public async Task HealAsync(RealNode node, string fault) =>
        Assert.Equal(200, (await SendAsync(node, HttpMethod.Delete, $"/faults/{fault}")).Status);

    public Task<BufferedResponse> PutAsync(RealNode node, string key, string value, string? context = null, string query = "") =>
        SendAsync(node, HttpMethod.Put, $"/data/{key}{query}", JsonContent.Create(new { value, context }));

    /// <summary>
    /// Writes a value with W = 3. After a failure, retries with a new key, because a busy machine can make a healthy
    /// node appear down.
    /// </summary>
    /// <returns>The key that was written and the context of the write.</returns>
    public async Task<(string Key, string Context)> PutOnAllReplicasAsync(RealNode node, string name, string value)
    {
        var (key, context) = ("", "");
        await Eventually.AssertAsync(
            async () =>
            {
                key = $"{name}-{Guid.NewGuid():N}";
                var reply = await PutAsync(node, key, value, query: "?w=3");
                context = reply.Status == 200 ? reply["context"].GetString()! : "";
                return reply.Status == 200;
            },
            $"all three nodes acknowledge a write to {node.Id}");
        return (key, context);
    }

    /// <summary>Waits until every node is ready and can write to all three replicas.</summary>
    public async ValueTask WaitUntilHealthyAsync()
    {
        foreach (var node in Nodes)
        {
            await Eventually.AssertAsync(async () => await GetReadinessErrorAsync(node) is null, $"{node.Id} is ready");
            await PutOnAllReplicasAsync(node, "calm", "1");
        }
    }

    public Task<BufferedResponse> GetAsync(RealNode node, string path) => SendAsync(node, HttpMethod.Get, path);

    public async Task<BufferedResponse> SendAsync(RealNode node, HttpMethod method, string path, HttpContent? content = null, params (string Name, string Value)[] headers)
    {
        var isAbsolutePath = path.StartsWith("/health", StringComparison.Ordinal) || path.StartsWith("/gossip", StringComparison.Ordinal);
        using var request = new HttpRequestMessage(method, new Uri(node.ClientAddress, isAbsolutePath ? path : "/api/v1" + path));
        request.Content = content;
        foreach (var (name, value) in headers)
        {
            request.Headers.TryAddWithoutValidation(name, value);
        }

        using var response = await _http.SendAsync(request);
        return await BufferedResponse.ReadAsync(response);
    }

    /// <summary>Returns the reason that the node is not ready, or null if the node is ready.</summary>
    public async Task<string?> GetReadinessErrorAsync(RealNode node)
    {
        var reply = await GetAsync(node, "/health/ready");
        return reply.Status == (int)HttpStatusCode.OK ? null : reply["error"].GetString();
    }

    public async Task<string[]> ReadValuesAsync(RealNode node, string key)
    {
        var reply = await GetAsync(node, $"/data/{key}?r=1");
        return reply.Status == 404 ? [] : [.. reply["siblings"].EnumerateArray().Where(IsLive).Select(one => one.GetProperty("value").GetString()!).Order(StringComparer.Ordinal)];
    }

    private static bool IsLive(JsonElement sibling) => !sibling.GetProperty("deleted").GetBoolean();
}
