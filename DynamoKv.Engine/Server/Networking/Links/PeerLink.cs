using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Networking.Wire;

namespace DynamoKv.Engine.Networking.Links;

/// <summary>
/// The way to one peer: a queue, and one loop that keeps a conversation with the peer and sends what waits, all of it
/// at a time. While the peer can't be reached messages are dropped at once: they would be old when it is back, and the
/// protocol has its own ways to make up for them. Each peer has its own connection, so that no peer waits for another.
/// </summary>
internal sealed class PeerLink : IAsyncDisposable
{
    private readonly NodeId _peer;
    private readonly LinkWorld _world;
    private readonly SendQueue _queue;
    private readonly FrameSender _sender;
    private readonly BackOff _rest;
    private readonly CancellationTokenSource _life = new();
    private readonly Task _loop;
    private List<OutgoingFrame> _taken = [];
    private int _tries;
    private long _heard, _called; // processes of the peer, by their starts
    private volatile TaskCompletionSource _retry = new();
    private volatile LinkState _state;
    private volatile bool _isStopping, _knowsBulk, _isAway;

    /// <summary>Begins to wait for something to send.</summary>
    public PeerLink(NodeId peer, LinkWorld world, PeerCounters counters)
    {
        (_peer, _world, Counters) = (peer, world, counters);
        var options = world.Options;
        _queue = new SendQueue(options.MaxQueuedMessages, options.MaxQueuedBytes, options.BatchBytes, options.MaxMessageBytes);
        _sender = new FrameSender(counters);
        _rest = new BackOff(options.FirstRest, options.LongestRest, world.Chance.Stream(peer.Value));
        _loop = Task.Run(RunAsync);
    }

    public PeerCounters Counters { get; }

    public LinkState State => _state;

    /// <summary>Whether the process that is connected just now understands puts in bulk.</summary>
    public bool KnowsBulk => _knowsBulk && _state == LinkState.Connected;

    /// <summary>See <see cref="ITransport.IsAway"/>.</summary>
    public bool IsAway => _isAway;

    public int Queued => _queue.Count;

    private bool HasRestarted => Interlocked.Read(ref _heard) != _called;

    /// <summary>Sends a message, or drops and counts it; never blocks.</summary>
    public void Send(Message message)
    {
        Post(message);
        _queue.Ring();
    }

    /// <summary>As above, but it leaves with <see cref="Flush"/>, if not before.</summary>
    public void Post(Message message)
    {
        if (_state == LinkState.Resting || _isStopping)
        {
            Counters.DropUnreachable();
        }
        else if (_queue.TryAdd(message) is var added and not Added.Waits)
        {
            Counters.Drop(added);
        }
    }

    /// <summary>Lets what waits leave; what the system takes at once has left when this returns.</summary>
    public void Flush() => _queue.Ring(isHere: true);

    /// <summary>The peer was heard, or is elsewhere: there is no need to rest any longer.</summary>
    /// <param name="startedAt">When the process that was heard has started.</param>
    public void Retry(long startedAt)
    {
        Interlocked.Exchange(ref _heard, startedAt);
        _retry.TrySetResult();
    }

    /// <summary>Lets what waits leave, for a short time, and ends.</summary>
    public async ValueTask DisposeAsync()
    {
        _isStopping = true;
        _queue.Wake();
        if (_state == LinkState.Connected)
        {
            _life.CancelAfter(_world.Options.StopWithin);
        }
        else
        {
            await _life.CancelAsync().ConfigureAwait(false);
        }

        await _loop.ConfigureAwait(false);
        _life.Dispose();
    }

    private async Task RunAsync()
    {
        while (!_isStopping)
        {
            await _queue.WaitAsync().ConfigureAwait(false);
            await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding); // no node's loop makes a call
            if (_queue.Count > 0 && !_life.IsCancellationRequested && !await TryConverseAsync().ConfigureAwait(false) && !_isStopping)
            {
                await RestAsync().ConfigureAwait(false);
            }
        }

        Counters.DropUnreachable(_queue.Clear());
    }

    private async Task<bool> TryConverseAsync()
    {
        try
        {
            await ConverseAsync().ConfigureAwait(false);
            return true;
        }
        catch (Exception broken) when (TransportTrouble.IsExpected(broken))
        {
            _isAway = true;
            Tell(broken);
            return false;
        }
    }

    private async Task ConverseAsync()
    {
        _state = LinkState.Connecting;
        if (HasRestarted)
        {
            (_called, _tries) = (Interlocked.Read(ref _heard), 0); // what failed with the process before says nothing of this one
            _rest.Reset();
        }

        var address = await _world.FindAsync(_peer, _tries++, _life.Token).ConfigureAwait(false);
        using var call = await _world.Caller.CallAsync(address, Purpose.Messages, _peer, _life.Token).ConfigureAwait(false);
        var since = _world.Time.GetTimestamp();
        _knowsBulk = call.Conversation.Callee.Versions.KnowsBulk;
        (_state, _tries, _isAway, Counters.Trouble) = (LinkState.Connected, 0, false, null);
        Counters.Connected();
        _world.Noticed(new TransportNotice(TransportNoticeKind.Connected, _peer, $"Connected to {_peer} at {Channels.Called(address, _world.Options)}."));
        try
        {
            await PumpAsync(call.Conversation).ConfigureAwait(false);
        }
        finally
        {
            // Whoever takes the handshake and then hangs up at once is rested from like one who does not answer.
            if (_world.Time.GetElapsedTime(since) > _world.Options.LongestRest)
            {
                _rest.Reset();
            }
        }
    }

    private async Task PumpAsync(PeerConversation conversation)
    {
        using var writes = CancellationTokenSource.CreateLinkedTokenSource(_life.Token);
        var ended = WatchAsync(conversation);
        _ = ended.ContinueWith(_ => _queue.Wake(), TaskScheduler.Default); // not before: the loop would find it going on, and sleep again
        while (!ended.IsCompleted && !(_isStopping && _queue.Count == 0))
        {
            if (_queue.Take(ref _taken))
            {
                await SendAsync(conversation, ended, writes).ConfigureAwait(false);
            }
            else
            {
                await _queue.WaitAsync().ConfigureAwait(false);
            }
        }

        if (_isStopping && !ended.IsCompleted)
        {
            await conversation.CompleteAsync().ConfigureAwait(false);
        }

        await ended.ConfigureAwait(false);
        if (!_isStopping)
        {
            throw new HandshakeException($"{_peer} closed the connection.");
        }
    }

    private async Task SendAsync(PeerConversation conversation, Task ended, CancellationTokenSource writes)
    {
        try
        {
            var sending = _sender.SendAsync(conversation, _taken, writes.Token);
            if (!sending.IsCompleted && await Task.WhenAny(sending, ended).ConfigureAwait(false) == ended)
            {
                await writes.CancelAsync().ConfigureAwait(false); // a write of gRPC may wait for room for ever on a call that has ended
            }

            await sending.ConfigureAwait(false);
        }
        catch (Exception broken) when (TransportTrouble.IsExpected(broken))
        {
            Counters.DropUnderway(_taken.Sum(frame => frame.Messages));
            await ended.ConfigureAwait(false); // says why better than the broken write
            throw;
        }
        finally
        {
            _queue.GiveBack(_taken);
        }
    }

    private async Task WatchAsync(PeerConversation conversation)
    {
        while (await conversation.NextAsync(_life.Token).ConfigureAwait(false) is { } frame)
        {
            using (frame)
            {
                _isAway |= new WireReader(frame.Bytes, new WireTally()).Has(FrameField.GoAway); // a newer version may say more
            }
        }
    }

    private async Task RestAsync()
    {
        _retry = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        if (HasRestarted)
        {
            _retry.TrySetResult(); // it was heard while the last call failed
        }

        _state = LinkState.Resting;
        Counters.DropUnreachable(_queue.Clear());
        try
        {
            await _retry.Task.WaitAsync(_rest.Next(), _world.Time, _life.Token).ConfigureAwait(false);
        }
        catch (Exception over) when (over is TimeoutException or OperationCanceledException)
        {
            // Rested enough.
        }

        _state = LinkState.Idle;
    }

    private void Tell(Exception broken)
    {
        var sentence = TransportTrouble.Sentence(_peer.Value, broken);
        if (!_isStopping && sentence != Counters.Trouble)
        {
            _world.Noticed(new TransportNotice(TransportTrouble.KindOf(broken), _peer, sentence));
        }

        Counters.Trouble = sentence;
    }
}
