using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Tests.Storage;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting;

/// <summary>Tests when a node host runs the maintenance of its store.</summary>
public sealed class StoreMaintenanceTests
{
    [Fact]
    public async Task A_node_that_is_busy_with_reads_maintains_its_store()
    {
        using var folder = new TemporaryFolder();
        using var faults = new StoreFaultInjector();
        using var stores = new FaultInjectingStoreFactory(new SqliteStoreFactory(folder.Path), faults);
        var (time, options) = (new AdjustableTimeProvider(), WithFounders(Node1));
        using var host = CreateHost(stores, options: options, time: time);
        await WithTimeout(host.StartAsync(new InProcessNetwork().Connect(host)));
        for (var read = 0; read < 200; read++)
        {
            await WithTimeout(host.GetAsync("cart"));
        }

        Assert.False(faults.Maintained.Task.IsCompleted, "Maintenance ran before its interval had passed.");
        time.Advance(options.IdleAfter);
        await WithTimeout(host.GetAsync("cart"));

        await WithTimeout(faults.Maintained.Task);
        await WithTimeout(host.StopAsync());
    }
}
