// What others ask of this node: conversations that they begin.
using System.IO.Pipelines;
using DynamoKv.Engine.Networking.Connections;
using DynamoKv.Engine.Networking.Faults;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Networking.Links;
using DynamoKv.Engine.Networking.Wire;
using Grpc.Core;

namespace DynamoKv.Engine.Networking;

public sealed partial class GrpcTransport
{
    private readonly SemaphoreSlim _greetings;
    private readonly TaskCompletionSource _stopping = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _callersRefused, _malformed, _unknownKinds, _unknownFields;

    /// <summary>What a web server has to offer, over HTTP/2.</summary>
    public ServerServiceDefinition Service { get; }

    /// <summary>
    /// Serves a connection on which a peer sends frames without HTTP/2 around them, until it ends. A web server that
    /// never calls this gets the same frames through <see cref="Service"/>.
    /// </summary>
    /// <param name="connection">A new connection to the node's port, behind TLS if there is any.</param>
    /// <param name="closing">The web server stops.</param>
    /// <returns>False: it is no such connection, and nothing of it was consumed.</returns>
    /// <exception cref="OperationCanceledException">When the caller says nothing, or the server stops.</exception>
    /// <exception cref="IOException">When the caller is gone.</exception>
    public async Task<bool> TryServeAsync(IDuplexPipe connection, CancellationToken closing)
    {
        if (!await WithinAsync(_options.ConnectWithin, within => FrameConnection.TryAcceptAsync(connection, within))
            .ConfigureAwait(false))
        {
            return false;
        }

        using var frames = new FrameConnection(connection.Input, connection.Output, _options.PingAfter, _time);
        var status = Status.DefaultSuccess;
        try
        {
            await ConverseAsync(frames, frames, closing).ConfigureAwait(false);
        }
        catch (RpcException ended)
        {
            status = ended.Status;
        }

        await WithinAsync(_options.StopWithin, within => frames.TryTakeLeaveAsync(status, within))
            .ConfigureAwait(false);
        return true;

        async Task<bool> WithinAsync(TimeSpan patience, Func<CancellationToken, Task<bool>> work)
        {
            using var late = new CancellationTokenSource(patience, _time);
            using var either = CancellationTokenSource.CreateLinkedTokenSource(closing, late.Token);
            return await work(either.Token).ConfigureAwait(false);
        }
    }

    /// <inheritdoc/>
    public bool AnnounceStop()
    {
        _stopping.TrySetResult();
        return Volatile.Read(ref _members).Keys.Any(_sessions.Has);
    }

    private ServerServiceDefinition MakeService() => ServerServiceDefinition.CreateBuilder()
        .AddMethod(NodeService.Converse, (heard, said, call) => ConverseAsync(heard, said, call.CancellationToken))
        .Build();

    private async Task ConverseAsync(
        IAsyncStreamReader<WireFrame> requests, IServerStreamWriter<WireFrame> responses, CancellationToken ending)
    {
        using var life = CancellationTokenSource.CreateLinkedTokenSource(ending, _life.Token);
        try
        {
            var caller = await GreetAsync(requests, responses, life.Token).ConfigureAwait(false);
            if (caller.Purpose == Purpose.Messages)
            {
                await TakeMessagesAsync(caller, requests, responses, life.Token).ConfigureAwait(false);
            }
            else if (caller.Purpose == Purpose.Question)
            {
                await AnswerAsync(caller.Sender, requests, responses, life.Token).ConfigureAwait(false);
            }
        }
        catch (Exception ended) when (ended is OperationCanceledException or IOException or InvalidOperationException)
        {
            throw new RpcException(new Status(StatusCode.Unavailable, $"{_self.Self} closed the connection."), ended.Message);
        }
    }

    private async Task<Hello> GreetAsync(IAsyncStreamReader<WireFrame> requests, IServerStreamWriter<WireFrame> responses, CancellationToken life)
    {
        if (!await _greetings.WaitAsync(0, life).ConfigureAwait(false))
        {
            throw HandshakeResponder.Refused(StatusCode.ResourceExhausted, $"{_self.Self} has too many handshakes in progress. Try again.");
        }

        try
        {
            using var patience = new CancellationTokenSource(_options.ConnectWithin, _time);
            using var either = CancellationTokenSource.CreateLinkedTokenSource(life, patience.Token);
            var caller = await new HandshakeResponder(_self).HearAsync(requests, responses, either.Token).ConfigureAwait(false);
            await AdmitAsync(caller.Hello, either.Token).ConfigureAwait(false);
            Remember(caller);
            await HandshakeResponder.WelcomeAsync(caller, responses, _book.All, either.Token).ConfigureAwait(false);
            return caller.Hello;
        }
        catch (RpcException refused) when (refused.StatusCode != StatusCode.Unavailable) // who is gone, or cut off, was not refused
        {
            Interlocked.Increment(ref _callersRefused);
            var isTwin = refused.StatusCode == StatusCode.AlreadyExists;
            _options.Noticed?.Invoke(new TransportNotice(
                isTwin ? TransportNoticeKind.Twin : TransportNoticeKind.CallerRefused, null, refused.Status.Detail));
            throw;
        }
        finally
        {
            _greetings.Release();
        }
    }

    // The caller knows the secret; what is left is whether it is who it says, and not another process of the same name.
    private async Task AdmitAsync(Hello caller, CancellationToken cancellation)
    {
        if (Faults.IsBlocked(caller.Sender, LinkDirections.Incoming))
        {
            throw HandshakeResponder.Refused(StatusCode.Unavailable, $"An injected fault is blocking traffic from {caller.Sender}.");
        }

        if (caller.Sender == _self.Self && !caller.Process.IsSame(_self.Process))
        {
            throw Twin(caller.Sender, _self.Process.Address);
        }

        if (caller.Sender == _self.Self && caller.Purpose == Purpose.Messages)
        {
            throw HandshakeResponder.Refused(StatusCode.InvalidArgument, $"{_self.Self} tried to connect to itself.");
        }

        if (caller.Purpose != Purpose.Probe && caller.Sender != _self.Self && _book.Find(caller.Sender) is { } known
            && known != caller.Process.Address && await IsTwinAliveAsync(caller, known, cancellation).ConfigureAwait(false))
        {
            throw Twin(caller.Sender, known);
        }
    }

    /// <summary>Whether another process of the caller's name still answers at its old address.</summary>
    private async Task<bool> IsTwinAliveAsync(Hello caller, string address, CancellationToken cancellation)
    {
        try
        {
            using var call = await _caller.CallAsync(address, Purpose.Probe, caller.Sender, cancellation)
                .WaitAsync(_options.ConnectWithin / 3, _time, cancellation).ConfigureAwait(false);
            return !call.Conversation.Callee.Process.IsSame(caller.Process);
        }
        catch (Exception gone) when (TransportTrouble.IsExpected(gone) && !cancellation.IsCancellationRequested)
        {
            return false;
        }
    }

    private static RpcException Twin(NodeId node, string address) => HandshakeResponder.Refused(
        StatusCode.AlreadyExists,
        $"Another process with the node ID {node} is already running{(address.Length > 0 ? $" at {address}" : "")}. "
        + "Stop that process, or give this node a different ID.");

    private void Remember(AcceptedCaller caller)
    {
        var (sender, process) = (caller.Hello.Sender, caller.Hello.Process);
        if (caller.Hello.Purpose == Purpose.Probe || sender == _self.Self)
        {
            return;
        }

        if (process.Address.Length > 0)
        {
            _book.LearnFromItself(sender, process.Address, process.StartedAt);
        }

        _book.LearnFromOthers(caller.Places, _self.Self);
        if (_links.TryGetValue(sender, out var link))
        {
            link.Retry(process.StartedAt);
        }
    }

    private async Task TakeMessagesAsync(Hello caller, IAsyncStreamReader<WireFrame> requests, IServerStreamWriter<WireFrame> responses, CancellationToken life)
    {
        using var session = _sessions.Begin(caller.Sender, caller.Process, life);
        var intake = new MessageIntake(
            caller.Sender, _receiver, CountersOf(caller.Sender), Faults, _options.MaxMessageBytes, Later, () => Own(Task.Run(session.Cancel)));
        var announcing = AnnounceStopAsync(responses, session.Ending);
        try
        {
            while (await requests.MoveNext(session.Ending).ConfigureAwait(false))
            {
                intake.Take(requests.Current);
            }
        }
        catch (WireException bad)
        {
            throw Misunderstood(caller.Sender, bad);
        }
        catch (Exception) when (intake.Malformed is not null)
        {
            throw Misunderstood(caller.Sender, intake.Malformed);
        }
        finally
        {
            Interlocked.Add(ref _unknownKinds, intake.UnknownKinds);
            Interlocked.Add(ref _unknownFields, intake.UnknownFields);
            session.Cancel();
            await announcing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task AnnounceStopAsync(IServerStreamWriter<WireFrame> responses, CancellationToken ending)
    {
        await _stopping.Task.WaitAsync(ending).ConfigureAwait(false);
        await responses.WriteAsync(WireFrame.Of(FrameField.GoAway, []), ending).ConfigureAwait(false);
    }

    private RpcException Misunderstood(NodeId sender, WireException bad)
    {
        Interlocked.Increment(ref _malformed);
        _options.Noticed?.Invoke(new TransportNotice(TransportNoticeKind.Malformed, sender, $"{sender} sent malformed data. {bad.Message}"));
        return HandshakeResponder.Refused(StatusCode.InvalidArgument, $"{_self.Self} could not parse the data from {sender}. {bad.Message}");
    }
}
