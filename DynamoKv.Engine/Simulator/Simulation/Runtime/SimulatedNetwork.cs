using DynamoKv.Engine.Simulation.Events;
using DynamoKv.Engine.Simulation.Logging;

namespace DynamoKv.Engine.Simulation.Runtime;

/// <summary>
/// Simulates message delivery between nodes. Each link has separate random streams for normal behavior and for faults,
/// so a fault does not change any other random values.
/// </summary>
internal sealed class SimulatedNetwork
{
    private const int NodeIndexBits = 20; // Bits reserved for a node index; far more than the largest cluster needs.

    private readonly NetworkOptions _options;
    private readonly EventQueue _queue;
    private readonly EventLog _log;
    private readonly NodeTable _nodes;
    private readonly DeterministicRandom _rootRandom;
    private readonly Dictionary<long, LinkRandomStreams> _linkStreams = [];
    private readonly List<INetworkRule> _rules = [];
    private readonly Dictionary<(int Sender, int Receiver), LinkLatency> _links = [];
    private readonly Dictionary<(int Sender, int Receiver), long> _lastArrivals = [];
    private long _lastMessageNumber;

    public SimulatedNetwork(NetworkOptions options, NodeTable nodes, EventQueue queue, EventLog log, DeterministicRandom root)
    {
        (_options, _nodes, _queue, _log) = (options, nodes, queue, log);
        _rootRandom = root;
        foreach (var link in options.Links)
        {
            _links[(nodes[link.Sender], nodes[link.Receiver])] = link;
        }
    }

    /// <summary>
    /// Activates a rule. Blocking rules are evaluated first, so a slow link cannot bypass a partition.
    /// </summary>
    public void AddRule(INetworkRule rule) => _rules.Insert(rule is BlockedLinksRule ? 0 : _rules.Count, rule);

    public void RemoveRule(INetworkRule rule) => _rules.Remove(rule);

    public bool IsCut(int sender, int receiver)
    {
        foreach (var rule in _rules)
        {
            if (rule.IsCut(sender, receiver))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Logs a message and schedules its delivery, or logs its loss.</summary>
    /// <exception cref="InvalidOperationException">The sender and the receiver are the same node.</exception>
    public void Send(int sender, int receiver, Message message, Instant now, long cause)
    {
        if (sender == receiver)
        {
            throw new InvalidOperationException($"Node {_nodes[sender]} sent a {message.GetType().Name} message to itself. Local work must not go through the network.");
        }

        var number = ++_lastMessageNumber;
        var random = GetLinkStreams(sender, receiver);
        var isLost = _options.Loss > 0 && random.Baseline.NextBool(_options.Loss);
        var latency = SampleLatency(sender, receiver, message, random.Baseline);
        var isDuplicated = _options.Duplicate > 0 && random.Baseline.NextBool(_options.Duplicate);
        var decision = EvaluateRules(sender, receiver, random.Faults);
        if (isLost || decision.Action == DeliveryAction.Drop)
        {
            LogLoss(number, sender, receiver, message, now, cause);
            return;
        }

        var arrival = EnforceFifoOrder(sender, receiver, now + decision.Delay + latency);
        var entry = LogSent(number, sender, receiver, message, now, cause, arrival);
        ScheduleDelivery(sender, receiver, message, number, entry, arrival);
        if (isDuplicated || decision.Action == DeliveryAction.Duplicate)
        {
            var due = now + decision.Delay + SampleLatency(sender, receiver, message, random.Duplicates);
            SendCopy(sender, receiver, message, number, now, due, entry);
        }
    }

    /// <summary>Duplicates an in-flight message. The copy arrives immediately after the original.</summary>
    public void DuplicateInFlightMessage(in ScheduledEvent message, Instant now)
    {
        var copy = ++_lastMessageNumber;
        var arrival = new Instant(message.Time);
        var entry = _log.IsTracing
            ? _log.Add(now, null, message.Cause, new WorldEvent.MessageDuplicated(message.Number, copy, arrival))
            : 0;
        ScheduleDelivery(message.Sender, message.Node, (Message)message.Payload!, copy, entry, arrival);
    }

    private LinkRandomStreams GetLinkStreams(int sender, int receiver)
    {
        var pair = ((long)sender << NodeIndexBits) | (uint)receiver;
        return _linkStreams.TryGetValue(pair, out var random) ? random : _linkStreams[pair] = CreateLinkStreams(sender, receiver);
    }

    private LinkRandomStreams CreateLinkStreams(int sender, int receiver)
    {
        var link = _rootRandom.Stream($"network/{_nodes[sender]}/{_nodes[receiver]}");
        return new LinkRandomStreams(link.Stream("weather"), link.Stream("copies"), link.Stream("faults"));
    }

    private DeliveryDecision EvaluateRules(int sender, int receiver, DeterministicRandom random)
    {
        foreach (var rule in _rules)
        {
            var decision = rule.Evaluate(sender, receiver, random);
            if (decision.Action != DeliveryAction.Pass)
            {
                return decision;
            }
        }

        return default;
    }

    private void SendCopy(int sender, int receiver, Message message, long number, Instant now, Instant due, long sentEntry)
    {
        var copy = ++_lastMessageNumber;
        var arrival = EnforceFifoOrder(sender, receiver, due);
        var entry = _log.IsTracing
            ? _log.Add(now, null, sentEntry, new WorldEvent.MessageDuplicated(number, copy, arrival))
            : 0;
        ScheduleDelivery(sender, receiver, message, copy, entry, arrival);
    }

    private void ScheduleDelivery(int sender, int receiver, Message message, long number, long cause, Instant arrival) =>
        _queue.Enqueue(new ScheduledEvent(arrival.Microseconds, EventClass.Delivery, receiver, sender, number, cause, message));

    private TimeSpan SampleLatency(int sender, int receiver, Message message, DeterministicRandom random)
    {
        if (_links.Count == 0 || !_links.TryGetValue((sender, receiver), out var link))
        {
            return GetLatencyDistribution(message).Draw(random);
        }

        var latency = (link.Latency ?? GetLatencyDistribution(message)).Draw(random);
        return link.Added is null ? latency : latency + link.Added.Draw(random);
    }

    private Latency GetLatencyDistribution(Message message) =>
        _options.Legs is { } legs ? GetLegLatency(legs, message) ?? _options.Latency : _options.Latency;

    private static Latency? GetLegLatency(NetworkLegs legs, Message message) => message switch
    {
        Message.ReplicaPut or Message.BulkPut or Message.ReadRepair => legs.Write,
        Message.ReplicaPutAcknowledged or Message.ReplicaPutRefused or Message.ReadRepairAcknowledged => legs.Acknowledgement,
        Message.BulkPutAnswered => legs.Acknowledgement,
        Message.ReplicaGet => legs.Read,
        Message.ReplicaGetAnswered or Message.ReplicaGetMatched or Message.ReplicaGetRefused => legs.Reply,
        _ => null,
    };

    private Instant EnforceFifoOrder(int sender, int receiver, Instant arrival)
    {
        if (!_options.IsFifo)
        {
            return arrival;
        }

        var last = _lastArrivals.GetValueOrDefault((sender, receiver));
        arrival = new Instant(Math.Max(arrival.Microseconds, last));
        _lastArrivals[(sender, receiver)] = arrival.Microseconds;
        return arrival;
    }

    private long LogSent(long number, int sender, int receiver, Message message, Instant now, long cause, Instant? arrival) =>
        _log.IsTracing ? _log.AddMessageSent(now, cause, number, sender, receiver, message, arrival) : 0;

    private void LogLoss(long number, int sender, int receiver, Message message, Instant now, long cause)
    {
        if (!_log.IsTracing)
        {
            return;
        }

        var entry = LogSent(number, sender, receiver, message, now, cause, null);
        var reason = IsCut(sender, receiver) ? DropReason.Partition : DropReason.Loss;
        _log.Add(now, null, entry, new WorldEvent.MessageDropped(number, _nodes[sender], _nodes[receiver], reason));
    }

    private sealed record LinkRandomStreams(DeterministicRandom Baseline, DeterministicRandom Duplicates, DeterministicRandom Faults);
}
