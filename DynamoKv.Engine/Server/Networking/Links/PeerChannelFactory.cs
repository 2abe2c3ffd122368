using Grpc.Core;
using Grpc.Net.Client;

namespace DynamoKv.Engine.Networking.Links;

/// <summary>Creates direct HTTP/2 gRPC channels to peers, without proxies, redirects or cookies.</summary>
internal static class PeerChannelFactory
{
    private const string HttpsScheme = "https";

    /// <summary>Returns the address to connect to, forcing HTTPS if certificates are configured.</summary>
    public static string GetEffectiveAddress(string address, TransportOptions options) =>
        options.Certificates is null ? address : HttpsScheme + address[address.IndexOf(':', StringComparison.Ordinal)..];

    /// <summary>Creates a channel that connects on first use, with the certificate that is current now.</summary>
    /// <param name="socket">The socket of the channel's only connection, or null to use a default socket.</param>
    public static GrpcChannel CreateChannel(
        string address, TransportOptions options, MessageSocket? socket, Action? onCertificate = null)
    {
        var effectiveAddress = GetEffectiveAddress(address, options);
        var isSecure = effectiveAddress.StartsWith(HttpsScheme, StringComparison.Ordinal);
        return GrpcChannel.ForAddress(effectiveAddress, new GrpcChannelOptions
        {
            HttpHandler = CreateHandler(options, socket, onCertificate),
            DisposeHttpClient = true,
            Credentials = isSecure ? ChannelCredentials.SecureSsl : ChannelCredentials.Insecure,
            MaxReceiveMessageSize = NodeGrpcService.MaxFrameBytes,
            MaxSendMessageSize = NodeGrpcService.MaxFrameBytes,
            MaxRetryAttempts = 1,
            ThrowOperationCanceledOnCancellation = true,
        });
    }

    private static SocketsHttpHandler CreateHandler(TransportOptions options, MessageSocket? socket, Action? onCertificate) => new()
    {
        ConnectCallback = socket is null ? null : (to, token) => socket.ConnectAsync(to.DnsEndPoint, token),
        AllowAutoRedirect = false,
        UseProxy = false,
        UseCookies = false,
        ConnectTimeout = options.ConnectWithin,

        // A live peer keeps acknowledging a message stream, so a shorter silence justifies a ping.
        KeepAlivePingDelay = socket is null ? options.PingAfter : options.PingAfter / 2,
        KeepAlivePingTimeout = options.PingAfter,
        KeepAlivePingPolicy = HttpKeepAlivePingPolicy.WithActiveRequests,
        PooledConnectionIdleTimeout = TimeSpan.FromMinutes(1),
        SslOptions = options.Certificates?.CreateClientOptions(onCertificate) ?? new(),
    };
}
