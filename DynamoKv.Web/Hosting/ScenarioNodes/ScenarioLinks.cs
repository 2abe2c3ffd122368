using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Runtime.Network;

namespace DynamoKv.Web.Hosting.ScenarioNodes;

/// <summary>
/// Applies a scenario's network and link faults to one node's outgoing messages, with the rules and random streams of
/// the simulator. Holds each message until it is due. Thread-safe.
/// </summary>
internal sealed class ScenarioLinks(NodeId self, NetworkOptions options, ulong seed)
{
    /// <summary>Further messages are dropped, as they are by the transport's own queues.</summary>
    public const int MaxHeldMessages = 100_000;

    private const int AnyNode = -1;

    private readonly Lock _gate = new();
    private readonly DeterministicRandom _root = new(seed);
    private readonly Dictionary<NodeId, LinkModel> _links = [];
    private readonly List<(NodeId? Receiver, DegradedLinkRule Rule)> _faults = [];
    private readonly PriorityQueue<(NodeId, Message, Action?), (long Due, long Order)> _held = new();
    private long _lastOrder;

    public Instant? NextDueAt
    {
        get
        {
            lock (_gate)
            {
                return _held.TryPeek(out _, out var next) ? new Instant(next.Due) : null;
            }
        }
    }

    /// <summary>Degrades this node's outgoing links. Returns an action that heals the fault.</summary>
    public Action AddFault(LinkAction link)
    {
        var fault = (link.Receiver, new DegradedLinkRule(AnyNode, AnyNode, link.Delay, link.Loss, link.Duplicate));
        lock (_gate)
        {
            _faults.Add(fault);
        }

        return () =>
        {
            lock (_gate)
            {
                _faults.Remove(fault);
            }
        };
    }

    /// <summary>Loses a message, or holds it and any duplicate. Returns false if too many messages are held.</summary>
    /// <param name="ages">Counts each copy until the action that <see cref="TakeDue"/> returns is called.</param>
    public bool TryAdd(NodeId receiver, Message message, Instant now, HeldMessages? ages = null)
    {
        lock (_gate)
        {
            if (_held.Count >= MaxHeldMessages)
            {
                return false;
            }

            var link = GetLink(receiver);
            var (original, copy) = link.DrawArrivals(message, now, EvaluateFaults(receiver, link.FaultRandom));
            foreach (var arrival in (ReadOnlySpan<Instant?>)[original, copy])
            {
                if (arrival is { } due)
                {
                    _held.Enqueue((receiver, message, ages?.Hold(receiver)), (due.Microseconds, ++_lastOrder));
                }
            }

            return true;
        }
    }

    /// <summary>Removes and returns the earliest message that is due, or returns null if there is none.</summary>
    public (NodeId Receiver, Message Message, Action? Release)? TakeDue(Instant now)
    {
        lock (_gate)
        {
            return _held.TryPeek(out _, out var next) && next.Due <= now.Microseconds ? _held.Dequeue() : null;
        }
    }

    private LinkModel GetLink(NodeId receiver)
    {
        if (!_links.TryGetValue(receiver, out var link))
        {
            _links[receiver] = link = CreateLink(receiver);
        }

        return link;
    }

    private LinkModel CreateLink(NodeId receiver) => new(
        options, self, receiver, options.Links.LastOrDefault(one => one.Sender == self && one.Receiver == receiver),
        _root);

    // As in the simulator, only the oldest fault on a link applies.
    private DeliveryDecision EvaluateFaults(NodeId receiver, DeterministicRandom random)
    {
        foreach (var (target, rule) in _faults)
        {
            if (target is null || target == receiver)
            {
                return rule.Evaluate(AnyNode, AnyNode, random);
            }
        }

        return default;
    }
}
