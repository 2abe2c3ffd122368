using System.Buffers.Binary;
using System.Net.Sockets;
using DynamoKv.Engine.Networking.Wire;

namespace DynamoKv.Engine.Networking.Sockets;

/// <summary>
/// Sends and receives frames on a socket, each after its length, and optionally inside TLS. No method blocks. Not
/// thread-safe.
/// </summary>
/// <remarks>
/// Never start an asynchronous operation on the socket. The runtime would then watch it for good, and wake a second
/// thread for every frame.
/// </remarks>
internal sealed class FrameSocket : IDisposable
{
    private const int PrefixBytes = sizeof(uint);
    private const int MinReadBytes = 32 * 1024;
    private const int ReadCapacity = 256 * 1024;
    private const int WriteCapacity = 32 * 1024;

    private ByteQueue _incoming, _outgoing; // Without TLS, these are the queues of the socket itself.
    private TlsLayer? _tls;

    /// <summary>Takes ownership of a connected socket.</summary>
    public FrameSocket(Socket socket)
    {
        (Socket, socket.Blocking, socket.NoDelay) = (socket, false, true);
        (_incoming, _outgoing) = (Received, Unsent);
    }

    public Socket Socket { get; }

    /// <summary>The bytes that have arrived, before decryption.</summary>
    public ByteQueue Received { get; } = new(ReadCapacity);

    /// <summary>The bytes that the socket has not yet accepted, after encryption.</summary>
    public ByteQueue Unsent { get; } = new(WriteCapacity);

    /// <summary>The size of the frames that were written since the last <see cref="Flush"/> emptied the queue.</summary>
    public int WrittenBytes => _outgoing.Count;

    public bool HasEndedWriting { get; private set; }

    /// <summary>Takes ownership of a session whose handshake is complete, and uses it for all frames.</summary>
    public void Secure(TlsLayer tls)
    {
        (_tls, _incoming, _outgoing) = (tls, new ByteQueue(ReadCapacity), new ByteQueue(WriteCapacity));
        tls.Decrypt(Received, _incoming, Unsent);
    }

    /// <summary>Reads from the socket once. Returns the number of bytes, and whether more may be waiting.</summary>
    /// <exception cref="EndOfStreamException">The peer has closed the connection.</exception>
    public (int Bytes, bool HasMore) Receive()
    {
        var space = Received.GetSpace(MinReadBytes);
        var count = GetCount(Socket.Receive(space, SocketFlags.None, out var error), error);
        Received.Advance(count);
        if (count > 0)
        {
            _tls?.Decrypt(Received, _incoming, Unsent);
        }

        return count == 0 && error == SocketError.Success
            ? throw new EndOfStreamException()
            : (count, count == space.Length);
    }

    /// <summary>Returns the next frame that has arrived whole, or null. The caller must dispose the frame.</summary>
    /// <exception cref="WireException">The frame exceeds the limit.</exception>
    public WireFrame? Read()
    {
        if (!BinaryPrimitives.TryReadUInt32BigEndian(_incoming.Bytes, out var length))
        {
            return null;
        }

        if (length > NodeGrpcService.MaxFrameBytes)
        {
            throw new WireException(
                $"A frame of {length:N0} bytes exceeds the limit of {NodeGrpcService.MaxFrameBytes:N0} bytes.");
        }

        var size = PrefixBytes + (int)length;
        if (_incoming.Count < size)
        {
            _incoming.GetSpace(size - _incoming.Count); // One copy now is cheaper than growing in steps.
            return null;
        }

        var frame = WireFrame.Copy(_incoming.Bytes[PrefixBytes..size]);
        _incoming.Consume(size);
        return frame;
    }

    /// <summary>Discards the bytes that have arrived.</summary>
    public void Skip() => _incoming.Consume(_incoming.Count);

    /// <summary>Copies a frame to the queue that <see cref="Flush"/> sends.</summary>
    public void Write(ReadOnlySpan<byte> frame)
    {
        var space = _outgoing.GetSpace(PrefixBytes + frame.Length);
        BinaryPrimitives.WriteInt32BigEndian(space, frame.Length);
        frame.CopyTo(space[PrefixBytes..]);
        _outgoing.Advance(PrefixBytes + frame.Length);
    }

    /// <summary>Sends as much as the socket accepts. Returns true if nothing remains.</summary>
    public bool Flush()
    {
        _tls?.Encrypt(_outgoing, Unsent);
        if (Unsent.Count > 0)
        {
            Unsent.Consume(GetCount(Socket.Send(Unsent.Bytes, SocketFlags.None, out var error), error));
        }

        return Unsent.Count == 0;
    }

    /// <summary>Tells the peer that no more frames follow. Call it once, after a complete flush.</summary>
    public void EndWriting()
    {
        HasEndedWriting = true;
        Socket.Shutdown(SocketShutdown.Send);
    }

    public void Dispose()
    {
        Socket.Dispose();
        _tls?.Dispose();
    }

    private static int GetCount(int transferred, SocketError error) => error switch
    {
        SocketError.Success => transferred,
        SocketError.WouldBlock => 0,
        _ => throw new SocketException((int)error),
    };
}
