using System.Net.Sockets;
using DynamoKv.Engine.Networking.GrpcLinks;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Networking.Links;
using DynamoKv.Engine.Networking.Sockets;
using DynamoKv.Engine.Networking.Wire;
using Grpc.Core;

namespace DynamoKv.Engine.Networking;

/// <summary>
/// Serves incoming peer connections. After the handshake, a connection carries either messages or one RPC.
/// Thread-safe.
/// </summary>
internal sealed class InboundConnections(
    TransportContext context, InboundHandshakes handshakes, IncomingPeerSessions sessions, PeerRpcServer rpcServer,
    IMessageReceiver receiver, DelayedMessageScheduler delays)
{
    private readonly TaskCompletionSource _stopping = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Sends a GoAway frame on every current and future message link.</summary>
    public void AnnounceStop()
    {
        _stopping.TrySetResult();
        context.Standby.Tick();
    }

    /// <inheritdoc cref="PeerTransport.TryServeAsync"/>
    public async Task<bool> TryServeAsync(Socket accepted)
    {
        try
        {
            using var timeout = new LinkedTimeout(
                context.Options.ConnectWithin, context.Time, context.Tasks.ShutdownToken);
            await context.Standby.WaitAsync(accepted, SelectMode.SelectRead, timeout.Token).ConfigureAwait(false);
            if (!context.OffersLinks || !StartsWithLinkPreface(accepted))
            {
                return false;
            }

            using var socket = new FrameSocket(accepted);
            var stream = new LinkHandshakeStream(socket, context);
            await stream.OpenAsync(own => TlsLayer.ForCallee(own.CreateServerOptions()), timeout.Token)
                .ConfigureAwait(false);
            await ServeLinkAsync(socket, stream).ConfigureAwait(false);
        }
        catch (Exception error) when (TransportErrors.IsNetworkFailure(error))
        {
            // The caller reports why its link failed.
        }

        return true;
    }

    /// <summary>Serves a gRPC call.</summary>
    public async Task ServeAsync(
        IAsyncStreamReader<WireFrame> input, IServerStreamWriter<WireFrame> output, CancellationToken cancellation)
    {
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellation, context.Tasks.ShutdownToken);
        try
        {
            var peer = await handshakes.AcceptAsync(input, output, linked.Token).ConfigureAwait(false);
            if (peer.ConnectionPurpose == ConnectionPurpose.Messages)
            {
                var stream = new GrpcMessageReceiver(input, output, _stopping.Task, linked.Token);
                await ReceiveMessagesAsync(peer, stream.RunAsync, linked.Token).ConfigureAwait(false);
            }
            else if (peer.ConnectionPurpose == ConnectionPurpose.Question)
            {
                await rpcServer.ServeAsync(peer.Sender, input, output, linked.Token).ConfigureAwait(false);
            }
        }
        catch (Exception error) when (error is OperationCanceledException or IOException or InvalidOperationException)
        {
            var status = new Status(StatusCode.Unavailable, $"{context.Self} closed the connection.");
            throw new RpcException(status, error.Message);
        }
    }

    private static bool StartsWithLinkPreface(Socket readable)
    {
        Span<byte> first = [0];
        return readable.Receive(first, SocketFlags.Peek) == 1 && first[0] == LinkHandshakeStream.FirstByte;
    }

    private async Task ServeLinkAsync(FrameSocket socket, LinkHandshakeStream stream)
    {
        try
        {
            var peer = await handshakes.AcceptAsync(stream, stream, context.Tasks.ShutdownToken).ConfigureAwait(false);
            if (peer.ConnectionPurpose == ConnectionPurpose.Messages)
            {
                await ReceiveMessagesAsync(
                    peer, (intake, session) => new IncomingLink(socket, context, intake, _stopping.Task).RunAsync(session),
                    context.Tasks.ShutdownToken).ConfigureAwait(false);
            }
        }
        catch (RpcException rejection)
        {
            await stream.RejectAsync(rejection.Status).ConfigureAwait(false);
        }
    }

    private async Task ReceiveMessagesAsync(
        Hello peer, Func<IncomingStreamHandler, CancellationToken, Task> receive, CancellationToken cancellation)
    {
        using var session = sessions.StartSession(peer.Sender, peer.Process, cancellation);
        var intake = new IncomingStreamHandler(
            peer.Sender, receiver, context, delays, () => context.Tasks.Track(Task.Run(session.Cancel)));
        try
        {
            await receive(intake, session.Cancellation).ConfigureAwait(false);
        }
        catch (Exception error) when ((error as WireException ?? intake.DecodeError) is { } malformed)
        {
            context.Monitor.ReportMalformed(peer.Sender, malformed.Message);
            throw HandshakeResponder.CreateRejection(
                StatusCode.InvalidArgument,
                $"{context.Self} could not parse the data from {peer.Sender}. {malformed.Message}");
        }
        finally
        {
            context.Monitor.CountUnknownKindsAndFields(intake.UnknownMessages, intake.UnknownFields);
        }
    }
}
