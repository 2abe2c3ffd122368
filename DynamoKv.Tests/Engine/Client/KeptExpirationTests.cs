using DynamoKv.Client;
using DynamoKv.Client.Mergeable;
using DynamoKv.Engine.Testing;

namespace DynamoKv.Tests.Client;

/// <summary>Tests what updates and mergeable handles do to the expiration time of a key.</summary>
public sealed class KeptExpirationTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private static CancellationToken None => CancellationToken.None;

    [Theory]
    [InlineData(null, null, 60)]
    [InlineData(null, 90, 100)]
    [InlineData(true, null, 60)]
    [InlineData(true, 90, 60)]
    [InlineData(false, null, null)]
    [InlineData(false, 90, 100)]
    public Task An_update_keeps_the_expiration_unless_it_sets_or_removes_it(bool? keep, int? seconds, int? expected) =>
        Simulate.RunAsync(async world =>
        {
            var client = world.Client("app");
            await client.PutJsonAsync(KeyContext.Blind("key"), 1, new WriteOptions { TimeToLive = Minute }, None);
            var start = (await ReadAsync(client)).WrittenAt;
            await world.DelayAsync(TimeSpan.FromSeconds(10));
            var options = seconds is { } ttl
                ? new UpdateOptions { Write = new() { TimeToLive = TimeSpan.FromSeconds(ttl) } }
                : null;
            options = keep is { } isKept ? (options ?? new()) with { KeepTimeToLive = isKept } : options;

            await client.UpdateAsync<int>("key", count => count + 1, counts => counts.Max(), options, None);

            Assert.Equal(expected, ToSeconds((await ReadAsync(client)).ExpiresAt - start));
        });

    [Theory]
    [InlineData(null, 60)]
    [InlineData(90_000, 100)]
    [InlineData(Timeout.Infinite, null)]
    public Task A_handle_keeps_the_expiration_unless_it_sets_or_removes_it(int? milliseconds, int? expected) =>
        Simulate.RunAsync(async world =>
        {
            var client = world.Client("app");
            await new SharedSet(client, "key") { TimeToLive = Minute }.AddAsync("milk", None);
            var start = (await ReadAsync(client)).WrittenAt;
            await world.DelayAsync(TimeSpan.FromSeconds(10));
            TimeSpan? timeToLive = milliseconds is { } ttl ? TimeSpan.FromMilliseconds(ttl) : null;

            await new SharedSet(client, "key") { TimeToLive = timeToLive }.RemoveAsync("milk", None);

            Assert.Equal(expected, ToSeconds((await ReadAsync(client)).ExpiresAt - start));
        });

    [Fact]
    public Task A_change_without_a_ttl_keeps_that_of_a_pending_change() => Simulate.RunAsync(async world =>
    {
        var client = world.Client("app");
        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            () => new SharedCounter(client, "key") { TimeToLive = Minute }.AddAsync(1, new CancellationToken(true)));

        await new SharedCounter(client, "key").AddAsync(1, None);

        var stored = await ReadAsync(client);
        Assert.Equal(60, ToSeconds(stored.ExpiresAt - stored.WrittenAt));
    });

    private static int? ToSeconds(TimeSpan? time) => (int?)time?.Add(TimeSpan.FromSeconds(0.5)).TotalSeconds;

    private static async Task<StoredSibling> ReadAsync(IDynamoKvClient client) =>
        Assert.Single((await client.GetAsync("key", null, None)).Siblings);
}
