using DynamoKv.Client.Mergeable;
using DynamoKv.Client.Mergeable.Caching;
using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Runtime;
using static DynamoKv.Tests.Testing.WorldTestRuns;

namespace DynamoKv.Tests.Client.Mergeable;

/// <summary>Tests that a client writes its pending changes without another call.</summary>
public sealed class IdleFlushTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task An_idle_client_writes_each_canceled_change(bool isDecorated) => Simulate.RunAsync(async world =>
    {
        var client = isDecorated ? new ForwardingClient(world.Client("web")) : world.Client("web");
        for (var expected = 1; expected <= 2; expected++)
        {
            await CancelAddAsync(new SharedCounter(client, "count"));
            await world.DelayAsync(Seconds(0.5));

            Assert.Equal(expected, await new SharedCounter(world.Client("reader"), "count").GetAsync(NoToken));
        }
    });

    [Fact]
    public Task An_idle_client_backs_off_during_an_outage_and_writes_afterward() => Simulate.RunAsync(async world =>
    {
        var counter = new SharedCounter(world.Pin("web", "A"), "count");
        world.Faults.Disconnect("web");
        await CancelAddAsync(counter);
        await world.DelayAsync(Seconds(60));
        Assert.InRange(world.Attempts.Count, 10, 20);

        await world.SettleAsync();
        await world.DelayAsync(Seconds(6));

        Assert.Equal(1, await new SharedCounter(world.Client("reader"), "count").GetAsync(NoToken));
    });

    [Fact]
    public void A_disposed_client_leaves_no_timer() => Pass(async world =>
    {
        var client = world.Client("web");
        await CancelAddAsync(new SharedCounter(client, "count"));

        ((IDisposable)client).Dispose();
        await world.DelayAsync(Seconds(1));

        Assert.False(((VirtualTimeProvider)MergeableCache.Of(client).Time).HasActiveTimers);
    });

    private static Task<OperationCanceledException> CancelAddAsync(SharedCounter counter) =>
        Assert.ThrowsAnyAsync<OperationCanceledException>(() => counter.AddAsync(1, new(canceled: true)));
}
