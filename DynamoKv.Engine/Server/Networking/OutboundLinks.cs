using System.Collections.Concurrent;
using DynamoKv.Engine.Networking.Faults;
using DynamoKv.Engine.Networking.Links;

namespace DynamoKv.Engine.Networking;

/// <summary>Routes outgoing messages to one link per peer, and creates links on demand. Thread-safe.</summary>
/// <param name="loopback">Receives the messages that this node sends to itself.</param>
/// <param name="jitter">Randomizes the delay between connection attempts.</param>
internal sealed class OutboundLinks(
    TransportContext context, PeerDirectory peers, PeerConnector dialer, DelayedMessageScheduler delays,
    IMessageReceiver loopback, DeterministicRandom jitter)
{
    private readonly ConcurrentDictionary<NodeId, PeerLink> _links = new();
    private readonly PeerLinkDependencies _linkDependencies = new(context, dialer, peers.ResolveAsync, jitter);

    private HeldMessages? _held; // Created by the first injected fault.
    private volatile bool _isClosed;

    public bool IsClosed => _isClosed;

    public PeerLink? Find(NodeId peer) => _links.TryGetValue(peer, out var link) ? link : null;

    /// <inheritdoc cref="ITransport.GetLinkDelay"/>
    public TimeSpan GetDelay(NodeId peer) => Volatile.Read(ref _held)?.GetDelay(peer) ?? GetDelayOfLink(peer);

    public void Send(NodeId receiver, Message message)
    {
        if (context.Faults.HasFaults)
        {
            SendWithFaults(receiver, message);
        }
        else
        {
            SendNow(receiver, message);
        }
    }

    /// <summary>Like <see cref="Send"/>, but the message may be buffered until <see cref="Flush"/>.</summary>
    public void Post(NodeId receiver, Message message)
    {
        if (!context.Faults.HasFaults && Find(receiver) is { } link)
        {
            link.Post(message);
        }
        else
        {
            Send(receiver, message);
        }
    }

    public void Flush()
    {
        foreach (var (_, link) in _links)
        {
            link.Flush();
        }
    }

    public void RemoveDisallowed()
    {
        foreach (var (peer, link) in _links)
        {
            if (!peers.CanConnectTo(peer) && _links.TryRemove(peer, out _))
            {
                context.Tasks.Track(link.DisposeAsync().AsTask());
            }
        }
    }

    public Task CloseAsync()
    {
        _isClosed = true;
        return Task.WhenAll(_links.Values.Select(link => link.DisposeAsync().AsTask()));
    }

    private TimeSpan GetDelayOfLink(NodeId peer) => Find(peer)?.Delay ?? TimeSpan.Zero;

    // This is a separate method so that Send does not allocate the closure.
    private void SendWithFaults(NodeId receiver, Message message)
    {
        var verdict = context.Faults.Evaluate(receiver, LinkDirections.Outgoing);
        if (verdict.Copies == 0)
        {
            context.Monitor.GetCounters(receiver).RecordFaultDrop();
        }

        var held = LazyInitializer.EnsureInitialized(ref _held, () => new HeldMessages(context.Time, GetDelayOfLink));
        for (var copy = 0; copy < verdict.Copies; copy++)
        {
            var release = held.Hold(receiver);
            Action send = () => SendNow(receiver, message);
            if (!delays.Schedule(receiver, verdict.Delay, send + release))
            {
                release();
            }
        }
    }

    private void SendNow(NodeId receiver, Message message)
    {
        if ((Find(receiver) ?? TryCreate(receiver)) is { } link)
        {
            link.Send(message);
        }
        else if (receiver == context.Self)
        {
            loopback.TryReceive(receiver, message);
        }
        else
        {
            context.Monitor.CountUnroutableMessage();
        }
    }

    private PeerLink? TryCreate(NodeId peer)
    {
        if (!peers.CanConnectTo(peer) || _isClosed || _links.Count >= context.Options.MaxPeers)
        {
            return null;
        }

        var created = new PeerLink(peer, _linkDependencies, context.Monitor.GetCounters(peer));
        var link = _links.GetOrAdd(peer, created);
        if (link != created)
        {
            context.Tasks.Track(created.DisposeAsync().AsTask());
        }

        return link;
    }
}
