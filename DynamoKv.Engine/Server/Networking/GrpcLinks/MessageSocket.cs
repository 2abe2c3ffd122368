using System.Net;
using System.Net.Sockets;

namespace DynamoKv.Engine.Networking.GrpcLinks;

/// <summary>
/// The socket of a gRPC stream of messages. Like that of a message link, it discards its unsent bytes when it is closed.
/// </summary>
/// <remarks>A graceful stop loses nothing, because it waits for the peer to end the stream first.</remarks>
internal sealed class MessageSocket : IDisposable
{
    private const int LinuxNotSentLowWatermark = 25; // TCP_NOTSENT_LOWAT
    private const int MaxUnsentBytes = 64 * 1024;

    private readonly Socket _socket = new(SocketType.Stream, ProtocolType.Tcp)
    {
        NoDelay = true,
        LingerState = new LingerOption(enable: true, seconds: 0),
    };

    public async ValueTask<Stream> ConnectAsync(EndPoint peer, CancellationToken cancellation)
    {
        await _socket.ConnectAsync(peer, cancellation).ConfigureAwait(false);
        LimitUnsentBytes();
        return new NetworkStream(_socket, ownsSocket: true);
    }

    public void Dispose() => _socket.Dispose();

    // Keeps a backlog out of the kernel, where pings would wait behind it. The bytes in flight are not limited.
    private void LimitUnsentBytes()
    {
        try
        {
            if (OperatingSystem.IsLinux())
            {
                _socket.SetRawSocketOption(
                    (int)SocketOptionLevel.Tcp, LinuxNotSentLowWatermark, BitConverter.GetBytes(MaxUnsentBytes));
            }
        }
        catch (SocketException)
        {
            // Some sandboxes lack the option.
        }
    }
}
