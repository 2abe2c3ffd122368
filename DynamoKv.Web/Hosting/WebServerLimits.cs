using DynamoKv.Web.Api;
using DynamoKv.Web.Hosting.Networking;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace DynamoKv.Web.Hosting;

/// <summary>Sets the limits of the web server (operations, section 4).</summary>
internal static class WebServerLimits
{
    public static void Apply(IWebHostBuilder host, ServerLimits limits) =>
        host.ConfigureServices(services => services.AddSingleton<IMemoryPoolFactory<byte>, LongBlocks>()).ConfigureKestrel(server => Configure(server, limits));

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
