using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Networking.Wire;

namespace DynamoKv.Engine.Networking.Links;

/// <summary>
/// The outgoing link to one peer: a send queue and a loop that maintains the connection. While the peer is unreachable,
/// messages are dropped, because they would be stale and the protocol recovers from loss. Each peer has its own
/// connection, so a slow peer never delays another.
/// </summary>
internal sealed class PeerLink : IAsyncDisposable
{
    private readonly NodeId _peer;
    private readonly PeerLinkDependencies _dependencies;
    private readonly LinkBacklog _backlog;
    private readonly SendQueue _queue;
    private readonly FrameSender _sender;
    private readonly ReconnectBackoff _backoff;
    private readonly CancellationTokenSource _lifetime = new();
    private readonly Task _connectionLoop;
    private List<OutgoingFrame> _framesInFlight = [];
    private int _attemptCount;
    private long _latestPeerStartTime, _dialedPeerStartTime; // Process start times, used to detect that the peer has restarted.
    private long _changedAt, _writtenCount;
    private volatile string? _address, _rejection;
    private volatile TaskCompletionSource _retrySignal = new();
    private volatile LinkState _state;
    private volatile int _wireVersion;
    private volatile bool _isStopping, _isPeerAway;

    public PeerLink(NodeId peer, PeerLinkDependencies dependencies, PeerCounters counters)
    {
        (_peer, _dependencies, Counters) = (peer, dependencies, counters);
        var options = dependencies.Options;
        _backlog = new LinkBacklog(dependencies.Time);
        _queue = new SendQueue(
            options.MaxQueuedMessages, options.MaxQueuedBytes, options.BatchBytes, options.MaxMessageBytes, _backlog);
        _sender = new FrameSender(counters, OnBatchWritten);
        _backoff = new ReconnectBackoff(options.FirstRest, options.LongestRest, dependencies.JitterSource.Stream(peer.Value));
        _connectionLoop = Task.Run(RunAsync);
    }

    public PeerCounters Counters { get; }

    public LinkState State => _state;

    /// <inheritdoc cref="ITransport.GetWireVersion"/>
    public int? CommonWireVersion => _state == LinkState.Connected ? _wireVersion : null;

    /// <inheritdoc cref="ITransport.IsAway"/>
    public bool IsAway => _isPeerAway;

    /// <summary>The node address of the latest connection attempt.</summary>
    public string? Address => _address;

    /// <inheritdoc cref="LinkStatus.Rejection"/>
    public string? Rejection => _rejection;

    /// <summary>The time since the link last connected, or since it started to fail.</summary>
    public TimeSpan TimeSinceChange => _dependencies.Time.GetElapsedTime(Interlocked.Read(ref _changedAt));

    public int QueuedMessageCount => _queue.Count;

    /// <inheritdoc cref="ITransport.GetLinkDelay"/>
    public TimeSpan Delay => _backlog.Delay;

    private bool HasPeerRestarted => Interlocked.Read(ref _latestPeerStartTime) != _dialedPeerStartTime;

    /// <summary>Sends a message without blocking. A message that cannot be queued is dropped and counted.</summary>
    public void Send(Message message)
    {
        Post(message);
        Flush();
    }

    /// <summary>Queues a message, which is sent no later than the next <see cref="Flush"/>.</summary>
    public void Post(Message message)
    {
        if (_state == LinkState.Resting || _isStopping)
        {
            Counters.RecordUnreachableDrops();
        }
        else if (_queue.TryEnqueue(message) is var added and not EnqueueResult.Queued)
        {
            Counters.RecordEnqueueFailure(added);
        }
    }

    /// <summary>Starts sending the queued messages without blocking.</summary>
    public void Flush() => _queue.SignalConsumer();

    /// <summary>Ends the reconnect backoff because the peer made contact or changed its address.</summary>
    /// <param name="startedAt">The start time of the peer's process.</param>
    public void RetryNow(long startedAt)
    {
        Interlocked.Exchange(ref _latestPeerStartTime, startedAt);
        RetryNow();
    }

    public void RetryNow() => _retrySignal.TrySetResult();

    /// <summary>Sends the remaining messages within the shutdown timeout and stops the link.</summary>
    public async ValueTask DisposeAsync()
    {
        _isStopping = true;
        _queue.Wake();
        if (_state == LinkState.Connected)
        {
            _lifetime.CancelAfter(_dependencies.Options.StopWithin);
        }
        else
        {
            await _lifetime.CancelAsync().ConfigureAwait(false);
        }

        await _connectionLoop.ConfigureAwait(false);
        _lifetime.Dispose();
    }

    private async Task RunAsync()
    {
        while (!_isStopping)
        {
            await _queue.WaitAsync().ConfigureAwait(false);
            if (_queue.Count > 0 && !_lifetime.IsCancellationRequested && !await TryRunConnectionAsync().ConfigureAwait(false) && !_isStopping)
            {
                await WaitForBackoffAsync().ConfigureAwait(false);
            }
        }

        Counters.RecordUnreachableDrops(_queue.Clear());
    }

    private async Task<bool> TryRunConnectionAsync()
    {
        try
        {
            await RunConnectionAsync().ConfigureAwait(false);
            return true;
        }
        catch (Exception error) when (TransportErrors.IsNetworkFailure(error))
        {
            _isPeerAway = true;
            ReportFailure(error);
            return false;
        }
    }

    private async Task RunConnectionAsync()
    {
        _state = LinkState.Connecting;
        if (HasPeerRestarted)
        {
            (_dialedPeerStartTime, _attemptCount) = (Interlocked.Read(ref _latestPeerStartTime), 0); // Earlier failures do not apply to a restarted peer.
            _backoff.Reset();
        }

        var address = await _dependencies.ResolveAddressAsync(_peer, _attemptCount++, _lifetime.Token).ConfigureAwait(false);
        _address = address;
        using var call = await _dependencies.Connector.ConnectAsync(address, ConnectionPurpose.Messages, _peer, _lifetime.Token).ConfigureAwait(false);
        var connectedAt = _dependencies.Time.GetTimestamp();
        Interlocked.Exchange(ref _changedAt, connectedAt);
        _wireVersion = Math.Min(call.Stream.ServerChallenge.Versions.Newest, _dependencies.Options.Versions.Newest);
        (_state, _attemptCount, _isPeerAway, Counters.LastError) = (LinkState.Connected, 0, false, null);
        (_rejection, _writtenCount) = (null, 0);
        Counters.RecordConnection();
        _dependencies.OnNotice(new TransportNotice(TransportNoticeKind.Connected, _peer, $"Connected to {_peer} at {PeerChannelFactory.GetEffectiveAddress(address, _dependencies.Options)}."));
        try
        {
            await RunSendLoopAsync(call.Stream).ConfigureAwait(false);
        }
        finally
        {
            // A peer that disconnects right after the handshake gets the same backoff as an unreachable peer.
            if (_dependencies.Time.GetElapsedTime(connectedAt) > _dependencies.Options.LongestRest)
            {
                _backoff.Reset();
            }
        }
    }

    private async Task RunSendLoopAsync(AuthenticatedPeerStream stream)
    {
        using var writes = CancellationTokenSource.CreateLinkedTokenSource(_lifetime.Token);
        var ended = ReadUntilClosedAsync(stream);
        // Wake the send loop only after the read task completes, or the loop would go back to sleep.
        _ = ended.ContinueWith(_ => _queue.Wake(), TaskScheduler.Default);
        while (!ended.IsCompleted && !(_isStopping && _queue.Count == 0))
        {
            if (_queue.TryDequeueAll(ref _framesInFlight))
            {
                await SendAsync(stream, ended, writes).ConfigureAwait(false);
            }
            else
            {
                await _queue.WaitAsync().ConfigureAwait(false);
            }
        }

        if (_isStopping && !ended.IsCompleted)
        {
            await stream.CompleteAsync().ConfigureAwait(false);
        }

        await ended.ConfigureAwait(false);
        if (!_isStopping)
        {
            throw new HandshakeException($"{_peer} closed the connection.");
        }
    }

    private async Task SendAsync(AuthenticatedPeerStream stream, Task ended, CancellationTokenSource writes)
    {
        try
        {
            var sending = _sender.SendAsync(stream, _framesInFlight, writes.Token);
            if (!sending.IsCompleted && await Task.WhenAny(sending, ended).ConfigureAwait(false) == ended)
            {
                // A gRPC write can block forever if the call has already ended.
                await writes.CancelAsync().ConfigureAwait(false);
            }

            await sending.ConfigureAwait(false);
        }
        catch (Exception error) when (TransportErrors.IsNetworkFailure(error))
        {
            Counters.RecordInFlightDrops(_framesInFlight.Sum(frame => frame.MessageCount));
            await ended.ConfigureAwait(false); // The read side reports a more specific error.
            throw;
        }
        finally
        {
            _queue.Recycle(_framesInFlight);
        }
    }

    private async Task ReadUntilClosedAsync(AuthenticatedPeerStream stream)
    {
        while (await stream.ReadNextAsync(_lifetime.Token).ConfigureAwait(false) is { } frame)
        {
            using (frame)
            {
                // Newer versions may send other fields.
                var reader = new WireReader(frame.Bytes, new WireSkipCounters());
                _isPeerAway |= reader.TrySeekField(FrameField.GoAway);
                _backlog.Acknowledge(reader.ReadInt64(FrameField.DeliveredBatches));
            }
        }
    }

    // An older peer acknowledges nothing, so a finished write is the best evidence of delivery.
    private void OnBatchWritten()
    {
        if (_wireVersion < BatchAcknowledger.FirstWireVersion)
        {
            _backlog.Acknowledge(++_writtenCount);
        }
    }

    private async Task WaitForBackoffAsync()
    {
        _retrySignal = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        if (HasPeerRestarted)
        {
            _retrySignal.TrySetResult(); // The peer restarted during the failed attempt.
        }

        _state = LinkState.Resting;
        Counters.RecordUnreachableDrops(_queue.Clear());
        try
        {
            await _retrySignal.Task.WaitAsync(_backoff.NextDelay(), _dependencies.Time, _lifetime.Token).ConfigureAwait(false);
        }
        catch (Exception error) when (error is TimeoutException or OperationCanceledException)
        {
            // The backoff delay elapsed or the link is stopping.
        }

        _state = LinkState.Idle;
    }

    private void ReportFailure(Exception error)
    {
        var message = TransportErrors.Describe(_peer.Value, error);
        _rejection = TransportErrors.IsRejection(error) ? message : null;
        if (!_isStopping && message != Counters.LastError)
        {
            _dependencies.OnNotice(new TransportNotice(TransportErrors.GetNoticeKind(error), _peer, message));
        }

        if (Counters.LastError is null)
        {
            Interlocked.Exchange(ref _changedAt, _dependencies.Time.GetTimestamp());
        }

        Counters.LastError = message;
    }
}
