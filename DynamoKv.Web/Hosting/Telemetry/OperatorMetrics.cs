using System.Diagnostics.Metrics;
using DynamoKv.Engine.Storage.Files;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Live;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Hosting.Telemetry;

/// <summary>Publishes alerting metrics, such as hint age, free disk space, backup age and certificate expiry.</summary>
internal sealed class OperatorMetrics
{
    private readonly NodeSnapshotCache _snapshotCache;
    private readonly TimeProvider _time;
    private readonly Meter _meter;

    public OperatorMetrics(
        NodeSnapshotCache snapshots, NodeSettings settings, LastBackupTracker backup, ISecretsMonitor secrets,
        TimeProvider time, IMeterFactory meters)
    {
        (_snapshotCache, _time, _meter) = (snapshots, time, meters.Create(MetricConventions.MeterName));
        AddSnapshotGauge("hints.age", snapshot => snapshot.Handoff.Targets.Select(hints => MeasureAge(hints.Oldest, "target", hints.Target)), MetricConventions.SecondsUnit,
            "Age of the oldest undelivered hint, by target node.");
        AddSnapshotGauge("hints.overdue", CountOverdueHints, "{hint}",
            "Hints kept past their lifetime because too few replicas have confirmed them, by target node.");
        AddSnapshotGauge("change.wait", snapshot => MeasureBlockedTime(snapshot, PendingClusterTask.MembershipChange), MetricConventions.SecondsUnit,
            "How long the current membership change has been blocked waiting for a member.");
        AddSnapshotGauge("reaping.wait", snapshot => MeasureBlockedTime(snapshot, PendingClusterTask.TombstoneReaping), MetricConventions.SecondsUnit,
            "How long tombstone reaping has been blocked by an unresponsive member.");
        AddSnapshotGauge("keys.scarce", snapshot => [new Measurement<long>(EstimateUnderReplicatedKeys(snapshot))], "{key}",
            "Estimated number of keys on this node that have fewer reachable replicas than the read quorum.");
        AddSnapshotGauge("peer.even.age", snapshot => snapshot.AntiEntropy?.Peers.Where(peer => peer.EvenAt is not null).Select(peer => MeasureAge(peer.EvenAt!.Value, "peer", peer.Peer)) ?? [],
            MetricConventions.SecondsUnit, "Time since this node was last confirmed to be in sync with each peer.");
        _meter.CreateObservableGauge("dynamokv.peer.clock.offset", MeasureClockOffsets, MetricConventions.SecondsUnit,
            "How far each peer's clock is ahead of this node's clock. Absent if the offset is unknown.");
        _meter.CreateObservableGauge("dynamokv.backup.age", () => MeasureBackupAge(backup), MetricConventions.SecondsUnit,
            "Time since this node was last backed up. Absent if it has never been backed up.");
        _meter.CreateObservableGauge(
            "dynamokv.secrets.reload.failing", () => secrets.GetStatus().ReloadProblems.Count > 0 ? 1 : 0, "{node}",
            "1 if the latest reload of this node's access tokens or certificates had a problem, and otherwise 0.");
        _meter.CreateObservableGauge("dynamokv.storage.free", () => MeasureFreeSpace(settings.DataFolder), MetricConventions.BytesUnit,
            "Free space on the disk that holds the database.");
        _meter.CreateObservableGauge(
            "dynamokv.certificate.remaining", () => MeasureTimeRemaining(settings.Security.Certificates?.ExpiresAt), MetricConventions.SecondsUnit,
            "Time until the node-to-node TLS certificate expires. Absent if the node has no certificate.");
        _meter.CreateObservableGauge(
            "dynamokv.certificate.until.warning",
            () => MeasureTimeRemaining(settings.Security.Certificates?.Chain.Min(link => link.Validity.WarnsAt)),
            MetricConventions.SecondsUnit,
            "Time until the expiry warning for the node-to-node TLS certificate or an issuer, negative once it is due. "
                + "Absent if the node has no certificate.");
    }

    private static IEnumerable<Measurement<long>> CountOverdueHints(NodeSnapshot snapshot) =>
        from hints in snapshot.Handoff.Targets
        select MetricConventions.CreateMeasurement(hints.Overdue, "target", hints.Target.Value);

    private static long EstimateUnderReplicatedKeys(NodeSnapshot snapshot)
    {
        var downNodes = snapshot.Membership.Members.Where(member => member.Status == PeerStatus.Down).Select(member => member.Record.Id).ToHashSet();
        return snapshot.Placement is { } placement ? (long)Math.Round(FewCopies.ShareAt(placement, downNodes, snapshot.Self) * snapshot.Store.Keys) : 0;
    }

    private static Measurement<long>[] MeasureFreeSpace(string? folder) =>
        Directory.Exists(folder) && DiskSpace.GetAvailableBytes(folder) is { } free ? [new(free)] : [];

    private IEnumerable<Measurement<double>> MeasureClockOffsets() =>
        from clock in _snapshotCache.Latest?.Clocks?.Peers ?? []
        where clock.Offset is not null
        select new Measurement<double>(
            clock.Offset.GetValueOrDefault().TotalSeconds, new KeyValuePair<string, object?>("peer", clock.Peer.Value));

    private Measurement<long>[] MeasureBackupAge(LastBackupTracker backup) =>
        backup.LastBackupTime is { } last ? [new Measurement<long>((long)(_time.GetUtcNow() - last).TotalSeconds)] : [];

    private Measurement<long>[] MeasureTimeRemaining(DateTimeOffset? end) =>
        end is { } at ? [new Measurement<long>((long)(at - _time.GetUtcNow()).TotalSeconds)] : [];

    private IEnumerable<Measurement<long>> MeasureBlockedTime(NodeSnapshot snapshot, string task) =>
        PendingClusterTask.FromSnapshot(snapshot).Where(one => one.What == task).SelectMany(one => one.WaitingFor.Select(peer => MeasureAge(one.Since, "peer", peer)));

    private Measurement<long> MeasureAge(Instant since, string label, NodeId node) =>
        MetricConventions.CreateMeasurement(Math.Max(0, (long)(LiveTime.Now(_time) - since).TotalSeconds), label, node.Value);

    private void AddSnapshotGauge(string name, Func<NodeSnapshot, IEnumerable<Measurement<long>>> values, string unit, string help) =>
        _meter.CreateObservableGauge("dynamokv." + name, () => _snapshotCache.Latest is { } snapshot ? values(snapshot) : [], unit, help);
}
