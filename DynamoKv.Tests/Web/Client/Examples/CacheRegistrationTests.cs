using DynamoKv.Client;
using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.Caching.Hybrid;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Client.Examples;

/// <summary>Tests the registered cache over HTTP, directly and as the second level of a hybrid cache.</summary>
[Slow]
public sealed class CacheRegistrationTests(ExampleServer server) : IClassFixture<ExampleServer>
{
    private static readonly HybridCacheEntryOptions Shared = new() { Flags = HybridCacheEntryFlags.DisableLocalCache };

    [Fact]
    public void The_synchronous_methods_set_refresh_and_remove()
    {
        using var services = CreateServices();
        var cache = Assert.IsType<DynamoKvCache>(services.GetRequiredService<IDistributedCache>());

        cache.Set("sync", [0xFF, 0], new() { SlidingExpiration = TimeSpan.FromHours(1) });
        cache.Refresh("sync");
        var stored = cache.Get("sync");
        cache.Remove("sync");

        Assert.Equal([0xFF, 0], stored);
        Assert.Null(cache.Get("sync"));
    }

    [Fact]
    public async Task Two_hybrid_caches_share_their_entries_and_removals()
    {
        await using ServiceProvider first = CreateServices(), second = CreateServices();
        var (writer, reader) = (first.GetRequiredService<HybridCache>(), second.GetRequiredService<HybridCache>());
        var (key, token) = (new string('k', 1_024), TestContext.Current.CancellationToken);

        await writer.SetAsync(key, "shared", Shared, cancellationToken: token);
        var hit = await reader.GetOrCreateAsync(key, _ => ValueTask.FromResult("new"), Shared, cancellationToken: token);
        await writer.RemoveAsync(key, token);
        var miss = await reader.GetOrCreateAsync(key, _ => ValueTask.FromResult("new"), Shared, cancellationToken: token);

        Assert.Equal(("shared", "new"), (hit, miss));
    }

    private ServiceProvider CreateServices()
    {
        var services = new ServiceCollection().AddSingleton<IDynamoKvClient>(_ => server.Connect());
        services.AddDistributedMemoryCache().AddDynamoKvCache(options => options.KeyPrefix = "shop/").AddHybridCache();
        return services.BuildServiceProvider();
    }
}
