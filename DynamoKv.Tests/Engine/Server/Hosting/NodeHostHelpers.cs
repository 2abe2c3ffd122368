// Shared node IDs, options and helper methods for node host tests.
using DynamoKv.Engine.Hosting;

namespace DynamoKv.Tests.Hosting;

internal static class NodeHostHelpers
{
    public static NodeId Node1 { get; } = new("node-1");

    public static NodeId Node2 { get; } = new("node-2");

    public static NodeId Node3 { get; } = new("node-3");

    /// <summary>Options with all features enabled and a short gossip interval.</summary>
    public static NodeOptions FastOptions { get; } = NodeOptions.AllFeatures with
    {
        RequestTimeout = TimeSpan.FromSeconds(10), // A busy test process can stall for longer than the default 1 s.
        Gossip = new GossipOptions { Every = TimeSpan.FromMilliseconds(25), DownAfter = TimeSpan.FromSeconds(30) },
        Transfers = new TransferOptions { RetryAfter = TimeSpan.FromMilliseconds(100) },
    };

    /// <summary>Options for tests that wait for a request to time out.</summary>
    public static NodeOptions ShortTimeoutOptions { get; } = FastOptions with { RequestTimeout = TimeSpan.FromSeconds(1) };

    /// <summary>Options with N = R = W = 1.</summary>
    public static NodeOptions SingleNodeOptions { get; } = FastOptions with { Quorum = new Quorum(1, 1, 1) };

    public static NodeHostOptions WithFounders(params NodeId[] founders) => new()
    {
        Founders = [.. founders.Select(id => new Founder(new RingMember(id, 8), $"http://{id}"))],
        FirstRetry = TimeSpan.FromMilliseconds(1),
        LongestRetry = TimeSpan.FromMilliseconds(20),
    };

    public static NodeHost CreateHost(IStoreFactory stores, NodeOptions? nodeOptions = null, NodeHostOptions? options = null, NodeId? id = null, TimeProvider? time = null) =>
        new(id ?? Node1, nodeOptions ?? SingleNodeOptions, options ?? WithFounders(Node1), stores, time);

    public static Task<ClientResponse> PutAsync(this INodeHost host, string key, string value, CausalContext? context = null) =>
        host.SubmitAsync(new ClientRequest.Put(default, Key.Of(key), RequestOptions.None, WriteContent.Text(value), context, false), CancellationToken.None);

    public static Task<ClientResponse> GetAsync(this INodeHost host, string key) =>
        host.SubmitAsync(new ClientRequest.Get(default, Key.Of(key), RequestOptions.None), CancellationToken.None);

    public static async Task<string[]> GetValuesAsync(this INodeHost host, string key) =>
        [.. Assert.IsType<ClientResponse.Read>(await WithTimeout(host.GetAsync(key))).Versions.Siblings.Where(one => !one.IsTombstone).Select(one => one.ValueAsText())];

    /// <summary>Fails the test if the task does not complete within <see cref="Eventually.Timeout"/>.</summary>
    public static Task<T> WithTimeout<T>(Task<T> task) => task.WaitAsync(Eventually.Timeout);

    public static Task WithTimeout(Task task) => task.WaitAsync(Eventually.Timeout);

    /// <summary>Polls the condition every 5 ms and fails the test after <see cref="Eventually.Timeout"/>.</summary>
    public static async Task WaitUntilAsync(Func<Task<bool>> condition, string description)
    {
        using var timeout = new CancellationTokenSource(Eventually.Timeout);
        using var pollTimer = new PeriodicTimer(TimeSpan.FromMilliseconds(5));
        while (!await condition())
        {
            Assert.False(timeout.IsCancellationRequested, $"Timed out waiting until {description}.");
            await pollTimer.WaitForNextTickAsync(CancellationToken.None);
        }
    }

    public static Task WaitUntilAsync(Func<bool> condition, string description) => WaitUntilAsync(() => Task.FromResult(condition()), description);
}
