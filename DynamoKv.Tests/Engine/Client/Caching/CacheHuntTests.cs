using DynamoKv.Client;
using DynamoKv.Client.Caching;
using DynamoKv.Engine.Testing;
using DynamoKv.Tests.Client.Mergeable;
using DynamoKv.Tests.Storage;
using Microsoft.Extensions.Caching.Distributed;

namespace DynamoKv.Tests.Client.Caching;

/// <summary>Hunts for violations of the cache's rules, with three clients that use one key.</summary>
public sealed class CacheHuntTests(ITestOutputHelper output)
{
    private const string Production = "cluster: { profile: production }";

    private static readonly TimeSpan LongLifetime = TimeSpan.FromMinutes(4);
    private static readonly string[] ClientNames = ["ann", "bob", "cat"];

    private static readonly DistributedCacheEntryOptions[] Lifetimes =
    [
        new() { SlidingExpiration = TimeSpan.FromSeconds(3) },
        new() { SlidingExpiration = TimeSpan.FromSeconds(3) },
        new() { SlidingExpiration = TimeSpan.FromSeconds(3), AbsoluteExpirationRelativeToNow = TimeSpan.FromSeconds(4) },
        new() { SlidingExpiration = LongLifetime },
        new() { AbsoluteExpirationRelativeToNow = TimeSpan.FromMilliseconds(300) },
        new() { AbsoluteExpirationRelativeToNow = LongLifetime },
        new(),
    ];

    [Theory]
    [InlineData(20, "")]
    [SlowData(5_000, Production)]
    public async Task Sets_and_removals_hold_against_refreshes_and_each_other(int runs, string scenario)
    {
        var report = await Simulate.HuntAsync(
            new SimulateOptions { Runs = runs, Scenario = scenario }, world => RaceAsync(world, client => client));

        output.WriteLine(report.ToString());
        Assert.True(report.ReadsWithSiblings > 0);
    }

    [Theory]
    [InlineData(20)]
    [SlowData(5_000)]
    public async Task A_sliding_entry_expires_neither_early_nor_late(int runs)
    {
        var report = await Simulate.HuntAsync(new SimulateOptions { Runs = runs, Scenario = Production }, SlideAsync);

        output.WriteLine(report.ToString());
    }

    [Slow]
    [Theory]
    [InlineData(nameof(RefreshBeatsSet))]
    [InlineData(nameof(RefreshBeatsRemoval))]
    public async Task The_hunt_fails_if_a_refresh_can_win(string mistake)
    {
        using var folder = new TemporaryFolder();
        var options = new SimulateOptions { Runs = 5_000, Scenario = Production, OutputFolder = folder.Path };

        var failure = await Assert.ThrowsAsync<SimulationFailedException>(() => Simulate.HuntAsync(options, world =>
            RaceAsync(world, client => mistake == nameof(RefreshBeatsSet)
                ? new RefreshBeatsSet(client)
                : new RefreshBeatsRemoval(client))));

        Assert.Contains("after it was replaced or removed", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(20)]
    [SlowData(1_500)]
    public async Task A_renewal_never_undoes_a_removal(int runs)
    {
        var report = await Simulate.HuntAsync(
            new SimulateOptions { Runs = runs, Scenario = Production }, world => RenewAsync(world, client => client));

        output.WriteLine(report.ToString());
    }

    [Slow]
    [Fact]
    public async Task The_hunt_fails_if_a_renewal_does_not_announce_its_expiry()
    {
        using var folder = new TemporaryFolder();
        var options = new SimulateOptions { Runs = 5_000, Scenario = Production, OutputFolder = folder.Path };

        var failure = await Assert.ThrowsAsync<SimulationFailedException>(() =>
            Simulate.HuntAsync(options, world => RenewAsync(world, client => new OmitsAnnouncement(client))));

        Assert.Contains("The removal was undone", failure.Message, StringComparison.Ordinal);
    }

    // The renewed value outlasts the marker of a removal that knows only the first lifetime.
    private static async Task RenewAsync(SimulatedWorld world, Func<IDynamoKvClient, IDynamoKvClient> decorate)
    {
        var history = new CacheHistory(world);
        var (ann, bob, cat) = (world.Client("ann"), decorate(world.Client("bob")), decorate(world.Client("cat")));
        await world.SetUpAsync(() => history.CallAsync(
            ann, CacheCallKind.Set, new() { AbsoluteExpirationRelativeToNow = TimeSpan.FromSeconds(15) }));

        var calls = await Task.WhenAll(
            CallSoonAsync(ann, CacheCallKind.Remove),
            CallSoonAsync(bob, CacheCallKind.SetIfExists),
            CallSoonAsync(cat, world.Random.Next(2) == 0 ? CacheCallKind.SetIfExists : CacheCallKind.Refresh));
        await world.SettleAsync();
        await world.DelayAsync(CacheHistory.MaxWriteDelay + TimeSpan.FromSeconds(20));

        var get = await history.CallAsync(ann, CacheCallKind.Get);
        Assert.True(calls[0].EndStep is null || get.Value is null, "The removal was undone.");
        history.AssertRules();
        world.Sometimes("renewed", calls[1].HasFound == true);
        world.Sometimes("too late to renew", calls[1].HasFound == false);

        async Task<RecordedCacheCall> CallSoonAsync(IDynamoKvClient client, CacheCallKind kind)
        {
            await world.DelayAsync(TimeSpan.FromMicroseconds(world.Random.Next(12_000)));
            return await history.CallAsync(client, kind, world.Random.Next(2) == 0
                ? new() { AbsoluteExpirationRelativeToNow = LongLifetime }
                : new() { SlidingExpiration = LongLifetime });
        }
    }

    private static async Task RaceAsync(SimulatedWorld world, Func<IDynamoKvClient, IDynamoKvClient> decorate)
    {
        var history = new CacheHistory(world);
        var clients = ClientNames.Select(name => decorate(world.Client(name))).ToList();
        await history.CallAsync(clients[0], CacheCallKind.Set, Lifetimes[0]);
        for (var round = 0; round < 4; round++)
        {
            await world.DelayAsync(TimeSpan.FromMilliseconds(world.Random.Next(3) == 0 ? 0 : 400));
            await Task.WhenAll(clients.Select(CallAtRandomAsync));
        }

        // A get supersedes losing siblings, which would hide the losers that a set or removal has left.
        await world.SettleAsync();
        if (world.Random.Next(2) == 0)
        {
            var gets = await Task.WhenAll(clients.Select(client => history.CallAsync(client, CacheCallKind.Get)));
            Assert.InRange(gets.Select(get => get.Value).OfType<string>().Distinct().Count(), 0, 1);
        }

        await world.DelayAsync(CacheHistory.MaxWriteDelay + TimeSpan.FromSeconds(10));
        await history.CallAsync(clients[0], CacheCallKind.Get);
        history.AssertRules();
        if (world.Random.Next(20) == 0)
        {
            await history.CallAsync(clients[0], CacheCallKind.Remove);
            await world.DelayAsync((LongLifetime * 1.1) + CacheHistory.MaxWriteDelay + TimeSpan.FromSeconds(2));
            Assert.False((await clients[0].GetAsync("cache/session")).Exists, "A removed entry is still stored.");
        }

        async Task CallAtRandomAsync(IDynamoKvClient client)
        {
            await world.DelayAsync(TimeSpan.FromMicroseconds(world.Random.Next(4_000)));
            var kind = (CacheCallKind)world.Random.Next(4);
            await history.CallAsync(client, kind, Lifetimes[world.Random.Next(Lifetimes.Length)]);
            if (world.Random.Next(2) == 0)
            {
                await history.CallAsync(client, CacheCallKind.Get);
            }
        }
    }

    private static async Task SlideAsync(SimulatedWorld world)
    {
        var history = new CacheHistory(world);
        var clients = ClientNames.Select(name => world.Client(name)).ToList();
        var lifetime = new DistributedCacheEntryOptions
        {
            SlidingExpiration = TimeSpan.FromSeconds(1),
            AbsoluteExpirationRelativeToNow = world.Random.Next(2) == 0 ? null : TimeSpan.FromSeconds(2),
        };
        await history.CallAsync(clients[0], CacheCallKind.Set, lifetime);
        for (var round = 0; round < 5; round++)
        {
            await world.DelayAsync(TimeSpan.FromMilliseconds(world.Random.Next(1_200)));
            await Task.WhenAll(clients.Select(client => history.CallAsync(client, (CacheCallKind)world.Random.Next(2))));
        }

        history.AssertRules();
        var lastGet = history.Calls.LastOrDefault(call => call is { Kind: CacheCallKind.Get, EndStep: not null });
        world.Sometimes("refreshed", lastGet?.Value is not null && lastGet.StartTime > TimeSpan.FromSeconds(1.5));
        world.Sometimes("expired", lastGet is { Value: null });
    }

    /// <summary>Writes entries as if no call had announced a later expiry.</summary>
    private sealed class OmitsAnnouncement(IDynamoKvClient inner) : ForwardingClient(inner)
    {
        public override Task<WriteResponse> PutAsync(
            KeyContext context, BinaryData value, WriteOptions? options, CancellationToken cancellationToken) =>
            base.PutAsync(
                context,
                CacheEntryFormat.Encode(CacheEntryFormat.Decode(value) with { KeepUntil = 0 }),
                options,
                cancellationToken);
    }

    /// <summary>Gives every conditional write a higher generation, as if a refresh were a set.</summary>
    private sealed class RefreshBeatsSet(IDynamoKvClient inner) : ForwardingClient(inner)
    {
        public override Task<WriteResponse> PutAsync(
            KeyContext context, BinaryData value, WriteOptions? options, CancellationToken cancellationToken)
        {
            var entry = CacheEntryFormat.Decode(value);
            entry = options?.IfMatch is null ? entry : entry with { Stamp = CacheStamp.After(entry.Stamp.Generation) };
            return base.PutAsync(context, CacheEntryFormat.Encode(entry), options, cancellationToken);
        }
    }

    /// <summary>Deletes the key instead of writing a marker, so that a concurrent refresh hides the removal.</summary>
    private sealed class RefreshBeatsRemoval(IDynamoKvClient inner) : ForwardingClient(inner)
    {
        public override Task<WriteResponse> PutAsync(
            KeyContext context, BinaryData value, WriteOptions? options, CancellationToken cancellationToken) =>
            CacheEntryFormat.Decode(value).Value is null
                ? DeleteAsync(context, new() { SloppyQuorum = false }, cancellationToken)
                : base.PutAsync(context, value, options, cancellationToken);
    }
}
