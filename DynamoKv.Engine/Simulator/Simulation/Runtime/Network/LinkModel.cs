namespace DynamoKv.Engine.Simulation.Runtime.Network;

/// <summary>
/// Decides what happens to each message on one directed link, in a simulation or in a real run. Normal behavior and
/// faults use separate random streams, so a fault does not change any other random values.
/// </summary>
internal sealed class LinkModel
{
    private readonly NetworkOptions _options;
    private readonly LinkLatency? _override;
    private readonly DeterministicRandom _baselineRandom, _duplicateRandom;
    private Instant _lastArrival;

    /// <param name="latency">The link's entry in <see cref="NetworkOptions.Links"/>, or null if it has none.</param>
    public LinkModel(
        NetworkOptions options, NodeId sender, NodeId receiver, LinkLatency? latency, DeterministicRandom root)
    {
        (_options, _override) = (options, latency);
        var link = root.Stream($"network/{sender}/{receiver}");
        (_baselineRandom, _duplicateRandom) = (link.Stream("weather"), link.Stream("copies"));
        FaultRandom = link.Stream("faults");
    }

    /// <summary>The stream for the <see cref="INetworkRule"/> instances that apply to this link.</summary>
    public DeterministicRandom FaultRandom { get; }

    /// <summary>Returns the kind of a quorum message, or null for any other message.</summary>
    public static MessageLeg? FindLeg(Message message) => message switch
    {
        Message.ReplicaPut or Message.BulkPut or Message.ReadRepair => MessageLeg.Write,
        Message.ReplicaPutAcknowledged or Message.ReplicaPutRefused or Message.ReadRepairAcknowledged
            or Message.BulkPutAnswered => MessageLeg.Acknowledgement,
        Message.ReplicaGet => MessageLeg.Read,
        Message.ReplicaGetAnswered or Message.ReplicaGetMatched or Message.ReplicaGetRefused => MessageLeg.Reply,
        _ => null,
    };

    /// <summary>Returns when a message and its duplicate arrive. Each is null if it does not arrive.</summary>
    /// <param name="fault">The effect of the active faults on this message.</param>
    public (Instant? Original, Instant? Copy) DrawArrivals(Message message, Instant now, DeliveryDecision fault)
    {
        var isLost = _options.Loss > 0 && _baselineRandom.NextBool(_options.Loss);
        var latency = DrawLatency(message, _baselineRandom);
        var isDuplicated = _options.Duplicate > 0 && _baselineRandom.NextBool(_options.Duplicate);
        if (isLost || fault.Action == DeliveryAction.Drop)
        {
            return (null, null);
        }

        var original = EnforceOrder(now + fault.Delay + latency);
        return isDuplicated || fault.Action == DeliveryAction.Duplicate
            ? (original, EnforceOrder(now + fault.Delay + DrawLatency(message, _duplicateRandom)))
            : (original, null);
    }

    private TimeSpan DrawLatency(Message message, DeterministicRandom random)
    {
        var latency = (_override?.Latency ?? FindLegLatency(message) ?? _options.Latency).Draw(random);
        return _override?.Added is { } added ? latency + added.Draw(random) : latency;
    }

    private Latency? FindLegLatency(Message message) => _options.Legs is not { } legs ? null : FindLeg(message) switch
    {
        MessageLeg.Write => legs.Write,
        MessageLeg.Acknowledgement => legs.Acknowledgement,
        MessageLeg.Read => legs.Read,
        MessageLeg.Reply => legs.Reply,
        _ => null,
    };

    private Instant EnforceOrder(Instant arrival) =>
        _options.IsFifo ? _lastArrival = arrival > _lastArrival ? arrival : _lastArrival : arrival;
}
