using System.Diagnostics.Metrics;
using DynamoKv.Engine.Networking;

namespace DynamoKv.Web.Hosting.Telemetry;

/// <summary>Publishes metrics for the traffic and connections between this node and its peers.</summary>
internal sealed class TransportMetrics
{
    private readonly PeerTransport _transport;
    private readonly Meter _meter;

    public TransportMetrics(PeerTransport transport, IMeterFactory meters)
    {
        (_transport, _meter) = (transport, meters.Create(MetricConventions.MeterName));
        AddTrafficCounters();
        AddRejectionAndRequestCounters();
        AddLinkGauges();
    }

    private void AddTrafficCounters()
    {
        AddPeerCounter("transport.messages", peer => [CreateTrafficMeasurement(peer, "sent", peer.Sent.Messages), CreateTrafficMeasurement(peer, "received", peer.Received.Messages)], "{message}",
            "Messages sent to and received from peers.");
        AddPeerCounter("transport.io", peer => [CreateTrafficMeasurement(peer, "sent", peer.Sent.Bytes), CreateTrafficMeasurement(peer, "received", peer.Received.Bytes)], MetricConventions.BytesUnit,
            "Bytes sent to and received from peers.");
        AddPeerCounter("transport.frames", peer => [CreateTrafficMeasurement(peer, "sent", peer.Sent.Batches), CreateTrafficMeasurement(peer, "received", peer.Received.Batches)], "{frame}",
            "Frames sent to and received from peers.");
        AddPeerCounter("transport.connections", peer => [MetricConventions.CreateMeasurement(peer.Connections, "peer", peer.Peer.Value)], "{connection}",
            "Connections established to each peer.");
        AddPeerCounter("transport.messages.dropped", MeasureDroppedMessages, "{message}", "Messages to or from peers that were dropped, by reason.");
    }

    private void AddRejectionAndRequestCounters()
    {
        _meter.CreateObservableCounter("dynamokv.transport.refusals", MeasureRejections, "{call}",
            "Number of rejected node-to-node connections: incoming (label 'caller'), outgoing (label 'callee'), or closed because of malformed data.");
        _meter.CreateObservableCounter("dynamokv.transport.messages.undeliverable", () => _transport.Snapshot().ToNobody, "{message}",
            "Messages addressed to nodes that are not cluster members.");
        _meter.CreateObservableCounter("dynamokv.transport.questions", MeasurePeerRequests, "{question}",
            "Number of server-to-server requests that this node sent (label 'asked') or handled (label 'answered').");
    }

    private void AddLinkGauges()
    {
        _meter.CreateObservableGauge(
            "dynamokv.transport.queue.messages", () => MeasureEachPeer(peer => [MetricConventions.CreateMeasurement(peer.Queued, "peer", peer.Peer.Value)]), "{message}",
                "Messages queued for sending to each peer.");
        _meter.CreateObservableGauge("dynamokv.transport.link.state", () => MeasureEachPeer(MeasureLinkState), "{link}",
            "State of the connection to each peer. The value is 1 for the current state and 0 for all other states.");
        _meter.CreateObservableGauge("dynamokv.transport.link.delay", MeasureDelays, MetricConventions.SecondsUnit,
            "Age of the oldest message that each connected peer has not yet received.");
        _meter.CreateObservableGauge("dynamokv.transport.faults", () => _transport.Snapshot().Faults.Length, "{fault}",
            "Active faults injected into the node-to-node transport.");
    }

    private IEnumerable<Measurement<double>> MeasureDelays() => _transport.Snapshot().Peers.Select(peer =>
        new Measurement<double>(peer.Delay.TotalSeconds, new KeyValuePair<string, object?>("peer", peer.Peer.Value)));

    private IEnumerable<Measurement<long>> MeasureRejections()
    {
        var snapshot = _transport.Snapshot();
        return
        [
            MetricConventions.CreateMeasurement(snapshot.CallersRefused, "side", "caller"),
            MetricConventions.CreateMeasurement(snapshot.CalleesRefused, "side", "callee"),
            MetricConventions.CreateMeasurement(snapshot.Malformed, "side", "malformed"),
        ];
    }

    private IEnumerable<Measurement<long>> MeasurePeerRequests()
    {
        var snapshot = _transport.Snapshot();
        return [MetricConventions.CreateMeasurement(snapshot.QuestionsAsked, "direction", "asked"), MetricConventions.CreateMeasurement(snapshot.QuestionsAnswered, "direction", "answered")];
    }

    private static IEnumerable<Measurement<long>> MeasureDroppedMessages(PeerMetrics peer) =>
    [
        CreateDropMeasurement(peer, "queue_full", peer.Dropped.QueueFull),
        CreateDropMeasurement(peer, "unreachable", peer.Dropped.Unreachable),
        CreateDropMeasurement(peer, "underway", peer.Dropped.Underway),
        CreateDropMeasurement(peer, "too_large", peer.Dropped.TooLarge),
        CreateDropMeasurement(peer, "fault", peer.Dropped.ByFault),
        CreateDropMeasurement(peer, "receiver_full", peer.Dropped.ReceiverFull),
    ];

    private static IEnumerable<Measurement<long>> MeasureLinkState(PeerMetrics peer) => Enum.GetValues<LinkState>().Select(
        state => MetricConventions.CreateMeasurement(peer.State == state ? 1 : 0, "peer", peer.Peer.Value, "state", state.ToString().ToLowerInvariant()));

    private static Measurement<long> CreateTrafficMeasurement(PeerMetrics peer, string direction, long value) =>
        MetricConventions.CreateMeasurement(value, "peer", peer.Peer.Value, "direction", direction);

    private static Measurement<long> CreateDropMeasurement(PeerMetrics peer, string reason, long value) =>
        MetricConventions.CreateMeasurement(value, "peer", peer.Peer.Value, "reason", reason);

    private void AddPeerCounter(string name, Func<PeerMetrics, IEnumerable<Measurement<long>>> values, string unit, string help) =>
        _meter.CreateObservableCounter("dynamokv." + name, () => MeasureEachPeer(values), unit, help);

    private IEnumerable<Measurement<long>> MeasureEachPeer(Func<PeerMetrics, IEnumerable<Measurement<long>>> values) =>
        _transport.Snapshot().Peers.SelectMany(values);
}
