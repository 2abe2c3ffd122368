using DynamoKv.Client;
using DynamoKv.Client.Mergeable;
using DynamoKv.Client.Mergeable.Caching;
using DynamoKv.Engine.Testing;

namespace DynamoKv.Tests.Client.Mergeable;

/// <summary>Uses a new handle for each call, as a request handler does, against a simulated cluster.</summary>
public sealed class ClientOwnedActorTests
{
    private static readonly CancellationToken Canceled = new(canceled: true);

    private static CancellationToken NoToken => CancellationToken.None;

    [Slow]
    [Fact]
    public Task Values_stay_small_after_5000_requests() => Simulate.RunAsync(async world =>
    {
        var client = world.Client("web");
        for (var request = 0; request < 5_000; request += 10)
        {
            await Task.WhenAll(Enumerable.Range(request, 10).SelectMany(number => new[]
            {
                new SharedCounter(client, "count").AddAsync(1, NoToken),
                new SharedSet(client, "set").AddAsync($"{number}", NoToken),
                new SharedSet(client, "set").RemoveAsync($"{number}", NoToken),
            }));
        }

        Assert.Equal(5_000, await new SharedCounter(world.Client("other"), "count").GetAsync(NoToken));
        Assert.InRange((await ReadAsync(client, "count")).Value.Length, 1, 100);
        Assert.InRange((await ReadAsync(client, "set")).Value.Length, 1, 100);
    });

    [Fact]
    public Task Two_hundred_concurrent_updates_succeed() => Simulate.RunAsync(async world =>
    {
        var client = world.Client("web");

        var responses = await Task.WhenAll(Enumerable.Range(1, 200).SelectMany(number => new[]
        {
            new SharedCounter(client, "count").AddAsync(1, NoToken),
            client.UpdateAsync<int>("best", best => Math.Max(best, number), all => all.Max(), null, NoToken),
        }));

        Assert.All(responses, response => Assert.Equal(WriteOutcome.Applied, response.Outcome));
        Assert.Equal(200, await new SharedCounter(world.Client("other"), "count").GetAsync(NoToken));
    });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task A_canceled_change_does_not_override_a_later_one(bool isSameClient) => Simulate.RunAsync(async world =>
    {
        var first = world.Client("first");
        var second = isSameClient ? first : world.Client("second");
        await new SharedSet(first, "cart").AddAsync("ham", NoToken);
        await CanceledAsync(new SharedRegister<string>(first, "name").SetAsync("old", Canceled));
        await CanceledAsync(new SharedSet(first, "cart").RemoveAsync("milk", Canceled));
        await CanceledAsync(new SharedSet(first, "cart").ClearAsync(Canceled));
        await CanceledAsync(new SharedCounter(first, "count").AddAsync(3, Canceled));
        await world.DelayAsync(TimeSpan.FromSeconds(1));

        await new SharedRegister<string>(second, "name").SetAsync("new", NoToken);
        await new SharedSet(second, "cart").AddAsync("milk", NoToken);
        await first.FlushAsync(NoToken);

        var reader = world.Client("reader");
        Assert.Equal("new", await new SharedRegister<string>(reader, "name").GetAsync(NoToken));
        Assert.Equal(["milk"], await new SharedSet(reader, "cart").GetAsync(NoToken));
        Assert.Equal(3, await new SharedCounter(reader, "count").GetAsync(NoToken));
    });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task A_canceled_removal_removes_only_the_earlier_adds(bool isClear) => Simulate.RunAsync(async world =>
    {
        var first = new SharedSet(world.Client("first"), "cart");
        var second = new SharedSet(world.Client("second"), "cart");
        await first.AddAsync("milk", NoToken);

        await CanceledAsync(isClear ? second.ClearAsync(Canceled) : second.RemoveAsync("milk", Canceled));
        await first.AddAsync("eggs", NoToken);
        await second.FlushAsync(NoToken);

        Assert.Equal(["eggs"], await new SharedSet(world.Client("reader"), "cart").GetAsync(NoToken));
    });

    [Fact]
    public Task A_canceled_removal_that_cannot_read_reports_the_failure() => Simulate.RunAsync(async world =>
    {
        var cart = new SharedSet(world.Client("web"), "cart");
        world.Faults.Disconnect("web");

        var error = await Assert.ThrowsAsync<DynamoKvException>(() => cart.ClearAsync(Canceled));

        Assert.Equal(DynamoKvError.Unreachable, error.Error);
    });

    [Theory]
    [InlineData("delete")]
    [InlineData("batch")]
    [InlineData("other client")]
    [InlineData("expiration")]
    public Task A_removed_key_does_not_come_back(string cause) => Simulate.RunAsync(async world =>
    {
        var client = world.Client("web");
        var cart = new SharedSet(client, "cart") { TimeToLive = TimeSpan.FromSeconds(5) };
        await cart.AddAsync("paid", NoToken);
        var context = (await client.GetAsync("cart", null, NoToken)).Context;
        if (cause is "delete" or "batch")
        {
            await CanceledAsync(cart.AddAsync("pending", Canceled));
        }

        await (cause switch
        {
            "delete" => client.DeleteAsync(context, null, NoToken),
            "batch" => client.BatchAsync([new BatchOperation.Delete(context)], NoToken),
            "other client" => world.Client("other").DeleteAsync(context, null, NoToken),
            _ => world.DelayAsync(TimeSpan.FromSeconds(6)),
        });
        await cart.AddAsync("new", NoToken);

        Assert.Equal(["new"], await new SharedSet(world.Client("reader"), "cart").GetAsync(NoToken));
    });

    [Fact]
    public Task A_reused_actor_is_reported() => Simulate.RunAsync(async world =>
    {
        await new SharedCounter(world.Client("first"), "count", "web-1").AddAsync(1, NoToken);
        var reused = new SharedCounter(world.Client("second"), "count", "web-1");

        var error = await Assert.ThrowsAsync<InvalidOperationException>(() => reused.AddAsync(1, NoToken));

        Assert.Contains("'web-1'", error.Message, StringComparison.Ordinal);
        Assert.Equal(1, await reused.GetAsync(NoToken));
    });

    [Fact]
    public Task An_evicted_actor_is_not_mistaken_for_a_reused_one() => Simulate.RunAsync(async world =>
    {
        var client = world.Client("web", options => options.MaxCacheBytes = 4_000);
        foreach (var key in "abcabc")
        {
            await new SharedCounter(client, $"{key}", "web-1").AddAsync(1, NoToken);
        }

        Assert.Equal(2, await new SharedCounter(world.Client("reader"), "a").GetAsync(NoToken));
    });

    [Fact]
    public Task A_successful_read_of_any_key_writes_the_pending_changes() => Simulate.RunAsync(async world =>
    {
        var client = world.Client("web");
        await CanceledAsync(new SharedCounter(client, "count").AddAsync(3, Canceled));

        await new SharedSet(client, "cart").GetAsync(NoToken);
        await world.DelayAsync(TimeSpan.FromSeconds(1));

        Assert.Equal(3, await new SharedCounter(world.Client("reader"), "count").GetAsync(NoToken));
    });

    [Fact]
    public Task A_full_cache_refuses_changes_until_it_has_written_the_pending_ones() => Simulate.RunAsync(async world =>
    {
        var client = world.Client("web", options => options.MaxCacheBytes = 4_000);
        await CanceledAsync(new SharedCounter(client, "a").AddAsync(1, Canceled));
        await CanceledAsync(new SharedCounter(client, "b").AddAsync(1, Canceled));

        var error = await Assert.ThrowsAsync<DynamoKvException>(() => new SharedCounter(client, "c").AddAsync(1, NoToken));
        await world.DelayAsync(TimeSpan.FromSeconds(1));
        await new SharedCounter(client, "c").AddAsync(1, NoToken);

        Assert.Equal(DynamoKvError.TooManyPendingChanges, error.Error);
        Assert.Equal(1, MergeableCache.Of(client).KeyCount);
        foreach (var key in "abc")
        {
            Assert.Equal(1, await new SharedCounter(world.Client("reader"), $"{key}").GetAsync(NoToken));
        }
    });

    [Slow]
    [Fact]
    public async Task The_cache_stays_bounded_over_a_million_keys()
    {
        var client = new UnreliableKeyClient();
        client.AddSibling(PnCounter.Empty.Add(new string('a', 24), 1).ToJson().ToString());
        for (var key = 0; key < 1_000_000; key++)
        {
            await new SharedCounter(client, $"cart/{key}").GetAsync(NoToken);
        }

        Assert.InRange(MergeableCache.Of(client).KeyCount, 25_000, 35_000);
    }

    [Fact]
    public Task An_oversized_change_fails_alone() => Simulate.RunAsync(async world =>
    {
        var cart = new SharedSet(world.Client("web"), "cart");
        await CanceledAsync(cart.AddAsync(new string('x', 1 << 20), Canceled));

        Assert.Equal(WriteOutcome.Applied, (await cart.AddAsync("milk", NoToken)).Outcome);
        Assert.Equal(["milk"], await cart.GetAsync(NoToken));
    });

    [Theory]
    [InlineData(null)]
    [InlineData("web-1")]
    public Task A_counter_is_exact_with_evictions_stale_reads_and_cancellation(string? actor) => Simulate.HuntAsync(
        new SimulateOptions { Runs = 40, Scenario = "cluster: { quorum: { r: 1, w: 1 } }" },
        async world =>
        {
            var client = world.Client("web", options => options.MaxCacheBytes = 4_000);
            var expected = new long[3];
            for (var step = 0; step < 15; step++)
            {
                var key = world.Random.Next(3);
                using var aborted = new CancellationTokenSource(TimeSpan.FromMilliseconds(1 << world.Random.Next(12)), world.Time);
                var error = await Record.ExceptionAsync(
                    () => new SharedCounter(client, $"{key}", actor).AddAsync(1L << step, aborted.Token));
                expected[key] += error is DynamoKvException ? 0 : 1L << step;
            }

            await world.SettleAsync();
            Assert.Equal(WriteOutcome.Applied, (await client.FlushAsync(NoToken)).Outcome);
            await world.SettleAsync();
            var reader = world.Client("reader");
            Assert.Equal(expected, await Task.WhenAll("012".Select(key => new SharedCounter(reader, $"{key}").GetAsync(NoToken))));
        });

    [Fact]
    public Task A_stale_read_is_not_mistaken_for_a_delete() => Simulate.HuntAsync(
        new SimulateOptions { Runs = 60, Scenario = "cluster: { quorum: { r: 1, w: 1 }, coordinator: any_replica }" },
        world => Task.WhenAll("abc".Select(async name =>
        {
            var client = world.Client($"{name}");
            var error = await Record.ExceptionAsync(async () =>
            {
                await new SharedSet(client, "cart").AddAsync($"{name}", NoToken);
                Assert.Contains($"{name}", await new SharedSet(client, "cart").GetAsync(NoToken));
            });
            Assert.True(error is null or DynamoKvException, error?.Message);
        })));

    private static Task<OperationCanceledException> CanceledAsync(Task change) =>
        Assert.ThrowsAnyAsync<OperationCanceledException>(() => change);

    private static async Task<StoredSibling> ReadAsync(IDynamoKvClient client, string key) =>
        Assert.Single((await client.GetAsync(key, null, NoToken)).Siblings);
}
