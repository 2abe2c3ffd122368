using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Networking.Sockets;
using DynamoKv.Engine.Networking.Wire;

namespace DynamoKv.Engine.Networking.Links;

/// <summary>The caller's end of a message link. It writes the queued messages, and reads acknowledgements.</summary>
internal sealed class OutgoingLink(
    OutgoingPeerConnection connection, FrameSocket socket, OutgoingBatches batches, TransportContext context)
    : SocketLink(socket, context, maxSilence: context.Options.PingAfter * 1.5), IMessageSender
{
    private const int BytesPerWrite = 256 * 1024;

    private volatile bool _isStopping;

    public WireVersions PeerVersions => connection.Stream.ServerChallenge.Versions;

    /// <inheritdoc cref="PeerConnector.ConnectAsync(string, ConnectionPurpose, NodeId?, CancellationToken)"/>
    /// <exception cref="LinkNotOfferedException">The peer runs 0.13.0, or the port is not a node's.</exception>
    public static async Task<IMessageSender> ConnectAsync(
        PeerLinkDependencies dependencies, string address, NodeId receiver, OutgoingBatches batches,
        CancellationToken cancellation)
    {
        var call = new LinkCall(dependencies.Context);
        var connection = await dependencies.Connector
            .ConnectAsync(call, address, ConnectionPurpose.Messages, receiver, cancellation).ConfigureAwait(false);
        return new OutgoingLink(connection, call.Socket, batches, dependencies.Context);
    }

    public void Flush() => Serve(canRead: false);

    public async Task RunAsync(CancellationToken stopping, CancellationToken cancellation)
    {
        using var stop = stopping.Register(() =>
        {
            _isStopping = true;
            Flush();
        });
        try
        {
            await RunAsync(cancellation).ConfigureAwait(false);
        }
        catch (EndOfStreamException) when (Frames.HasEndedWriting)
        {
            // The peer has read every frame.
        }
    }

    public void Dispose() => connection.Dispose();

    protected override void Receive(WireFrame frame)
    {
        using (frame)
        {
            batches.ReadReply(frame.Bytes);
        }
    }

    protected override bool Send(bool isTick)
    {
        while (!Frames.HasEndedWriting)
        {
            if (!Frames.Flush())
            {
                return false;
            }

            if (!batches.HasFrames && !batches.TryTakeQueued())
            {
                if (_isStopping)
                {
                    Frames.EndWriting();
                }

                break;
            }

            while (batches.HasFrames && Frames.WrittenBytes < BytesPerWrite)
            {
                Frames.Write(batches.TakeFrame().Span);
            }
        }

        return true;
    }
}
