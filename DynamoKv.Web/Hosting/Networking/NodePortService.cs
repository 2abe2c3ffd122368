using System.Net;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Hosting.Networking;

/// <summary>Keeps the node-to-node port open, starting before any later hosted service.</summary>
internal sealed class NodePortService(PeerTransport transport, IPEndPoint endpoint, string? advertisedHost, ILoggerFactory logs)
    : IHostedService, IPeerPortProvider
{
    private NodeListener? _listener;

    /// <summary>The advertised address, or null until the listener has started.</summary>
    public string? Address => _listener?.Address;

    /// <summary>The port that /api/v1/info reports as node_port, or null until the listener has started.</summary>
    public int? Port => _listener?.Port;

    /// <inheritdoc/>
    public async Task StartAsync(CancellationToken cancellationToken) =>
        _listener = await NodeListener.StartAsync(transport, endpoint, advertisedHost, logs);

    /// <inheritdoc/>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        await transport.DisposeAsync();
        if (_listener is { } listener)
        {
            await listener.DisposeAsync();
        }
    }
}
