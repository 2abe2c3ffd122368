using DynamoKv.Client;
using DynamoKv.Client.Caching;
using DynamoKv.Engine.Testing;
using DynamoKv.Tests.Client.Mergeable;
using Microsoft.Extensions.Caching.Distributed;

namespace DynamoKv.Tests.Client.Caching;

/// <summary>Tests the cache in single simulated runs.</summary>
public sealed class DynamoKvCacheTests(ITestOutputHelper output)
{
    private static readonly DistributedCacheEntryOptions Session = new() { SlidingExpiration = TimeSpan.FromMinutes(20) };

    [Fact]
    public Task A_thousand_gets_of_a_sliding_entry_write_once_per_tenth_of_its_window() => Simulate.RunAsync(async world =>
    {
        var cache = new DynamoKvCache(world.Client("ann"));
        await cache.SetAsync("s", [1], Session);

        for (var second = 0; second < 1_000; second++)
        {
            await world.DelayAsync(TimeSpan.FromSeconds(1));
            Assert.Equal([1], await cache.GetAsync("s"));
        }

        var refreshes = world.Attempts.Count(attempt => attempt.Operation == OperationKind.Put) - 1;
        output.WriteLine($"1,000 gets wrote {refreshes} times.");
        Assert.Equal(8, refreshes);
    });

    [Fact]
    public Task Concurrent_refreshes_and_sets_leave_one_sibling() => Simulate.RunAsync(async world =>
    {
        var client = world.Client("ann");
        var cache = new DynamoKvCache(client);
        await Task.WhenAll(Enumerable.Range(0, 150).Select(number => cache.SetAsync("s", [(byte)number], Session)));
        await world.DelayAsync(TimeSpan.FromMinutes(3));

        var values = await Task.WhenAll(Enumerable.Range(0, 50).Select(_ => cache.GetAsync("s")));

        Assert.Single(values.Select(value => value![0]).Distinct());
        Assert.Single((await client.GetAsync("cache/s")).Siblings);
    });

    [Fact]
    public Task A_set_if_exists_replaces_only_a_live_value() => Simulate.RunAsync(async world =>
    {
        var cache = new DynamoKvCache(world.Client("ann"));
        var brief = new DistributedCacheEntryOptions { AbsoluteExpirationRelativeToNow = TimeSpan.FromSeconds(1) };
        await Task.WhenAll(
            cache.SetAsync("live", [1], brief), cache.SetAsync("expired", [1], brief), cache.SetAsync("removed", [1], Session));
        await cache.RemoveAsync("removed");

        Assert.True(await cache.SetIfExistsAsync("live", [2], Session));
        await world.DelayAsync(TimeSpan.FromSeconds(2));

        Assert.Equal([2], await cache.GetAsync("live"));
        foreach (var key in (string[])["missing", "expired", "removed"])
        {
            Assert.False(await cache.SetIfExistsAsync(key, [2], Session));
            Assert.Null(await cache.GetAsync(key));
        }
    });

    [Fact]
    public Task A_set_if_exists_refuses_values_that_never_expire() => Simulate.RunAsync(async world =>
    {
        var cache = new DynamoKvCache(world.Client("ann"));
        await cache.SetAsync("s", [1], new());

        var token = TestContext.Current.CancellationToken;
        await Assert.ThrowsAsync<ArgumentException>(() => cache.SetIfExistsAsync("s", [2], new(), token));
        await Assert.ThrowsAsync<InvalidOperationException>(() => cache.SetIfExistsAsync("s", [2], Session, token));

        Assert.Equal([1], await cache.GetAsync("s"));
    });

    [Fact]
    public Task An_expiration_in_the_past_hides_the_earlier_value() => Simulate.RunAsync(async world =>
    {
        var cache = new DynamoKvCache(world.Client("ann"));
        await cache.SetAsync("s", [1], Session);

        await cache.SetAsync("s", [2], new() { AbsoluteExpiration = world.Time.GetUtcNow().AddHours(-1) });

        Assert.Null(await cache.GetAsync("s"));
    });

    [Fact]
    public Task Concurrent_renewals_all_succeed_and_leave_one_sibling() => Simulate.RunAsync(async world =>
    {
        var client = world.Client("ann");
        var cache = new DynamoKvCache(client);
        await cache.SetAsync("s", [0], Session);

        var found = await Task.WhenAll(Enumerable.Range(1, 30).Select(n => cache.SetIfExistsAsync("s", [(byte)n], Session)));

        Assert.All(found, Assert.True);
        Assert.NotEqual([0], await cache.GetAsync("s"));
        Assert.Single((await client.GetAsync("cache/s")).Siblings);
    });

    [Fact]
    public Task A_later_set_wins_although_its_clock_is_behind() => Simulate.RunAsync(async world =>
    {
        var ahead = new DynamoKvCache(world.Client("ann"), new ShiftedClock(world.Time, TimeSpan.FromMinutes(5)));
        var behind = new DynamoKvCache(world.Client("bob"), new ShiftedClock(world.Time, TimeSpan.FromMinutes(-5)));
        await ahead.SetAsync("s", [1], Session);
        await ahead.RemoveAsync("s");

        await behind.SetAsync("s", [2], Session);

        Assert.Equal([2], await ahead.GetAsync("s"));
    });

    [Fact]
    public Task A_removal_wins_over_a_concurrent_set_of_a_higher_generation() => Simulate.RunAsync(async world =>
    {
        var other = new DynamoKvCache(world.Client("bob"));
        var slow = new DynamoKvCache(new BeforeFirstPut(world.Client("ann"), async () =>
        {
            await other.SetAsync("s", [1], Session);
            await other.SetAsync("s", [2], Session);
        }));

        await slow.RemoveAsync("s");

        Assert.Null(await other.GetAsync("s"));
    });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task A_set_survives_a_lost_response(bool expires) => Simulate.RunAsync(async world =>
    {
        var client = world.Client("ann");
        var cache = new DynamoKvCache(new BeforeFirstPut(client, () =>
        {
            world.Faults.LoseNextResponse("ann");
            return Task.CompletedTask;
        }));

        await cache.SetAsync("s", [], expires ? Session : new());

        Assert.Equal(0, (await cache.GetAsync("s"))?.Length);
        Assert.Single((await client.GetAsync("cache/s")).Siblings);
    });

    [Fact]
    public Task A_removal_whose_outcome_stays_unknown_throws() => Simulate.RunAsync(async world =>
    {
        var cache = new DynamoKvCache(new BeforeFirstPut(world.Client("ann"), () =>
        {
            world.ReplicasOf("cache/s").Skip(1).ToList().ForEach(world.Faults.Pause);
            return Task.CompletedTask;
        }));

        var error = await Assert.ThrowsAsync<DynamoKvException>(() => cache.RemoveAsync("s", CancellationToken.None));

        Assert.Contains("may still take effect", error.Message, StringComparison.Ordinal);
    });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task A_failed_refresh_fails_only_an_explicit_refresh(bool isGet) => Simulate.RunAsync(async world =>
    {
        var client = world.Client("ann");
        await new DynamoKvCache(client).SetAsync("s", [1], Session);
        await world.DelayAsync(TimeSpan.FromMinutes(3));
        var cache = new DynamoKvCache(new BeforeFirstPut(client, () =>
        {
            world.Faults.Disconnect("ann");
            return Task.CompletedTask;
        }));

        if (isGet)
        {
            Assert.Equal([1], await cache.GetAsync("s"));
        }
        else
        {
            await Assert.ThrowsAsync<DynamoKvException>(() => cache.RefreshAsync("s", CancellationToken.None));
        }
    });

    [Fact]
    public Task Long_keys_and_extreme_lifetimes_work() => Simulate.RunAsync(async world =>
    {
        var client = world.Client("ann");
        var cache = new DynamoKvCache(client, options: new() { KeyPrefix = "app/" });
        var longKey = new string('é', 2_000);

        await cache.SetAsync(longKey, [1], new() { AbsoluteExpiration = DateTimeOffset.MaxValue });
        await cache.SetAsync("", [2], new() { SlidingExpiration = TimeSpan.MaxValue });
        await cache.SetAsync("past", [3], new() { AbsoluteExpiration = DateTimeOffset.MinValue });

        Assert.Equal([1], await cache.GetAsync(longKey));
        Assert.Equal([2], await cache.GetAsync(""));
        Assert.Null(await cache.GetAsync("past"));
        var hashed = Assert.Single(await client.ListKeysAsync("app/#").ToListAsync());
        Assert.Null(await cache.GetAsync(hashed["app/".Length..]));
    });

    [Fact]
    public Task A_value_above_the_limit_is_refused_and_the_earlier_one_stays() => Simulate.RunAsync(async world =>
    {
        var cache = new DynamoKvCache(world.Client("ann"));
        for (var count = 0; count < 2 * CacheEntry.MaxRemovals; count++)
        {
            await cache.RemoveAsync("s");
        }

        await cache.SetAsync("s", new byte[(1 << 20) - 179], Session);
        var error = await Assert.ThrowsAsync<DynamoKvException>(
            () => cache.SetAsync("s", new byte[1 << 20], Session, CancellationToken.None));

        Assert.Equal((DynamoKvError.InvalidRequest, (1 << 20) - 179), (error.Error, (await cache.GetAsync("s"))!.Length));
    });

    [Fact]
    public Task Another_programs_value_is_neither_returned_nor_replaced() => Simulate.RunAsync(async world =>
    {
        var client = world.Client("ann");
        await client.PutAsync(KeyContext.Blind("cache/s"), BinaryData.FromString("theirs"));

        await Assert.ThrowsAsync<InvalidDataException>(
            () => new DynamoKvCache(client).GetAsync("s", CancellationToken.None));
        await Assert.ThrowsAsync<InvalidDataException>(
            () => new DynamoKvCache(client).RemoveAsync("s", CancellationToken.None));
    });

    [Fact]
    public Task A_synchronous_call_is_refused_in_a_simulation() => Simulate.RunAsync(async world =>
    {
        var cache = new DynamoKvCache(world.Client("ann"));

        Assert.Throws<InvalidOperationException>(() => cache.Remove("s"));
        Assert.Null(await cache.GetAsync("s"));
    });

    [Fact]
    public void Version_1_of_the_format_is_as_documented()
    {
        var entry = new CacheEntry(new(5, 6), [0xFF], new(1, 2, 3), [new(7, 8)], KeepUntil: 4);
        var numbers = Enumerable.Range(1, 8).Select(number => $"0{number}00000000000000");

        var stored = CacheEntryFormat.Encode(entry);

        Assert.Equal($"010101{string.Concat(numbers)}FF", Convert.ToHexString(stored));
        Assert.Equal(stored.ToArray(), CacheEntryFormat.Encode(CacheEntryFormat.Decode(stored)).ToArray());
    }

    private sealed class ShiftedClock(TimeProvider inner, TimeSpan shift) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => inner.GetUtcNow() + shift;
    }

    private sealed class BeforeFirstPut(IDynamoKvClient inner, Func<Task> action) : ForwardingClient(inner)
    {
        private Task? _action;

        public override async Task<WriteResponse> PutAsync(
            KeyContext context, BinaryData value, WriteOptions? options, CancellationToken cancellationToken)
        {
            await (_action ??= action());
            return await base.PutAsync(context, value, options, cancellationToken);
        }
    }
}
