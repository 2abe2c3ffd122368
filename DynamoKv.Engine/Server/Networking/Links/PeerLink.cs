using DynamoKv.Engine.Networking.GrpcLinks;
using DynamoKv.Engine.Networking.Sockets;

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
    private readonly OutgoingBatches _batches;
    private readonly ReconnectBackoff _backoff;
    private readonly CancellationTokenSource _lifetime = new(), _stopping = new();
    private readonly Task _connectionLoop;
    private int _attemptCount;
    private long _latestPeerStartTime, _dialedPeerStartTime; // Process start times, used to detect that the peer has restarted.
    private long _changedAt;
    private volatile IMessageSender? _sender;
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
        _batches = new OutgoingBatches(_queue, _backlog, counters, () => _isPeerAway = true);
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
    public void Flush()
    {
        if (_queue.Count == 0)
        {
            return;
        }

        if (_sender is { } sender)
        {
            sender.Flush();
        }
        else
        {
            _queue.SignalConsumer();
        }
    }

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
        await _stopping.CancelAsync().ConfigureAwait(false);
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
        _stopping.Dispose();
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
        using var sender = await ConnectAsync(address).ConfigureAwait(false);
        var connectedAt = _dependencies.Time.GetTimestamp();
        Interlocked.Exchange(ref _changedAt, connectedAt);
        _wireVersion = Math.Min(sender.PeerVersions.Newest, _dependencies.Options.Versions.Newest);
        (_state, _attemptCount, _isPeerAway, Counters.LastError) = (LinkState.Connected, 0, false, null);
        (_rejection, _sender) = (null, sender);
        Counters.RecordConnection();
        var notice = $"Connected to {_peer} at {GrpcCall.GetEffectiveAddress(address, _dependencies.Options)}.";
        _dependencies.Context.Monitor.ReportOutbound(new TransportNotice(TransportNoticeKind.Connected, _peer, notice));
        try
        {
            await sender.RunAsync(_stopping.Token, _lifetime.Token).ConfigureAwait(false);
        }
        finally
        {
            _sender = null;
            _batches.Abandon();

            // A peer that disconnects right after the handshake gets the same backoff as an unreachable peer.
            if (_dependencies.Time.GetElapsedTime(connectedAt) > _dependencies.Options.LongestRest)
            {
                _backoff.Reset();
            }
        }
    }

    // A peer can be rolled back at any time, so every connection chooses its kind.
    private async Task<IMessageSender> ConnectAsync(string address)
    {
        try
        {
            if (_dependencies.Context.OffersLinks)
            {
                return await OutgoingLink.ConnectAsync(_dependencies, address, _peer, _batches, _lifetime.Token)
                    .ConfigureAwait(false);
            }
        }
        catch (LinkNotOfferedException)
        {
            // The peer may run 0.13.0.
        }

        return await GrpcMessageSender.ConnectAsync(_dependencies, address, _peer, _batches, _lifetime.Token)
            .ConfigureAwait(false);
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
            _dependencies.Context.Monitor.ReportOutbound(new TransportNotice(TransportErrors.GetNoticeKind(error), _peer, message));
        }

        if (Counters.LastError is null)
        {
            Interlocked.Exchange(ref _changedAt, _dependencies.Time.GetTimestamp());
        }

        Counters.LastError = message;
    }
}
