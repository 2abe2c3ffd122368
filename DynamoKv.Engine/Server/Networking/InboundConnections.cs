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
        using var writing = new SemaphoreSlim(1);
        var write = SerializeWrites(output, writing, cancellation);
        var acknowledger = new BatchAcknowledger(context.Time, context.Options.PingAfter / 4);
        var intake = new IncomingStreamHandler(
            peer.Sender, receiver, context.Monitor.GetCounters(peer.Sender), context.Faults,
            context.Options.MaxMessageBytes, Schedule, () => context.Tasks.Track(Task.Run(session.Cancel)));
        var version = Math.Min(peer.Versions.Newest, context.Options.Versions.Newest);
        var replies = Task.WhenAll(
            SendGoAwayOnStopAsync(write, session.Cancellation),
            version >= BatchAcknowledger.FirstWireVersion
                ? acknowledger.RunAsync(count => write(CreateAcknowledgement(count)), session.Cancellation)
                : Task.CompletedTask);
        try
        {
            while (await input.MoveNext(session.Cancellation).ConfigureAwait(false))
            {
                intake.Receive(input.Current);
                if (!intake.IsReassembling)
                {
                    acknowledger.Record();
                }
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
            await replies.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        void Schedule(NodeId sender, TimeSpan delay, Action deliver)
        {
            acknowledger.Postpone(delay);
            delays.Schedule(sender, delay, deliver);
        }
    }

    // The end of the session does not cancel a write, which would abort the call and lose its status.
    private static Func<WireFrame, Task> SerializeWrites(
        IServerStreamWriter<WireFrame> output, SemaphoreSlim writing, CancellationToken cancellation) => async frame =>
    {
        await writing.WaitAsync(cancellation).ConfigureAwait(false);
        try
        {
            await output.WriteAsync(frame, cancellation).ConfigureAwait(false);
        }
        finally
        {
            writing.Release();
        }
    };

    private static WireFrame CreateAcknowledgement(long count)
    {
        var writer = new WireWriter();
        writer.WriteInt64(FrameField.DeliveredBatches, count);
        return WireFrame.Create(writer.Written);
    }

    private async Task SendGoAwayOnStopAsync(Func<WireFrame, Task> write, CancellationToken cancellation)
    {
        await _stopping.Task.WaitAsync(cancellation).ConfigureAwait(false);
        await write(WireFrame.Create(FrameField.GoAway, [])).ConfigureAwait(false);
    }
}
