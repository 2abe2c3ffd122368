using System.Security.Cryptography.X509Certificates;

namespace DynamoKv.Client.Transport;

/// <summary>Creates the HTTP handler that the client uses unless the application supplies its own.</summary>
internal static class HttpHandlerFactory
{
    /// <summary>Connections are replaced after this time, so that the client notices DNS changes.</summary>
    private static readonly TimeSpan ConnectionLifetime = TimeSpan.FromMinutes(5);

    public static SocketsHttpHandler Create(DynamoKvClientOptions options)
    {
        var handler = new SocketsHttpHandler
        {
            AllowAutoRedirect = false, // Status 300 means siblings, and a redirect must not repeat a write.
            UseCookies = false,
            Proxy = new LoopbackBypassProxy(HttpClient.DefaultProxy),
            ConnectCallback = StaggeredConnector.ConnectAsync,
            ConnectTimeout = options.ConnectTimeout,
            PooledConnectionLifetime = ConnectionLifetime,
        };
        if (options.TrustedRoots.Count > 0)
        {
            // Unlike a validation callback, a chain policy leaves host name validation to the platform.
            var policy = new X509ChainPolicy
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                RevocationMode = X509RevocationMode.NoCheck, // Private CAs rarely publish revocation lists.
            };
            policy.CustomTrustStore.AddRange(options.TrustedRoots);
            handler.SslOptions.CertificateChainPolicy = policy;
        }

        return handler;
    }
}
