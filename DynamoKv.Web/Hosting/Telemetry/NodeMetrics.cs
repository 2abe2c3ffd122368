using System.Diagnostics.Metrics;
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Node.Gossiping;
using DynamoKv.Engine.Node.Transfers;
using DynamoKv.Web.Live.Overload;

namespace DynamoKv.Web.Hosting.Telemetry;

/// <summary>Publishes a node's counters and gauges. Snapshot gauges are omitted while it is stopped.</summary>
internal sealed class NodeMetrics
{
    private readonly NodeHost _host;
    private readonly NodeSnapshotCache _snapshotCache;
    private readonly Meter _meter;

    public NodeMetrics(NodeHost host, NodeSnapshotCache snapshots, WorkLimiter limiter, IMeterFactory meters)
    {
        (_host, _snapshotCache, _meter) = (host, snapshots, meters.Create(MetricConventions.MeterName));
        AddProtocolCounters();
        AddEventLoopMetrics();
        AddLimiterMetrics(limiter);
        AddStorageGauges();
        AddPeerGauges();
    }

    private void AddProtocolCounters()
    {
        var counters = _host.Counters;
        _meter.CreateObservableCounter(
            "dynamokv.quorum.misses",
            () => new[] { MetricConventions.CreateMeasurement(counters.ReadQuorumsMissed, "kind", "read"), MetricConventions.CreateMeasurement(counters.WriteQuorumsMissed, "kind", "write") },
            "{operation}", "Operations coordinated by this node that failed to reach a quorum or timed out.");
        AddCounter("read.repairs", () => counters.ReadRepairs, "{copy}", "Replicas updated by read repair.");
        AddCounter("hints.kept", () => counters.HintsKept, "{hint}", "Number of hints that this node has stored for other nodes.");
        AddCounter("hints.delivered", () => counters.HintsDelivered, "{hint}",
            "Hints delivered to and acknowledged by their target nodes.");
        AddCounter("hints.refused", () => counters.HintsRefused, "{hint}",
            "New hints that the node refused, at a limit or while it was leaving the cluster.");
        AddCounter("hints.dropped", () => counters.HintsDropped, "{hint}",
            "Number of hints dropped because the hint limit was reached, or because they expired, were corrupt, or were reaped.");
        AddCounter("merkle.exchanges", () => counters.ExchangesEnded, "{exchange}",
            "Number of Merkle tree comparisons that this node started and completed.");
        AddCounter("merkle.exchanges.abandoned", () => counters.ExchangesAbandoned, "{exchange}",
            "Number of Merkle tree comparisons that this node started but abandoned.");
        AddCounter("merkle.hashes", () => counters.HashesCompared, "{hash}", "Hashes compared in completed Merkle tree comparisons.");
        AddCounter("merkle.keys.exchanged", () => counters.KeysExchanged, "{key}",
            "Number of keys updated on this node or its peer as a result of completed Merkle tree comparisons.");
        AddCounter("gossip.rounds", () => counters.GossipRounds, "{round}", "Gossip rounds performed by this node.");
        AddCounter("transfers.completed", () => counters.TransfersCompleted, "{transfer}", "Completed range transfers to this node.");
        AddCounter("transfer.keys.received", () => counters.KeysTransferred, "{key}", "Rows received in range transfers.");
        AddCounter("storage.damaged.rows", () => counters.DamagedRows, "{row}", "Corrupt rows found on disk.");
        AddCounter("rollbacks", () => counters.Rollbacks, "{rollback}", "Disk rollbacks that this node has detected.");
        AddCounter("rollback.keys", () => counters.RowsSetAside, "{key}", "Keys that an audit has set aside.");
    }

    private void AddEventLoopMetrics()
    {
        AddCounter("host.inputs", () => _host.Figures.Inputs, "{input}",
            "Inputs processed by the node: messages, requests, commands and timers.");
        AddCounter("host.requests.refused", () => _host.Figures.RefusedRequests, "{request}",
            "Requests rejected because the node was overloaded or not running.");
        AddCounter("host.messages.dropped", () => _host.Figures.DroppedMessages, "{message}",
            "Number of incoming peer messages that were dropped because the node's input queue was full.");
        AddCounter("host.lives", () => _host.Figures.Lives, "{life}",
            "Number of times the node has started in this process, including the first start.");
        AddGauge("host.queue.inputs", () => _host.Figures.WaitingInputs, "{input}", "Number of messages, requests and other inputs waiting for the node's event loop.");
        AddGauge("host.requests.open", () => _host.Figures.OpenRequests, "{request}",
            "Requests that have been accepted and are still in progress.");
        AddGauge("host.timers", () => _host.Figures.Timers, "{timer}", "Number of pending timers on this node.");
        AddGauge("node.working", () => _host.Trouble is null ? 1 : 0, "{node}", "1 if the node is running, otherwise 0.");
    }

    private void AddLimiterMetrics(WorkLimiter limiter)
    {
        AddGauge("limiter.limit", () => limiter.Status.Limit, "{request}",
            "The adaptive limit on client work in flight. Each 4 KiB of a value counts as an extra request.");
        AddGauge("limiter.in_flight", () => limiter.Status.InFlight, "{request}",
            "Client work in flight, in the units of the limit.");
        AddGauge("limiter.waiting", () => limiter.Status.WaitingRequests, "{request}",
            "Single requests that are waiting until this node has capacity to start them.");
        AddGauge("batches.waiting", () => limiter.Status.WaitingStreams, "{batch}",
            "Number of batch requests and import lines that are waiting until this node has capacity to process them.");
        AddCounter("limiter.refused", () => limiter.Status.Refusals, "{request}",
            "Requests refused with 503 because this node could not start them in time. They had no effect.");
    }

    private void AddStorageGauges()
    {
        AddSnapshotGauge("storage.keys", snapshot => snapshot.Store.Keys, "{key}", "Rows stored on disk, including tombstones.");
        AddSnapshotGauge("storage.tombstones", snapshot => snapshot.Store.Tombstones, "{key}", "Rows that contain only tombstones.");
        AddSnapshotGauge("storage.size", snapshot => snapshot.Store.Bytes, MetricConventions.BytesUnit, "Total size of stored keys and values, in bytes.");
        AddSnapshotGauge("node.incarnation", snapshot => snapshot.Incarnation, "{life}", "The node's current incarnation number.");
        AddSnapshotGauge("transfer.strays", snapshot => snapshot.Transfers.StraysLeft, "{row}",
            "Number of rows stored on this node that belong to other nodes and have not been transferred to them yet.");
        AddSnapshotGaugeSeries("key.copies", snapshot => MeasureReplicaCount(snapshot, placement => placement.Quorum.LimitTo(placement.Current.Members.Length).N), "{copy}",
            "Effective number of replicas per key: N, or the number of members if that is smaller.");
        AddSnapshotGaugeSeries("key.copies.wanted", snapshot => MeasureReplicaCount(snapshot, placement => placement.Quorum.N), "{copy}",
            "Configured replication factor (N).");
        AddSnapshotGauge("rollback.checking", snapshot => snapshot.Audit is not null ? 1 : 0, "{node}",
            "1 while the node checks its data after a disk rollback or a rejoin, otherwise 0.");
        AddSnapshotGauge("merkle.ready", snapshot => snapshot.AntiEntropy?.IsReady == true ? 1 : 0, "{node}",
            "1 if the Merkle trees are fully built, otherwise 0.");
    }

    private void AddPeerGauges()
    {
        AddSnapshotGaugeSeries("hints.pending", snapshot => snapshot.Handoff.Targets.Select(hints => MetricConventions.CreateMeasurement(hints.Count, "target", hints.Target.Value)), "{hint}",
            "Hints waiting for delivery, by target node.");
        AddSnapshotGaugeSeries("transfers", snapshot => Enum.GetValues<TransferState>().Select(state => MetricConventions.CreateMeasurement(
            snapshot.Transfers.Transfers.Count(transfer => transfer.State == state), "state", ToLabelValue(state))), "{transfer}",
                "Range transfers to and from this node, by state.");
        AddSnapshotGaugeSeries("peer.state", MeasurePeerStates, "{node}",
            "State of each peer as seen by this node. The value is 1 for the peer's current state and 0 for all other states.");
        AddSnapshotGaugeSeries("members", snapshot => Enum.GetValues<MemberPhase>().Select(phase => MetricConventions.CreateMeasurement(
            snapshot.Membership.Members.Count(member => member.Record.Phase == phase), "phase", ToLabelValue(phase))), "{node}",
                "Cluster members known to this node, by membership phase.");
    }

    /// <summary>Measures the state of each peer as seen by this node, excluding members that have left.</summary>
    internal static IEnumerable<Measurement<long>> MeasurePeerStates(NodeSnapshot snapshot) =>
        snapshot.Membership.Present.Where(member => member.Record.Id != snapshot.Self).SelectMany(MeasureMemberStatus);

    private static IEnumerable<Measurement<long>> MeasureMemberStatus(MemberView member) => Enum.GetValues<PeerStatus>().Select(
        status => MetricConventions.CreateMeasurement(member.Status == status ? 1 : 0, "peer", member.Record.Id.Value, "state", ToLabelValue(status)));

    private static IEnumerable<Measurement<long>> MeasureReplicaCount(NodeSnapshot snapshot, Func<Placement, long> count) =>
        snapshot.Placement is { } placement ? [new Measurement<long>(count(placement))] : [];

    private static string ToLabelValue<TEnum>(TEnum value)
        where TEnum : struct, Enum => value.ToString().ToLowerInvariant();

    private void AddCounter(string name, Func<long> value, string unit, string help) =>
        _meter.CreateObservableCounter("dynamokv." + name, value, unit, help);

    private void AddGauge(string name, Func<long> value, string unit, string help) =>
        _meter.CreateObservableGauge("dynamokv." + name, value, unit, help);

    private void AddSnapshotGauge(string name, Func<NodeSnapshot, long> value, string unit, string help) =>
        AddSnapshotGaugeSeries(name, snapshot => [new Measurement<long>(value(snapshot))], unit, help);

    private void AddSnapshotGaugeSeries(string name, Func<NodeSnapshot, IEnumerable<Measurement<long>>> values, string unit, string help) =>
        _meter.CreateObservableGauge("dynamokv." + name, () => _snapshotCache.Latest is { } snapshot ? values(snapshot) : [], unit, help);
}
