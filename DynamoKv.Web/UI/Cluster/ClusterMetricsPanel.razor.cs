using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.UI.Cluster;

/// <summary>Shows cluster-wide metrics.</summary>
public sealed partial class ClusterMetricsPanel
{
    private int _minLiveReplicas;
    private (Placement? Placement, string UnavailableNodeNames) _minLiveReplicasCacheKey = (null, "");

    [Parameter, EditorRequired]
    public IReadOnlyCluster Session { get; set; } = null!;

    [Parameter, EditorRequired]
    public ClusterSnapshot Snapshot { get; set; } = null!;

    [Parameter]
    public Instant Now { get; set; }

    private bool IsLive => Session.Mode == SessionMode.Live;

    private IEnumerable<Metric> Metrics =>
        IsLive
            ? [LiveNodesMetric, QuorumMetric, KeyCountMetric, .. RequestMetrics, UptimeMetric, HeartbeatMetric,
                .. ProcessMetrics]
            : [LiveNodesMetric, QuorumMetric, KeyCountMetric, .. RequestMetrics, UptimeMetric];

    private Metric LiveNodesMetric
    {
        get
        {
            var up = Snapshot.Nodes.Values.Count(node => node.Condition == NodeCondition.Up);
            var unavailableText = up == Snapshot.Nodes.Count ? null : TextTemplate.Format(ClusterMetricsText.UnavailableNodes, TextTemplate.FormatList(UnavailableNodes));
            return new(ClusterMetricsText.Nodes, TextTemplate.Format(ClusterMetricsText.CountOfTotal, up, Snapshot.Nodes.Count), unavailableText) { IsUnhealthy = unavailableText is not null };
        }
    }

    private IEnumerable<NodeId> UnavailableNodes => Snapshot.Nodes.Values.Where(node => node.Condition != NodeCondition.Up).Select(node => node.Id);

    private Metric QuorumMetric
    {
        get
        {
            var placement = Session.PlacementAt(Snapshot.EventNumber);
            var quorum = Session.Options.Quorum.LimitTo(placement.Current.Members.Length);
            var liveReplicas = GetMinLiveReplicas(placement, quorum);
            var needed = Math.Max(quorum.R, quorum.W);
            var (hasQuorumForAllKeys, hasQuorumForNoKey) = (liveReplicas >= needed, Snapshot.Nodes.Count - UnavailableNodes.Count() < needed);
            var detail = TextTemplate.Format(liveReplicas == quorum.N ? ClusterMetricsText.ReplicasUp : ClusterMetricsText.FewestReplicasUp, liveReplicas, quorum.N, quorum.R, quorum.W);
            return new(ClusterMetricsText.Quorum,
                hasQuorumForAllKeys ? ClusterMetricsText.QuorumAvailable : hasQuorumForNoKey ? ClusterMetricsText.QuorumUnavailable : ClusterMetricsText.QuorumPartial,
            detail)
            { IsUnhealthy = !hasQuorumForAllKeys };
        }
    }

    private Metric KeyCountMetric => new(ClusterMetricsText.Keys, TextTemplate.Format("{0:N0}", Session.KeyCount),
        IsLive && Snapshot.Nodes.Count > Session.Options.Quorum.N ? ClusterMetricsText.KeyEstimate : null);

    private IEnumerable<Metric> RequestMetrics
    {
        get
        {
            var rates = Session.Rates ?? OperationRates.FromSnapshot(Snapshot, Now, Session.ReadLog(Session.FirstEvent, 1) is [var first, ..] ? first.At : Now);
            yield return new(
                ClusterMetricsText.Operations, rates is null ? null : TextTemplate.Format(ClusterMetricsText.PerSecond, rates.TotalPerSecond),
                rates is null ? null : TextTemplate.Format(ClusterMetricsText.RatesByType, rates.ToPerSecond(rates.Gets), rates.ToPerSecond(rates.Puts), rates.ToPerSecond(rates.Deletes)));
            yield return new(
                ClusterMetricsText.Errors, rates is null ? null : TextTemplate.Format("{0:N0}", rates.Errors),
                rates is null ? null : TextTemplate.Format(ClusterMetricsText.RecentWindow, rates.Span.TotalSeconds))
            {
                IsUnhealthy = rates is { Errors: > 0 },
            };
        }
    }

    private Metric UptimeMetric => Snapshot.Nodes.Values.Where(node => node.UpSince is not null).MinBy(node => node.UpSince) is { } oldest
        ? new(ClusterMetricsText.Uptime, DurationText.Coarse(Now - oldest.StartedAt!.Value), TextTemplate.Format(ClusterMetricsText.LongestUptime, oldest.Id))
        : new(ClusterMetricsText.Uptime, null, null);

    private Metric HeartbeatMetric
    {
        get
        {
            NodeId[] others = [.. Snapshot.Nodes.Keys.Where(node => node != Session.Self)];
            var responseTimes = others.Where(node => Snapshot.Nodes[node].Condition == NodeCondition.Up).Select(Session.GetRoundTripTime).OfType<TimeSpan>().ToArray();
            return new(
                ClusterMetricsText.Heartbeats, others.Length == 0 ? null : TextTemplate.Format(ClusterMetricsText.CountOfTotal, responseTimes.Length, others.Length),
                responseTimes.Length == 0 ? null : TextTemplate.Format(ClusterMetricsText.SlowestHeartbeat, responseTimes.Max().TotalMilliseconds));
        }
    }

    private IEnumerable<Metric> ProcessMetrics
    {
        get
        {
            var loads = Snapshot.Nodes.Keys.Select(node => (Node: node, Load: Session.GetProcessLoad(node))).Where(known => known.Load is not null).ToArray();
            var busiest = loads.Where(known => known.Load!.Processors is not null).OrderByDescending(known => known.Load!.Processors).FirstOrDefault();
            yield return new(
                ClusterMetricsText.Cpu, ProcessLoadFormatter.FormatCpu(busiest.Load),
                busiest.Load is null ? null : TextTemplate.Format(ClusterMetricsText.HighestCpu, busiest.Node, loads.Length));
            var largest = loads.OrderByDescending(known => known.Load!.Memory).FirstOrDefault();
            yield return new(
                ClusterMetricsText.Memory, ProcessLoadFormatter.FormatMemory(largest.Load),
                largest.Load is null ? null : TextTemplate.Format(ClusterMetricsText.HighestMemory, largest.Node, loads.Length));
        }
    }

    /// <summary>
    /// Returns the minimum number of live primary replicas across all keys. This calculation scans the whole ring, so
    /// the result is cached until the ring or the set of unavailable nodes changes.
    /// </summary>
    private int GetMinLiveReplicas(Placement placement, Quorum quorum)
    {
        var cacheKey = (placement, TextTemplate.FormatList(UnavailableNodes));
        if (_minLiveReplicasCacheKey != cacheKey)
        {
            (_minLiveReplicasCacheKey, _minLiveReplicas) = (cacheKey, ClusterHealth.GetMinAvailableReplicas(placement, UnavailableNodes.ToHashSet(), quorum.N));
        }

        return _minLiveReplicas;
    }

    /// <summary>A displayed metric. A null value is shown as unknown.</summary>
    private sealed record Metric(string Name, string? Value, string? Detail)
    {
        public bool IsUnhealthy { get; init; }
    }
}
