namespace DynamoKv.Engine.Experiments.Timelines.ByNode;

/// <summary>Defines the metrics that each node has in each run. They are never averaged over seeds.</summary>
internal static class NodeMetricCatalog
{
    private const string Prefix = "by node ";

    public static MetricDefinition ReplicaRequests { get; } = Create(
        "replica requests", "requests as a replica", MetricUnit.PerSecond,
        "Reads and writes that each node processed as a replica, per second");

    public static MetricDefinition CoordinatedRequests { get; } = Create(
        "coordinated requests", "requests as a coordinator", MetricUnit.PerSecond,
        "Requests that each node coordinated, per second");

    public static MetricDefinition FailedRequests { get; } = Create(
        "failed requests", "failed requests", MetricUnit.Share,
        "Of the operations for which the client contacted each node first, the fraction that did not succeed");

    public static MetricDefinition Hints { get; } = Create(
        "hints", "hints held", MetricUnit.Count, "Number of hints that each node stored for other nodes");

    public static MetricDefinition TimeBusy { get; } = Create(
        "time busy", "time busy", MetricUnit.Share, "Fraction of the time in which each node served its queue");

    public static MetricDefinition QueueLength { get; } = Create(
        "queue length", "queue length", MetricUnit.Count, "Mean number of requests that waited in each node's queue");

    public static MetricDefinition FailedReplicaRequests { get; } = Create(
        "failed replica requests", "failed replica requests", MetricUnit.Share,
        "Of the requests from other nodes, the fraction that each node refused or did not answer in time");

    public static MetricDefinition ReplicaResponseTime { get; } = Create(
        "replica response ms", "replica response time", MetricUnit.Milliseconds,
        "Mean time that coordinators waited for each node's response to a read or write");

    /// <summary>All metrics in column order. Add new metrics at the end.</summary>
    public static ImmutableArray<MetricDefinition> All { get; } =
    [
        ReplicaRequests, CoordinatedRequests, FailedRequests, Hints, TimeBusy, QueueLength, FailedReplicaRequests,
        ReplicaResponseTime,
    ];

    public static MetricDefinition? Find(string word) => All.FirstOrDefault(metric => metric.Word == word);

    /// <summary>Returns true if the metric exists only for nodes with a service time.</summary>
    public static bool NeedsCapacity(MetricDefinition metric) => metric == TimeBusy || metric == QueueLength;

    public static bool CountsFailures(MetricDefinition metric) =>
        metric == FailedRequests || metric == FailedReplicaRequests;

    /// <summary>Returns true if the metric describes how a node responds to other nodes.</summary>
    public static bool DescribesResponses(MetricDefinition metric) =>
        metric == FailedReplicaRequests || metric == ReplicaResponseTime;

    /// <summary>Returns the name of a metric's column in a table that has one row per node.</summary>
    public static string GetColumn(MetricDefinition metric) =>
        metric.Column[Prefix.Length..] + (metric.Unit == MetricUnit.PerSecond ? "_a_second" : "");

    private static MetricDefinition Create(string name, string label, MetricUnit unit, string description) =>
        new(Prefix + name, $"By node: {label}", unit) { Description = description };
}
