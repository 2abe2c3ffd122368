using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using DynamoKv.Engine.Networking;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;

namespace DynamoKv.Web.Hosting.Networking;

/// <summary>
/// Accepts the connections of the node port in place of Kestrel. The transport keeps the message links, and Kestrel
/// gets the others. One limit counts both kinds.
/// </summary>
internal sealed partial class NodePortAcceptor(PeerTransport transport, int maxConnections, ILogger log)
    : IConnectionListenerFactory, IConnectionListener
{
    private const int Backlog = 512;

    private readonly Channel<ConnectionContext> _forKestrel = Channel.CreateUnbounded<ConnectionContext>();
    private readonly SocketConnectionContextFactory _contexts =
        new(new() { UnsafePreferInlineScheduling = true }, log); // Safe because no handler blocks.

    private Socket? _listener;
    private int _openCount;

    public EndPoint EndPoint { get; private set; } = null!;

    public ValueTask<IConnectionListener> BindAsync(EndPoint endpoint, CancellationToken cancellationToken = default)
    {
        try
        {
            _listener = SocketTransportOptions.CreateDefaultBoundListenSocket(endpoint);
        }
        catch (SocketException error) when (error.SocketErrorCode == SocketError.AddressAlreadyInUse)
        {
            throw new AddressInUseException(error.Message, error);
        }

        _listener.Listen(Backlog);
        EndPoint = _listener.LocalEndPoint!;
        _ = AcceptUntilUnboundAsync(_listener);
        return ValueTask.FromResult<IConnectionListener>(this);
    }

    public async ValueTask<ConnectionContext?> AcceptAsync(CancellationToken cancellationToken = default) =>
        await _forKestrel.Reader.WaitToReadAsync(cancellationToken)
            ? await _forKestrel.Reader.ReadAsync(cancellationToken)
            : null;

    public ValueTask UnbindAsync(CancellationToken cancellationToken = default)
    {
        _listener?.Dispose();
        _forKestrel.Writer.TryComplete();
        return ValueTask.CompletedTask;
    }

    public async ValueTask DisposeAsync()
    {
        await UnbindAsync();
        _contexts.Dispose();
    }

    private async Task AcceptUntilUnboundAsync(Socket listener)
    {
        while (true)
        {
            try
            {
                _ = RouteAsync(await listener.AcceptAsync());
            }
            catch (SocketException)
            {
                // The caller reset the connection while it waited, or the port was just closed.
            }
            catch (ObjectDisposedException)
            {
                return;
            }
        }
    }

    private async Task RouteAsync(Socket socket)
    {
        var isOwned = true;
        try
        {
            if (Interlocked.Increment(ref _openCount) > maxConnections)
            {
                Refused(log, maxConnections);
            }
            else if (!await transport.TryServeAsync(socket))
            {
                socket.NoDelay = true;
                var connection = _contexts.Create(socket);
                connection.ConnectionClosed.Register(() => Interlocked.Decrement(ref _openCount));
                isOwned = false;
                if (!_forKestrel.Writer.TryWrite(connection))
                {
                    await connection.DisposeAsync();
                }
            }
        }
        finally
        {
            if (isOwned)
            {
                socket.Dispose();
                Interlocked.Decrement(ref _openCount);
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "The node port refused a connection, because it already has "
        + "{Limit}. Allow only the members to reach this port.")]
    private static partial void Refused(ILogger log, int limit);
}
