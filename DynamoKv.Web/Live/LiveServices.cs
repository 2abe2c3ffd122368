using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Live.Overload;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Live;

/// <summary>Registers the services for the live view of a real cluster.</summary>
internal static class LiveServices
{
    /// <summary>
    /// Adds the live session as the only run. Requires an <see cref="INodeHost"/>, an <see cref="IPeerRequestSender"/> and
    /// a <see cref="TimeProvider"/> in the container.
    /// </summary>
    public static IServiceCollection AddLiveSession(this IServiceCollection services, LiveOptions options)
    {
        services.AddSingleton(options);
        services.AddSingleton(
            provider => new WorkLimiter(options.WorkBounds, provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton<LocalMemberClient>();
        services.AddSingleton<PeerRequestHandler>();
        services.AddSingleton<LiveSession>();
        services.AddSingleton(provider => provider.GetRequiredService<LiveSession>().LocalNode);
        services.AddSingleton<IRunRegistry>(provider => new LiveRunRegistry(provider.GetRequiredService<LiveSession>()));
        return services;
    }

    /// <summary>
    /// Returns the handler for requests from other members' sessions. The handler does not depend on the transport,
    /// which avoids a circular dependency.
    /// </summary>
    public static IPeerRequestHandler GetPeerRequestHandler(this IServiceProvider provider) =>
        provider.GetRequiredService<PeerRequestHandler>();
}
