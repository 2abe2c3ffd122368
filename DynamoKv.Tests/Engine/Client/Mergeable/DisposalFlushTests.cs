using DynamoKv.Client;
using DynamoKv.Client.Mergeable;
using DynamoKv.Client.Mergeable.Caching;
using DynamoKv.Engine.Testing;
using static DynamoKv.Tests.Testing.WorldTestRuns;

namespace DynamoKv.Tests.Client.Mergeable;

/// <summary>Tests that asynchronous disposal writes pending changes, for a bounded time.</summary>
public sealed class DisposalFlushTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task Disposal_writes_the_changes_of_every_key(bool isDecorated) => Simulate.RunAsync(async world =>
    {
        var inner = world.Client("web");
        var client = isDecorated ? new ForwardingClient(inner) : inner;
        await new SharedCounter(client, "earlier").AddAsync(1, NoToken);
        for (var key = 0; key < 20; key++)
        {
            await LeavePendingAsync(client, $"{key}");
        }

        await ((IAsyncDisposable)inner).DisposeAsync();

        for (var key = 0; key < 20; key++)
        {
            Assert.Equal(1, await new SharedCounter(world.Client("reader"), $"{key}").GetAsync(NoToken));
        }
    });

    [Theory]
    [InlineData(true, 5, 5)]
    [InlineData(false, 0, 1)]
    public Task Disposal_waits_five_seconds_for_an_outage_but_not_for_a_permanent_error(
        bool isOutage, double least, double most) => Simulate.RunAsync(async world =>
    {
        var client = world.Client("web");
        await client.PutAsync(KeyContext.Blind("count"), "not a counter", null, NoToken);
        if (isOutage)
        {
            world.Faults.Disconnect("web");
        }

        await LeavePendingAsync(client, "count");
        var time = MergeableCache.Of(client).Time;
        var start = time.GetTimestamp();

        await ((IAsyncDisposable)client).DisposeAsync();

        Assert.InRange(time.GetElapsedTime(start).TotalSeconds, least, most);
    });

    [Fact]
    public async Task Disposal_after_a_simulation_does_not_wait()
    {
        IDynamoKvClient? client = null;
        await Simulate.RunAsync(world =>
        {
            client = world.Client("web");
            world.Faults.Disconnect("web");
            return LeavePendingAsync(client, "count");
        });

        Assert.True(((IAsyncDisposable)client!).DisposeAsync().AsTask().IsCompletedSuccessfully);
    }

    private static Task<OperationCanceledException> LeavePendingAsync(IDynamoKvClient client, string key) =>
        Assert.ThrowsAnyAsync<OperationCanceledException>(
            () => new SharedCounter(client, key).AddAsync(1, new(canceled: true)));
}
