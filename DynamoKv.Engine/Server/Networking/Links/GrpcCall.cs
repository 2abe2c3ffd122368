using DynamoKv.Engine.Networking.GrpcLinks;
using DynamoKv.Engine.Networking.Wire;
using Grpc.Core;
using Grpc.Net.Client;

namespace DynamoKv.Engine.Networking.Links;

/// <summary>A gRPC call to a peer on its own HTTP/2 connection, without proxies, redirects or cookies.</summary>
/// <param name="socket">The socket of the connection, or null to use a default socket.</param>
internal sealed class GrpcCall(TransportOptions options, MessageSocket? socket = null) : IPeerCall
{
    private const string HttpsScheme = "https";

    private GrpcChannel? _channel;

    /// <summary>Returns the address to connect to, forcing HTTPS if certificates are configured.</summary>
    public static string GetEffectiveAddress(string address, TransportOptions options) =>
        options.Certificates is null ? address : HttpsScheme + address[address.IndexOf(':', StringComparison.Ordinal)..];

    public Task<AsyncDuplexStreamingCall<WireFrame, WireFrame>> OpenAsync(
        string address, Action onCertificate, CancellationToken cancellation)
    {
        _channel = CreateChannel(address, onCertificate);
        return Task.FromResult(_channel.CreateCallInvoker().AsyncDuplexStreamingCall(
            NodeGrpcService.ConverseMethod, null, new CallOptions(cancellationToken: cancellation)));
    }

    public void Dispose()
    {
        _channel?.Dispose();
        socket?.Dispose(); // The channel may close its connection only later.
    }

    private GrpcChannel CreateChannel(string address, Action onCertificate)
    {
        var effectiveAddress = GetEffectiveAddress(address, options);
        var isSecure = effectiveAddress.StartsWith(HttpsScheme, StringComparison.Ordinal);
        return GrpcChannel.ForAddress(effectiveAddress, new GrpcChannelOptions
        {
            HttpHandler = CreateHandler(onCertificate),
            DisposeHttpClient = true,
            Credentials = isSecure ? ChannelCredentials.SecureSsl : ChannelCredentials.Insecure,
            MaxReceiveMessageSize = NodeGrpcService.MaxFrameBytes,
            MaxSendMessageSize = NodeGrpcService.MaxFrameBytes,
            MaxRetryAttempts = 1,
            ThrowOperationCanceledOnCancellation = true,
        });
    }

    private SocketsHttpHandler CreateHandler(Action onCertificate) => new()
    {
        ConnectCallback = socket is null ? null : (to, token) => socket.ConnectAsync(to.DnsEndPoint, token),
        AllowAutoRedirect = false,
        UseProxy = false,
        UseCookies = false,
        ConnectTimeout = options.ConnectWithin,
        KeepAlivePingDelay = options.PingAfter,
        KeepAlivePingTimeout = options.PingAfter,
        KeepAlivePingPolicy = HttpKeepAlivePingPolicy.WithActiveRequests,
        PooledConnectionIdleTimeout = TimeSpan.FromMinutes(1),
        SslOptions = options.Certificates?.CreateClientOptions(onCertificate) ?? new(),
    };
}
