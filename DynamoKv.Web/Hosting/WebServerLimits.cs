using DynamoKv.Web.Api;
using DynamoKv.Web.Hosting.Networking;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;

namespace DynamoKv.Web.Hosting;

/// <summary>Sets the limits of the web server (operations, section 4).</summary>
internal static class WebServerLimits
{
    // How far a connection is read ahead of its request. The usual mebibyte has left the processor's cache when its turn
    // comes, and a few streams then hold more blocks than their pool keeps.
    private const int ReadAheadBytes = 128 * 1024;

    public static void Apply(IWebHostBuilder host, ServerLimits limits) => host
        .ConfigureServices(services => services
            .AddSingleton<IMemoryPoolFactory<byte>, LongBlocks>()
            .Configure<SocketTransportOptions>(sockets => sockets.MaxReadBufferSize = ReadAheadBytes))
        .ConfigureKestrel(server => Configure(server, limits));

    private static void Configure(KestrelServerOptions server, ServerLimits limits)
    {
        server.AddServerHeader = false;
        server.Limits.MaxRequestLineSize = ServerLimits.MaxRequestLineBytes;
        server.Limits.MaxRequestHeadersTotalSize = ServerLimits.MaxHeaderBytes;
        server.Limits.MaxRequestBodySize = RequestBody.MaxBodyBytes;
        server.Limits.MaxConcurrentConnections = limits.MaxConnections;
        server.Limits.MaxConcurrentUpgradedConnections = limits.MaxConnections;
        server.Limits.RequestHeadersTimeout = ServerLimits.HeaderTimeout;
        server.RequestHeaderEncodingSelector = EncodingOf;
        server.ResponseHeaderEncodingSelector = EncodingOf;
    }

    /// <summary>
    /// The headers that Riak clients have kept are bytes, and come back as they went; null: as usual.
    /// </summary>
    private static Encoding? EncodingOf(string header) => // asked of every header of every request and answer
        header is [_, '-', ..] && header.StartsWith("X-Riak-", StringComparison.OrdinalIgnoreCase)
            ? Encoding.Latin1
            : null;
}
