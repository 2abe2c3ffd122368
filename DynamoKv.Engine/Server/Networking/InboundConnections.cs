using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Networking.Links;
using DynamoKv.Engine.Networking.Wire;
using Grpc.Core;

namespace DynamoKv.Engine.Networking;

/// <summary>
/// Serves incoming peer connections. After the handshake, a connection carries either a message stream or one RPC.
/// Thread-safe.
/// </summary>
internal sealed class InboundConnections(
    TransportContext context, InboundHandshakes handshakes, IncomingPeerSessions sessions, PeerRpcServer rpcServer,
    IMessageReceiver receiver, DelayedMessageScheduler delays)
{
    private readonly TaskCompletionSource _stopping = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Sends a GoAway frame on every current and future message stream.</summary>
    public void AnnounceStop() => _stopping.TrySetResult();

    public async Task ServeAsync(
        IAsyncStreamReader<WireFrame> input, IServerStreamWriter<WireFrame> output, CancellationToken cancellation)
    {
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellation, context.Tasks.ShutdownToken);
        try
        {
            var peer = await handshakes.AcceptAsync(input, output, linked.Token).ConfigureAwait(false);
            if (peer.ConnectionPurpose == ConnectionPurpose.Messages)
            {
                await ReceiveMessagesAsync(peer, input, output, linked.Token).ConfigureAwait(false);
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

    private async Task ReceiveMessagesAsync(
        Hello peer, IAsyncStreamReader<WireFrame> input, IServerStreamWriter<WireFrame> output,
        CancellationToken cancellation)
    {
        using var session = sessions.StartSession(peer.Sender, peer.Process, cancellation);
        var intake = new IncomingStreamHandler(
            peer.Sender, receiver, context.Monitor.GetCounters(peer.Sender), context.Faults,
            context.Options.MaxMessageBytes, delays.Schedule, () => context.Tasks.Track(Task.Run(session.Cancel)));
        var goAway = SendGoAwayOnStopAsync(output, session.Cancellation);
        try
        {
            while (await input.MoveNext(session.Cancellation).ConfigureAwait(false))
            {
                intake.Receive(input.Current);
            }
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
            session.Cancel();
            await goAway.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task SendGoAwayOnStopAsync(IServerStreamWriter<WireFrame> output, CancellationToken cancellation)
    {
        await _stopping.Task.WaitAsync(cancellation).ConfigureAwait(false);
        await output.WriteAsync(WireFrame.Create(FrameField.GoAway, []), cancellation).ConfigureAwait(false);
    }
}
