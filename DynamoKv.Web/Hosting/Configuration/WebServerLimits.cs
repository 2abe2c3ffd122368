using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Hosting.Networking;
using Microsoft.AspNetCore.Components.Server;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>Applies connection and request limits to Kestrel and Blazor.</summary>
internal static class WebServerLimits
{
    // The default 1 MiB read buffer is too large: data leaves the CPU cache before it is processed, and just a few
    // streams exhaust the memory pool.
    private const int ReadAheadBytes = 128 * 1024;

    public static void Apply(IWebHostBuilder host, ServerLimits limits) => host
        .ConfigureServices(services => services
            .AddSingleton<IMemoryPoolFactory<byte>, LargeBlockMemoryPool>()
            .Configure<CircuitOptions>(pages => pages.DisconnectedCircuitMaxRetained = limits.MaxDisconnectedCircuits)
            .Configure<SocketTransportOptions>(sockets =>
            {
                sockets.MaxReadBufferSize = ReadAheadBytes;
                sockets.Backlog = Math.Max(sockets.Backlog, limits.MaxConnections); // A class reconnects all at once.
            }))
        .ConfigureKestrel((context, server) =>
            Configure(server, ConnectionLimits.ForProcess(limits, context.Configuration)));

    private static void Configure(KestrelServerOptions server, ConnectionLimits limits)
    {
        server.AddServerHeader = false;
        server.Limits.MaxRequestLineSize = ServerLimits.MaxRequestLineBytes;
        server.Limits.MaxRequestHeadersTotalSize = ServerLimits.MaxHeaderBytes;
        server.Limits.MaxRequestBodySize = RequestBody.MaxBodyBytes;
        server.Limits.MaxConcurrentConnections = limits.Clients;
        server.Limits.MaxConcurrentUpgradedConnections = limits.WebSockets;
        server.Limits.RequestHeadersTimeout = ServerLimits.HeaderTimeout;
        server.RequestHeaderEncodingSelector = SelectHeaderEncoding;
        server.ResponseHeaderEncodingSelector = SelectHeaderEncoding;
    }

    /// <summary>
    /// Returns Latin-1 for Riak headers, so that their bytes round-trip, and null (the default encoding) for other
    /// headers.
    /// </summary>
    private static Encoding? SelectHeaderEncoding(string header) => // Called for every request and response header.
        header is [_, '-', ..] && header.StartsWith("X-Riak-", StringComparison.OrdinalIgnoreCase)
            ? Encoding.Latin1
            : null;
}
