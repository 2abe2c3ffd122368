using DynamoKv.Engine.Simulation.Events;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Engine.Simulation.Runtime.Faults;
using DynamoKv.Engine.Simulation.Runtime.Nodes;

namespace DynamoKv.Engine.Simulation.Runtime.Network;

/// <summary>Simulates message delivery between nodes.</summary>
internal sealed class SimulatedNetwork
{
    private const int NodeIndexBits = 20; // Bits reserved for a node index; far more than the largest cluster needs.

    private readonly NetworkOptions _options;
    private readonly EventQueue _queue;
    private readonly EventLog _log;
    private readonly NodeTable _nodes;
    private readonly DeterministicRandom _rootRandom;
    private readonly Dictionary<long, LinkModel> _linkModels = [];
    private readonly List<INetworkRule> _rules = [];
    private readonly Dictionary<INetworkRule, FaultActivity> _activities = [];
    private readonly Dictionary<(int Sender, int Receiver), LinkLatency> _links = [];
    private long _lastMessageNumber;
    private TimeSpan? _medianLatency;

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

    public void RemoveRule(INetworkRule rule)
    {
        _rules.Remove(rule);
        _activities.Remove(rule);
    }

    /// <summary>Counts the messages that a rule drops or delays.</summary>
    public void Attribute(INetworkRule rule, FaultActivity activity) => _activities[rule] = activity;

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

    /// <summary>Returns the delay that faults would add to a message, or null if one would drop it.</summary>
    public TimeSpan? DrawFaultDelay(int sender, int receiver, DeterministicRandom random) =>
        EvaluateRules(sender, receiver, random, isMessage: false) is { Action: not DeliveryAction.Drop } decision ? decision.Delay : null;

    /// <summary>Logs a message and schedules its delivery, or logs its loss.</summary>
    /// <param name="wait">The time until the message departs.</param>
    /// <exception cref="InvalidOperationException">The sender and the receiver are the same node.</exception>
    public void Send(int sender, int receiver, Message message, Instant now, long cause, TimeSpan wait = default)
    {
        if (sender == receiver)
        {
            throw new InvalidOperationException($"Node {_nodes[sender]} sent a {message.GetType().Name} message to itself. Local work must not go through the network.");
        }

        var number = ++_lastMessageNumber;
        var link = GetLinkModel(sender, receiver);
        var fault = EvaluateRules(sender, receiver, link.FaultRandom);
        var (original, copy) = link.DrawArrivals(message, now + wait, fault);
        if (original is not { } arrival)
        {
            LogLoss(number, sender, receiver, message, now, cause);
            return;
        }

        var entry = LogSent(number, sender, receiver, message, now, cause, arrival);
        if (wait >= WorldEvent.MessageDelayed.MinNoticeableWait && _log.IsTracing)
        {
            _log.Add(now, null, entry, CreateWaitEvent(number, sender, receiver, arrival, wait));
        }

        ScheduleDelivery(sender, receiver, message, number, entry, arrival);
        if (copy is { } due)
        {
            SendCopy(sender, receiver, message, number, now, due, entry);
        }
    }

    /// <summary>Logs a message that must wait for bandwidth, with an estimated arrival.</summary>
    public QueuedMessage Announce(LinkQueue link, Message message, long bytes, Instant now, long cause)
    {
        var number = ++_lastMessageNumber;
        var expectedAt = link.EstimateDeparture(bytes, now) + (_medianLatency ??= _options.Latency.Median);
        var entry = LogSent(number, link.Sender, link.Receiver, message, now, cause, expectedAt);
        return new QueuedMessage(number, message, bytes, now, entry, expectedAt);
    }

    /// <summary>Schedules the delivery of an announced message and corrects its arrival, or logs its loss.</summary>
    public void Depart(LinkQueue link, in QueuedMessage queued, Instant now, Instant departure)
    {
        var (sender, receiver) = (link.Sender, link.Receiver);
        var model = GetLinkModel(sender, receiver);
        var fault = EvaluateRules(sender, receiver, model.FaultRandom);
        var (original, copy) = model.DrawArrivals(queued.Message, departure, fault);
        if (_log.IsTracing)
        {
            var (from, to) = (_nodes[sender], _nodes[receiver]);
            _log.Add(now, null, queued.Entry, original is { } corrected
                ? CreateWaitEvent(queued.Number, sender, receiver, corrected, departure - queued.SentAt)
                : new WorldEvent.MessageDropped(queued.Number, from, to, DropReason.Loss));
        }

        if (original is { } arrival)
        {
            ScheduleDelivery(sender, receiver, queued.Message, queued.Number, queued.Entry, arrival);
        }

        if (copy is { } due)
        {
            SendCopy(sender, receiver, queued.Message, queued.Number, now, due, queued.Entry);
        }
    }

    /// <summary>Logs the loss of a message for which the link's queue has no room.</summary>
    public void Discard(int sender, int receiver, Message message, Instant now, long cause) =>
        LogLoss(++_lastMessageNumber, sender, receiver, message, now, cause);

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

    private WorldEvent.MessageDelayed CreateWaitEvent(long number, int sender, int receiver, Instant arrival, TimeSpan wait) =>
        new(number, _nodes[sender], _nodes[receiver], arrival) { IsByBandwidth = true, Waited = wait };

    private LinkModel GetLinkModel(int sender, int receiver)
    {
        var pair = ((long)sender << NodeIndexBits) | (uint)receiver;
        return _linkModels.TryGetValue(pair, out var link) ? link : _linkModels[pair] = new LinkModel(
            _options, _nodes[sender], _nodes[receiver], _links.GetValueOrDefault((sender, receiver)), _rootRandom);
    }

    private DeliveryDecision EvaluateRules(int sender, int receiver, DeterministicRandom random, bool isMessage = true)
    {
        foreach (var rule in _rules)
        {
            var decision = rule.Evaluate(sender, receiver, random);
            if (decision.Action != DeliveryAction.Pass)
            {
                if (isMessage && _activities.TryGetValue(rule, out var activity))
                {
                    activity.DroppedMessages += decision.Action == DeliveryAction.Drop ? 1 : 0;
                    activity.DelayedMessages += decision is { Action: not DeliveryAction.Drop, Delay.Ticks: > 0 } ? 1 : 0;
                }

                return decision;
            }
        }

        return default;
    }

    private void SendCopy(int sender, int receiver, Message message, long number, Instant now, Instant arrival, long sentEntry)
    {
        var copy = ++_lastMessageNumber;
        var entry = _log.IsTracing
            ? _log.Add(now, null, sentEntry, new WorldEvent.MessageDuplicated(number, copy, arrival))
            : 0;
        ScheduleDelivery(sender, receiver, message, copy, entry, arrival);
    }

    private void ScheduleDelivery(int sender, int receiver, Message message, long number, long cause, Instant arrival) =>
        _queue.Enqueue(new ScheduledEvent(arrival.Microseconds, EventClass.Delivery, receiver, sender, number, cause, message));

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
}
