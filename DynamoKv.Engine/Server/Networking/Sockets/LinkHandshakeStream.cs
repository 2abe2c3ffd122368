// The opening of a message link, and the error for a peer that offers none.
using System.Net.Sockets;
using System.Security.Authentication;
using DynamoKv.Engine.Networking.Wire;
using Grpc.Core;

namespace DynamoKv.Engine.Networking.Sockets;

/// <summary>
/// Opens a message link off the event loop: it exchanges the prefaces, starts TLS, and then carries the frames of the
/// same handshake that RPCs use. That handshake is written for the streams of gRPC, so this type implements them.
/// </summary>
internal sealed class LinkHandshakeStream(FrameSocket socket, TransportContext context)
    : IAsyncStreamReader<WireFrame>, IClientStreamWriter<WireFrame>, IServerStreamWriter<WireFrame>
{
    /// <summary>The first byte of a link. Neither HTTP/2 nor TLS starts with it.</summary>
    public const byte FirstByte = (byte)'#';

    public WireFrame Current { get; private set; } = null!;

    public WriteOptions? WriteOptions { get; set; }

    // A preface is as long as that of HTTP/2, so that a server without links can reject it immediately.
    private static ReadOnlySpan<byte> PlainPreface => "#DynamoKv link 1 plain\r\n"u8;

    private static ReadOnlySpan<byte> TlsPreface => "#DynamoKv link 1 TLS  \r\n"u8;

    private ReadOnlySpan<byte> OwnPreface => context.Options.Certificates is null ? PlainPreface : TlsPreface;

    /// <param name="createTls">Creates this side's TLS session, if the node has certificates.</param>
    /// <exception cref="LinkNotOfferedException">The peer speaks another protocol.</exception>
    /// <exception cref="AuthenticationException">Only one side uses TLS, or the peer is not trusted.</exception>
    public async Task OpenAsync(Func<NodeCertificates, TlsLayer> createTls, CancellationToken cancellation)
    {
        await ExchangePrefacesAsync(cancellation).ConfigureAwait(false);
        if (context.Options.Certificates is not { } certificates)
        {
            return;
        }

        var tls = createTls(certificates);
        try
        {
            while (!tls.Handshake(socket.Received, socket.Unsent))
            {
                await ReceiveAsync(cancellation).ConfigureAwait(false);
            }
        }
        catch
        {
            tls.Dispose();
            throw;
        }

        socket.Secure(tls);
    }

    public async Task<bool> MoveNext(CancellationToken cancellationToken)
    {
        WireFrame? frame;
        while ((frame = socket.Read()) is null)
        {
            await ReceiveAsync(cancellationToken).ConfigureAwait(false);
        }

        RejectionFrame.ThrowIfRejection(frame.Bytes);
        Current = frame;
        return true;
    }

    public Task WriteAsync(WireFrame message) => WriteAsync(message, CancellationToken.None);

    public Task WriteAsync(WireFrame message, CancellationToken cancellationToken)
    {
        socket.Write(message.Bytes);
        return FlushAsync(cancellationToken);
    }

    public Task CompleteAsync()
    {
        socket.EndWriting();
        return Task.CompletedTask;
    }

    /// <summary>Tells the caller why the link ends. Throws when the caller has left, or has taken too long.</summary>
    /// <remarks>Closing a socket with unread bytes would reset it, and the caller could lose the reason.</remarks>
    public async Task RejectAsync(Status status)
    {
        using var timeout = new LinkedTimeout(context.Options.StopWithin, context.Time, context.Tasks.ShutdownToken);
        await WriteAsync(RejectionFrame.Create(status), timeout.Token).ConfigureAwait(false);
        await CompleteAsync().ConfigureAwait(false);
        while (true)
        {
            socket.Skip();
            await ReceiveAsync(timeout.Token).ConfigureAwait(false);
        }
    }

    private async Task ExchangePrefacesAsync(CancellationToken cancellation)
    {
        socket.Unsent.Write(OwnPreface);
        try
        {
            do
            {
                await ReceiveAsync(cancellation).ConfigureAwait(false);
            }
            while (socket.Received.Count < OwnPreface.Length);
        }
        catch (Exception error) when (error is EndOfStreamException or SocketException)
        {
            throw new LinkNotOfferedException();
        }

        var received = socket.Received.Bytes;
        if (!received.StartsWith(OwnPreface))
        {
            throw received.StartsWith(PlainPreface) || received.StartsWith(TlsPreface)
                ? new AuthenticationException("Only one of the nodes uses TLS.")
                : new LinkNotOfferedException();
        }

        socket.Received.Consume(OwnPreface.Length);
    }

    // The peer may be waiting for what this side has written.
    private async Task ReceiveAsync(CancellationToken cancellation)
    {
        await FlushAsync(cancellation).ConfigureAwait(false);
        await context.Standby.WaitAsync(socket.Socket, SelectMode.SelectRead, cancellation).ConfigureAwait(false);
        socket.Receive();
    }

    private async Task FlushAsync(CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        while (!socket.Flush())
        {
            await context.Standby.WaitAsync(socket.Socket, SelectMode.SelectWrite, cancellation).ConfigureAwait(false);
        }
    }
}

/// <summary>Thrown if a port accepts a connection, but does not respond with the preface of a message link.</summary>
internal sealed class LinkNotOfferedException() : IOException("The port does not offer message links.");
