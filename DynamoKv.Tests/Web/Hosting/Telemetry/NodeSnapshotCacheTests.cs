using DynamoKv.Engine.Hosting;
using DynamoKv.Web.Hosting.Telemetry;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting.Telemetry;

/// <summary>Tests that a slow node's last snapshot remains available for a limited time.</summary>
public sealed class NodeSnapshotCacheTests : IAsyncLifetime
{
    private readonly MemoryStoreFactory _stores = new();
    private readonly ManualResetEventSlim _resumeSignal = new();
    private readonly ManualTimeProvider _time = new();
    private readonly NodeHost _host;
    private readonly NodeSnapshotCache _cache;

    public NodeSnapshotCacheTests()
    {
        _host = CreateHost(_stores);
        _cache = new NodeSnapshotCache(_host, _time);
    }

    public async ValueTask InitializeAsync()
    {
        await WithTimeout(_host.StartAsync(new InProcessNetwork().Connect(_host)));
        await WithTimeout(_host.PutAsync("cart", "milk"));
        await WithTimeout(_cache.RefreshAsync(CancellationToken.None));
    }

    public async ValueTask DisposeAsync()
    {
        _resumeSignal.Set();
        await WithTimeout(_host.StopAsync());
        _host.Dispose();
        _stores.Dispose();
        _resumeSignal.Dispose();
    }

    [Fact]
    public async Task Keeps_the_last_snapshot_of_an_unresponsive_node_for_15_seconds()
    {
        await BlockEventLoopAsync();

        await RefreshUntilTimeoutAsync();
        Assert.Equal(1, _cache.Latest?.Store.Keys);

        _time.Advance(TimeSpan.FromSeconds(15));
        Assert.Null(_cache.Latest);
    }

    [Fact]
    public async Task A_snapshot_that_arrives_late_is_available_to_the_next_caller()
    {
        await BlockEventLoopAsync();
        await RefreshUntilTimeoutAsync();
        _time.Advance(TimeSpan.FromSeconds(15));

        _resumeSignal.Set();

        await WaitUntilAsync(() => _cache.Latest is not null, "the late snapshot is available");
    }

    private async Task BlockEventLoopAsync()
    {
        var blocked = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _ = Task.Run(() => _host.LookAsync(_ => blocked.TrySetResult() && _resumeSignal.Wait(2 * Eventually.Timeout), CancellationToken.None));
        await WithTimeout(blocked.Task);
    }

    private Task RefreshUntilTimeoutAsync()
    {
        var refresh = _cache.RefreshAsync(CancellationToken.None);
        _time.Advance(TimeSpan.FromMilliseconds(250));
        return WithTimeout(refresh);
    }
}
