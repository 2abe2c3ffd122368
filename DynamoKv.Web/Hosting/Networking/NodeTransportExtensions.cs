using System.Net;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Hosting.Security;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace DynamoKv.Web.Hosting.Networking;

/// <summary>Adds the node-to-node transport to a web application.</summary>
internal static class NodeTransportExtensions
{
    /// <summary>
    /// Registers the transport and a dedicated port that stays open while the application runs. Requires an
    /// <see cref="IMessageReceiver"/> and an <see cref="IPeerRequestHandler"/> service.
    /// </summary>
    /// <param name="options">By default, node ports are discovered over HTTP and notices are logged.</param>
    /// <param name="advertisedHost">The host name that peers use, or null to use the bound address.</param>
    public static IServiceCollection AddNodeTransport(
        this IServiceCollection services, TransportOptions options, IPEndPoint endpoint, string? advertisedHost = null)
    {
        services.TryAddSingleton(TimeProvider.System);
        services.AddSingleton<NodePortFinder>();
        services.AddSecurityLogger();
        services.AddSingleton<TransportNoticeLogger>();
        services.AddSingleton(provider => new PeerTransport(
            options with
            {
                FindNodePort = options.FindNodePort ?? provider.GetRequiredService<NodePortFinder>().FindAsync,
                Noticed = options.Noticed ?? provider.GetRequiredService<TransportNoticeLogger>().Write,
            },
            provider.GetRequiredService<IMessageReceiver>(), provider.GetRequiredService<IPeerRequestHandler>(), provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton<ITransport>(provider => provider.GetRequiredService<PeerTransport>());
        services.AddSingleton<IPeerRequestSender>(provider => provider.GetRequiredService<PeerTransport>());
        services.AddSingleton<ISeedRequestSender>(provider => provider.GetRequiredService<PeerTransport>());
        services.AddSingleton(provider => new NodePortService(
            provider.GetRequiredService<PeerTransport>(), endpoint, advertisedHost, provider.GetRequiredService<ILoggerFactory>()));
        services.AddHostedService(provider => provider.GetRequiredService<NodePortService>());
        return services;
    }

    /// <summary>Maps the transport's gRPC service. The application must listen with HTTP/2.</summary>
    public static GrpcServiceEndpointConventionBuilder MapNodeTransport(this IEndpointRouteBuilder endpoints, PeerTransport transport) =>
        endpoints.MapGrpcService(transport.Service);

    public static IServiceCollection AddNodeGrpcServices(this IServiceCollection services)
    {
        services.AddRoutingCore();
        services.AddGrpc(grpc =>
        {
            grpc.MaxReceiveMessageSize = PeerTransport.MaxFrameBytes;
            grpc.MaxSendMessageSize = PeerTransport.MaxFrameBytes;
            grpc.EnableDetailedErrors = false;
        });
        return services;
    }
}
