using System.Net;
using System.Net.Security;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Hosting.Configuration;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Core.Features;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.Logging.Abstractions;

namespace DynamoKv.Web.Hosting.Networking;

/// <summary>
/// The node port, with a dedicated web server for the RPCs between nodes. The UI and API cannot share this port,
/// because a port without TLS cannot serve both HTTP/1.1 and HTTP/2.
/// </summary>
internal sealed partial class NodeListener : IAsyncDisposable
{
    private const int StreamWindowBytes = 1 << 20;

    // The transport has already ended every call, but a frozen peer never closes its HTTP/2 connection.
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(1);

    private readonly WebApplication _app;

    private NodeListener(WebApplication app, string address) => (_app, Address) = (app, address);

    /// <summary>The advertised address, in the form http://host:port.</summary>
    public string Address { get; }

    public int Port => new Uri(Address).Port;

    /// <summary>Starts listening and passes the advertised address to the transport.</summary>
    /// <param name="transport">Handles the connections. Must be disposed before the listener.</param>
    /// <param name="endpoint">The endpoint to bind. Port 0 selects any free port.</param>
    /// <param name="advertisedHost">The host name that peers use, or null to use the bound address.</param>
    /// <exception cref="IOException">The port is already in use.</exception>
    public static async Task<NodeListener> StartAsync(
        PeerTransport transport, IPEndPoint endpoint, string? advertisedHost = null, ILoggerFactory? logs = null)
    {
        if (advertisedHost is null && (endpoint.Address.Equals(IPAddress.Any) || endpoint.Address.Equals(IPAddress.IPv6Any)))
        {
            throw new ArgumentException(
                "An advertised host is required when a node listens on all addresses.", nameof(advertisedHost));
        }

        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().UseKestrelHttpsConfiguration()
            .ConfigureKestrel(server => ConfigureServer(server, endpoint, transport));
        var maxConnections = ConnectionLimits.ForProcess(new ServerLimits()).Peers;
        builder.Services.AddSingleton<IConnectionListenerFactory>(services =>
            new NodePortAcceptor(transport, maxConnections, services.GetRequiredService<ILogger<NodePortAcceptor>>()));
        builder.Services.AddNodeGrpcServices();
        if (logs is not null)
        {
            builder.Services.AddSingleton<ILoggerFactory>(new LifetimeFilteringLoggerFactory(logs));
        }

        var app = builder.Build();
        app.MapNodeTransport(transport);
        await app.StartAsync();
        var bound = new Uri(app.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.Single());
        var listener = new NodeListener(app, new UriBuilder(bound.Scheme, advertisedHost ?? bound.Host, bound.Port).Uri.GetLeftPart(UriPartial.Authority));
        transport.Advertise(listener.Address);
        Listens(app.Services.GetRequiredService<ILogger<NodeListener>>(), listener.Address);
        return listener;
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        using var timeout = new CancellationTokenSource(StopTimeout);
        await _app.StopAsync(timeout.Token);
        await _app.DisposeAsync();
    }

    private static void ConfigureServer(KestrelServerOptions server, IPEndPoint endpoint, PeerTransport transport)
    {
        server.AddServerHeader = false;
        server.Limits.MaxRequestBodySize = null; // Streams are unbounded; only frames have a size limit.
        server.Limits.MinRequestBodyDataRate = null; // A peer may be idle.
        server.Limits.MinResponseDataRate = null;
        server.Limits.RequestHeadersTimeout = ServerLimits.HeaderTimeout;
        server.Limits.Http2.InitialStreamWindowSize = StreamWindowBytes;
        server.Limits.Http2.InitialConnectionWindowSize = 2 * StreamWindowBytes;
        // Detects dead peers and closes their connections.
        server.Limits.Http2.KeepAlivePingDelay = TimeSpan.FromSeconds(10);
        server.Limits.Http2.KeepAlivePingTimeout = TimeSpan.FromSeconds(10);
        server.Listen(endpoint, listen =>
        {
            listen.Protocols = HttpProtocols.Http2;
            if (transport.Certificates is { } certificates)
            {
                // The certificate can be renewed while the port is open.
                listen.UseHttps(new TlsHandshakeCallbackOptions
                {
                    OnConnection = _ => ValueTask.FromResult(certificates.CreateServerOptions()),
                });
                listen.Use((connection, next) => HasNegotiatedHttp2(connection) ? next() : Task.CompletedTask);
            }
        });
    }

    // Kestrel logs an error for each TLS connection that did not negotiate HTTP/2. TLS health checks open such
    // connections, so the listener closes it silently.
    private static bool HasNegotiatedHttp2(ConnectionContext connection) =>
        connection.Features.Get<ITlsApplicationProtocolFeature>() is { } tls
        && tls.ApplicationProtocol.Span.SequenceEqual(SslApplicationProtocol.Http2.Protocol.Span);

    [LoggerMessage(Level = LogLevel.Information, Message = "Listening for node-to-node traffic on {Address}")]
    private static partial void Listens(ILogger log, string address);

    /// <summary>Suppresses startup and shutdown messages, which the client-facing server already logs.</summary>
    private sealed class LifetimeFilteringLoggerFactory(ILoggerFactory logs) : ILoggerFactory
    {
        public ILogger CreateLogger(string categoryName) => categoryName == "Microsoft.Hosting.Lifetime" ? NullLogger.Instance : logs.CreateLogger(categoryName);

        public void AddProvider(ILoggerProvider provider) => logs.AddProvider(provider);

        public void Dispose()
        {
            // The main server owns the wrapped logger factory.
        }
    }
}
