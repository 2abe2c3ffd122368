using System.Net;
using System.Net.Sockets;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>
/// A connection that sends prebuilt requests and parses as little of each response as possible. A client library would
/// use as much CPU as the servers under test, which share the same cores.
/// </summary>
/// <param name="port">The server's port on this machine.</param>
/// <param name="readResponse">The parser for the server's protocol.</param>
internal sealed class LoadConnection(int port, ResponseReader readResponse) : IDisposable
{
    private Socket? _socket;
    private byte[] _buffer = new byte[32 * 1024];

    /// <summary>
    /// Sends a request and returns the number of its operations that succeeded. After a timeout or a disconnection, the
    /// result is 0 and the next request connects again.
    /// </summary>
    /// <exception cref="InvalidOperationException">The server refuses connections.</exception>
    public async ValueTask<int> SendAsync(ReadOnlyMemory<byte> request, TimeSpan timeout)
    {
        using var deadline = new CancellationTokenSource(timeout);
        try
        {
            return await ExchangeAsync(request, deadline.Token);
        }
        catch (SocketException error) when (error.SocketErrorCode == SocketError.ConnectionRefused)
        {
            throw new InvalidOperationException($"The server on port {port} has stopped.", error);
        }
        catch (Exception error) when (error is IOException or SocketException or OperationCanceledException)
        {
            _socket?.Dispose();
            _socket = null;
            return 0;
        }
    }

    public void Dispose() => _socket?.Dispose();

    private async ValueTask<int> ExchangeAsync(ReadOnlyMemory<byte> request, CancellationToken cancellation)
    {
        if (_socket is null)
        {
            _socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
            await _socket.ConnectAsync(new IPEndPoint(IPAddress.Loopback, port), cancellation);
        }

        await _socket.SendAsync(request, cancellation);
        for (var length = 0; ;)
        {
            if (length == _buffer.Length)
            {
                Array.Resize(ref _buffer, _buffer.Length * 2);
            }

            var read = await _socket.ReceiveAsync(_buffer.AsMemory(length), cancellation);
            length += read > 0 ? read : throw new IOException("The server closed the connection.");
            if (readResponse(_buffer.AsSpan(0, length)) is { } succeeded)
            {
                return succeeded;
            }
        }
    }
}
