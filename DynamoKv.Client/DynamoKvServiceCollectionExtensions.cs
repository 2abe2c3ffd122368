using DynamoKv.Client.Retries;
using DynamoKv.Client.Transport;
using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;

namespace DynamoKv.Client;

/// <summary>Registers the client and the cache for dependency injection.</summary>
public static class DynamoKvServiceCollectionExtensions
{
    private const string HttpClientName = "DynamoKv";

    /// <summary>
    /// Registers <see cref="IDynamoKvClient"/> as a singleton, so that all requests share one retry budget. The client
    /// uses the container's <see cref="TimeProvider"/>, if there is one. When the host stops, the client writes its
    /// pending changes within the host's shutdown timeout, and logs an error if any remain.
    /// </summary>
    /// <remarks>
    /// The client does not inherit resilience handlers from <c>ConfigureHttpClientDefaults</c>.
    /// Do not add a handler that retries, hedges or times out requests, because the client does that itself. If a
    /// handler tries to send a write twice, the client blocks the second attempt and reports an unknown outcome. It
    /// cannot do so if the handler copies or buffers the request body, and it may then report an applied write as
    /// failed. The factory's request logging is off because URLs contain keys. <c>AddDefaultLogger</c> turns it on.
    /// </remarks>
    /// <param name="services">The service collection.</param>
    /// <param name="configure">Sets the node addresses and other options.</param>
    /// <returns>The builder of the underlying <see cref="HttpClient"/>.</returns>
    public static IHttpClientBuilder AddDynamoKvClient(
        this IServiceCollection services, Action<DynamoKvClientOptions> configure)
    {
        ArgumentNullException.ThrowIfNull(services);
        ArgumentNullException.ThrowIfNull(configure);
        services.AddOptions<DynamoKvClientOptions>()
            .Configure<IServiceProvider>((options, provider) =>
                options.TimeProvider = provider.GetService<TimeProvider>() ?? options.TimeProvider)
            .Configure(configure);
        services.TryAddSingleton<ShutdownFlushService>();
        services.AddHostedService(provider => provider.GetRequiredService<ShutdownFlushService>());
        services.TryAddSingleton(provider => provider.GetRequiredService<ShutdownFlushService>().Watch(new(
            GetOptions(provider), provider.GetRequiredService<IHttpClientFactory>().CreateClient(HttpClientName))));
        services.TryAddSingleton<IDynamoKvClient>(provider => provider.GetRequiredService<DynamoKvClient>());

        // The handler renews its own connections, so the factory does not need to replace it.
        return services.AddHttpClient(HttpClientName, http => http.Timeout = Timeout.InfiniteTimeSpan)
            .ConfigurePrimaryHttpMessageHandler(provider => HttpHandlerFactory.Create(GetOptions(provider)))
            .ConfigureAdditionalHttpMessageHandlers(RemoveResilienceHandlers)
            .SetHandlerLifetime(Timeout.InfiniteTimeSpan)
            .RemoveAllLoggers();
    }

    /// <summary>
    /// Registers a <see cref="DynamoKvCache"/> as itself and as the <see cref="IDistributedCache"/>, replacing any other. It
    /// uses the container's <see cref="IDynamoKvClient"/>, and its <see cref="TimeProvider"/> if there is one.
    /// </summary>
    /// <param name="services">The service collection.</param>
    /// <param name="configure">Changes the default options.</param>
    /// <returns>The same service collection.</returns>
    public static IServiceCollection AddDynamoKvCache(
        this IServiceCollection services, Action<DynamoKvCacheOptions>? configure = null)
    {
        ArgumentNullException.ThrowIfNull(services);
        services.AddOptions<DynamoKvCacheOptions>().Configure(options => configure?.Invoke(options));
        services.AddSingleton<IDistributedCache>(provider => provider.GetRequiredService<DynamoKvCache>());
        return services.AddSingleton(provider => new DynamoKvCache(
            provider.GetService<IDynamoKvClient>() ?? throw new InvalidOperationException(
                "The cache needs an IDynamoKvClient, but none is registered. Call AddDynamoKvClient too."),
            provider.GetService<TimeProvider>(),
            provider.GetRequiredService<IOptions<DynamoKvCacheOptions>>().Value));
    }

    // Defaults run first, so this removes only inherited handlers. Matching by name avoids a dependency on Polly.
    private static void RemoveResilienceHandlers(IList<DelegatingHandler> handlers, IServiceProvider provider)
    {
        foreach (var handler in handlers.ToArray())
        {
            if (handler.GetType().FullName is "Microsoft.Extensions.Http.Resilience.ResilienceHandler"
                or "Microsoft.Extensions.Http.PolicyHttpMessageHandler")
            {
                handlers.Remove(handler);
            }
        }
    }

    private static DynamoKvClientOptions GetOptions(IServiceProvider provider) =>
        ClientSettingsValidator.ValidateAndCopy(provider.GetRequiredService<IOptions<DynamoKvClientOptions>>().Value);
}
