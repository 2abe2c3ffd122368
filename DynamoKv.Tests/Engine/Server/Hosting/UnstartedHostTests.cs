using DynamoKv.Engine.Hosting;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting;

/// <summary>Tests that a node host can be called safely before its event loop starts.</summary>
public sealed class UnstartedHostTests
{
    [Fact]
    public async Task Unstarted_host_rejects_requests_and_stops_immediately()
    {
        using var stores = new MemoryStoreFactory();
        using var host = new NodeHost(Node1, FastOptions, WithFounders(Node1), stores);

        var error = await Assert.ThrowsAsync<NodeBusyException>(() => WithTimeout(host.PutAsync("cart", "milk")));

        Assert.Equal(host.Trouble, error.Message);
        Assert.Equal(new HostMetrics { RefusedRequests = 1 }, host.Figures);
        Assert.True(host.StopAsync().IsCompletedSuccessfully);
    }
}
