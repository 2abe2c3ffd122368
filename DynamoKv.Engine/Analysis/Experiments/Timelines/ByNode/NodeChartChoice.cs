namespace DynamoKv.Engine.Experiments.Timelines.ByNode;

/// <summary>Chooses the metric by node that shows where the failures of clients' requests come from.</summary>
internal static class NodeChartChoice
{
    /// <summary>Returns null if no request failed, or if the runs do not have the metric.</summary>
    public static MetricDefinition? Suggest(IEnumerable<NodeTimeline> runs)
    {
        var failing = runs.Where(run => run.Has(NodeMetricCatalog.FailedReplicaRequests) && HasFailures(run)).ToList();

        // A client can give up on a slow replica that still responds within the cluster's timeout.
        return failing.Count == 0 ? null
            : failing.Exists(run => IsAboveZero(run, NodeMetricCatalog.FailedReplicaRequests))
                ? NodeMetricCatalog.FailedReplicaRequests
                : NodeMetricCatalog.ReplicaResponseTime;
    }

    public static bool HasFailures(NodeTimeline run) => IsAboveZero(run, NodeMetricCatalog.FailedRequests);

    private static bool IsAboveZero(NodeTimeline run, MetricDefinition metric) =>
        run.Tracks.Any(track => run.ReadPeriods(track, metric).Max() > 0);
}
