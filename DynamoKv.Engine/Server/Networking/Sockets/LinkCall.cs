using System.Net;
using System.Net.Sockets;
using DynamoKv.Engine.Networking.Links;
using DynamoKv.Engine.Networking.Wire;
using Grpc.Core;

namespace DynamoKv.Engine.Networking.Sockets;

/// <summary>The caller's side of a message link, until the handshake is complete.</summary>
internal sealed class LinkCall(TransportContext context) : IPeerCall
{
    private FrameSocket? _socket;

    public FrameSocket Socket => _socket ?? throw new InvalidOperationException("The link is not open.");

    public async Task<AsyncDuplexStreamingCall<WireFrame, WireFrame>> OpenAsync(
        string address, Action onCertificate, CancellationToken cancellation)
    {
        _socket = new FrameSocket(await ConnectAsync(new Uri(address), cancellation).ConfigureAwait(false));
        var stream = new LinkHandshakeStream(_socket, context);
        await stream.OpenAsync(own => TlsLayer.ForCaller(own.CreateClientOptions(onCertificate)), cancellation)
            .ConfigureAwait(false);
        return new(stream, stream, Task.FromResult(Metadata.Empty), () => Status.DefaultSuccess, () => [], Dispose);
    }

    public void Dispose() => _socket?.Dispose();

    private async Task<Socket> ConnectAsync(Uri address, CancellationToken cancellation)
    {
        var failure = new SocketException((int)SocketError.HostNotFound);
        foreach (var host in await Dns.GetHostAddressesAsync(address.IdnHost, cancellation).ConfigureAwait(false))
        {
            try
            {
                return await ConnectAsync(new IPEndPoint(host, address.Port), cancellation).ConfigureAwait(false);
            }
            catch (SocketException error)
            {
                failure = error;
            }
        }

        throw failure;
    }

    // When the socket is closed, or the process dies, the operating system discards the unsent bytes. Otherwise, a
    // slow link could deliver them long after the sender has stopped counting them (docs/adr/0014).
    private async Task<Socket> ConnectAsync(IPEndPoint peer, CancellationToken cancellation)
    {
        var socket = new Socket(peer.AddressFamily, SocketType.Stream, ProtocolType.Tcp)
        {
            Blocking = false,
            LingerState = new LingerOption(enable: true, seconds: 0),
        };
        try
        {
            BeginConnect(socket, peer);
            await context.Standby.WaitAsync(socket, SelectMode.SelectWrite, cancellation).ConfigureAwait(false);
            var error = (int)socket.GetSocketOption(SocketOptionLevel.Socket, SocketOptionName.Error)!;
            return error == 0 ? socket : throw new SocketException(error);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private static void BeginConnect(Socket socket, IPEndPoint peer)
    {
        try
        {
            socket.Connect(peer);
        }
        catch (SocketException error) when (error.SocketErrorCode is SocketError.WouldBlock or SocketError.InProgress)
        {
            // The socket becomes writable when the attempt ends.
        }
    }
}
