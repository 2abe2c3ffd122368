using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Networking.Links;
using DynamoKv.Engine.Networking.Wire;

namespace DynamoKv.Engine.Networking.GrpcLinks;

/// <summary>
/// Sends messages to a peer that runs 0.13.0, on a gRPC stream. This folder exists only for that release.
/// </summary>
internal sealed class GrpcMessageSender(OutgoingPeerConnection connection, OutgoingBatches batches) : IMessageSender
{
    private long _writtenCount;

    public WireVersions PeerVersions => connection.Stream.ServerChallenge.Versions;

    /// <inheritdoc cref="PeerConnector.ConnectAsync(string, ConnectionPurpose, NodeId?, CancellationToken)"/>
    public static async Task<IMessageSender> ConnectAsync(
        PeerLinkDependencies dependencies, string address, NodeId receiver, OutgoingBatches batches,
        CancellationToken cancellation)
    {
        var call = new GrpcCall(dependencies.Options, new MessageSocket());
        var sender = new GrpcMessageSender(
            await dependencies.Connector.ConnectAsync(call, address, ConnectionPurpose.Messages, receiver, cancellation)
                .ConfigureAwait(false),
            batches);

        // This stream has no acknowledgements, on which two newer nodes rely.
        if (dependencies.Context.OffersLinks && sender.PeerVersions.Newest >= WireVersion.SocketLinks)
        {
            sender.Dispose();
            throw new IOException(
                $"{receiver} did not accept a message link. If a proxy serves its node port, the proxy must forward "
                + "TCP instead of HTTP/2.");
        }

        return sender;
    }

    public void Flush() => batches.Queue.SignalConsumer();

    public async Task RunAsync(CancellationToken stopping, CancellationToken cancellation)
    {
        using var writes = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        using var stop = stopping.Register(batches.Queue.Wake);
        var ended = ReadUntilClosedAsync(cancellation);
        // Wake the send loop only after the read task completes, or the loop would go back to sleep.
        _ = ended.ContinueWith(_ => batches.Queue.Wake(), TaskScheduler.Default);
        while (!ended.IsCompleted)
        {
            if (batches.TryTakeQueued())
            {
                await SendAsync(ended, writes).ConfigureAwait(false);
            }
            else if (stopping.IsCancellationRequested)
            {
                await connection.Stream.CompleteAsync().ConfigureAwait(false);
                break;
            }
            else
            {
                await batches.Queue.WaitAsync().ConfigureAwait(false);
            }
        }

        await ended.ConfigureAwait(false);
        if (!stopping.IsCancellationRequested)
        {
            throw new EndOfStreamException();
        }
    }

    public void Dispose() => connection.Dispose();

    private async Task SendAsync(Task ended, CancellationTokenSource writes)
    {
        try
        {
            var sending = WriteFramesAsync(writes.Token);
            if (!sending.IsCompleted && await Task.WhenAny(sending, ended).ConfigureAwait(false) == ended)
            {
                // A gRPC write can block forever if the call has already ended.
                await writes.CancelAsync().ConfigureAwait(false);
            }

            await sending.ConfigureAwait(false);
        }
        catch (Exception error) when (TransportErrors.IsNetworkFailure(error))
        {
            await ended.ConfigureAwait(false); // The read side reports a more specific error.
            throw;
        }
    }

    // The peer acknowledges nothing, so a finished write is the best evidence of delivery.
    private async Task WriteFramesAsync(CancellationToken cancellation)
    {
        while (batches.HasFrames)
        {
            await connection.Stream.SendAsync(WireFrame.Create(batches.TakeFrame()), cancellation).ConfigureAwait(false);
            batches.Backlog.Acknowledge(_writtenCount += batches.IsSplitting ? 0 : 1);
        }
    }

    private async Task ReadUntilClosedAsync(CancellationToken cancellation)
    {
        while (await connection.Stream.ReadNextAsync(cancellation).ConfigureAwait(false) is { } frame)
        {
            using (frame)
            {
                batches.ReadReply(frame.Bytes);
            }
        }
    }
}
