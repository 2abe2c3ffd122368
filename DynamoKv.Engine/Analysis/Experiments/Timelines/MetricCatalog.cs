using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Engine.Experiments.Timelines;

/// <summary>Defines every metric of a run. Files, plots and pages take their names and formulas from here.</summary>
internal static class MetricCatalog
{
    public static MetricDefinition SuccessRate { get; } = new(
        "operations done", "Successful requests", MetricUnit.Share)
    {
        Description = "Fraction of operations that succeeded",
        ReportLabel = "Successful operations",
        IsHigherBetter = true,
        Ratio = slice => (slice.Succeeded, slice.Operations),
    };

    public static MetricDefinition FailedWrites { get; } = new("failed writes", "Failed writes", MetricUnit.Share)
    {
        Description = "Fraction of puts, set additions and deletes that failed or have an unknown outcome",
        IsForWrites = true,
        Ratio = slice => (slice.WriteRequests.Failed, slice.WriteRequests.Total),
    };

    public static MetricDefinition FailedReads { get; } = new("failed reads", "Failed reads", MetricUnit.Share)
    {
        Description = "Fraction of gets that failed or got no response",
        Ratio = slice => (slice.ReadRequests.Failed, slice.ReadRequests.Total),
    };

    public static MetricDefinition Throughput { get; } = new("operations a second", "Throughput", MetricUnit.PerSecond)
    {
        Description = "Successful operations that ended in the window, per second",
        IsHigherBetter = true,
        Ratio = slice => (slice.Completed, slice.GetLength()),
    };

    /// <summary>What the name of <see cref="Throughput"/> means in results with one value per run.</summary>
    public static MetricDefinition SteadyThroughput { get; } = new(
        "operations a second", "Throughput in the second half", MetricUnit.PerSecond)
    {
        Description = "Successful operations per second during the second half of the workload",
        ReportLabel = "Operations per second",
        IsHigherBetter = true,
        Window = MetricWindow.SecondHalf,
    };

    public static MetricDefinition RequestsPerSecond { get; } =
        CreateRate("Requests", "Operations with any outcome", slice => slice.Operations);

    public static MetricDefinition ReadsPerSecond { get; } =
        CreateRate("Reads", "Gets with any outcome", slice => slice.ReadRequests.Total);

    public static MetricDefinition WritesPerSecond { get; } =
        CreateRate("Writes", "Puts, set additions and deletes with any outcome", slice => slice.WriteRequests.Total);

    public static MetricDefinition UnsuccessfulPerSecond { get; } = CreateRate(
        "Failed requests", "Operations that failed or have an unknown outcome",
        slice => slice.Operations - slice.Succeeded);

    public static MetricDefinition FailedPerSecond { get; } = CreateRate(
        "Failed", "Operations that certainly had no effect",
        slice => slice.Operations - slice.Succeeded - slice.Unknown);

    public static MetricDefinition UnknownPerSecond { get; } =
        CreateRate("Unknown outcome", "Operations whose outcome is unknown", slice => slice.Unknown);

    public static MetricDefinition StaleReadsPerSecond { get; } =
        CreateRate("Stale reads", "Successful reads that were stale", slice => slice.StaleReads);

    public static MetricDefinition GetMean { get; } = CreateMeanLatency(isPut: false);

    public static MetricDefinition GetP50 { get; } = CreatePercentile(isPut: false, "p50", 0.5);

    public static MetricDefinition GetP99 { get; } = CreatePercentile(isPut: false, "p99", 0.99);

    public static MetricDefinition GetP999 { get; } = CreatePercentile(isPut: false, "p99.9", 0.999);

    public static MetricDefinition PutMean { get; } = CreateMeanLatency(isPut: true);

    public static MetricDefinition PutP50 { get; } = CreatePercentile(isPut: true, "p50", 0.5);

    public static MetricDefinition PutP99 { get; } = CreatePercentile(isPut: true, "p99", 0.99);

    public static MetricDefinition PutP999 { get; } = CreatePercentile(isPut: true, "p99.9", 0.999);

    public static MetricDefinition StaleReads { get; } = new("stale reads", "Stale reads", MetricUnit.Share)
    {
        Description = "Fraction of successful reads that were stale",
        Ratio = slice => (slice.StaleReads, slice.Reads),
    };

    public static MetricDefinition PendingHints { get; } = new("pending hints", "Pending hints", MetricUnit.Count)
    {
        Description = "Number of stored hints",
        Ratio = slice => (slice.Hints, slice.Samples),
    };

    public static MetricDefinition DivergentKeys { get; } = new("divergent keys", "Divergent keys", MetricUnit.Count)
    {
        Description = "Number of keys whose replicas differ",
        Ratio = slice => (slice.DivergentKeys, slice.Samples),
    };

    public static MetricDefinition Attempts { get; } = new(
        "attempts an operation", "Attempts per request", MetricUnit.Count)
    {
        Description = "Attempts per operation (retry amplification)",
        ReportLabel = "Attempts per operation",
        Ratio = slice => (slice.Attempts, slice.Operations),
    };

    public static MetricDefinition SingleVersionReads { get; } = new(
        "reads with one version", "Reads with one version", MetricUnit.Share)
    {
        Description = "Of the successful reads that returned a value, the fraction that returned no siblings",
        ReportLabel = "Reads that return one version",
        IsHigherBetter = true,
        Ratio = slice => (slice.ReadsWithOneVersion, slice.ReadsWithValue),
    };

    public static MetricDefinition Imbalance { get; } = new(
        "nodes out of balance", "Nodes out of balance", MetricUnit.Share)
    {
        Description = "Fraction of nodes whose load is more than 15% from the mean",
        Ratio = slice => (slice.NodesOutOfBalance, slice.Nodes),
    };

    public static MetricDefinition MostSiblings { get; } = new(
        "most siblings", "Maximum number of siblings", MetricUnit.Count)
    {
        Description = "Largest number of live versions returned by one read",
        Window = MetricWindow.WholeRun,
    };

    public static MetricDefinition Divergence { get; } = new(
        "divergence, key seconds", "Replica divergence (key-seconds)", MetricUnit.Count)
    {
        Description = "Number of keys whose replicas differ, summed over every second",
        Window = MetricWindow.WholeRun,
    };

    public static MetricDefinition ConvergenceTime { get; } = new(
        "replicas equal after, s", "Time for replicas to converge", MetricUnit.Seconds)
    {
        Description = "Time from the end of the last fault until the replicas are in sync",
        ReportLabel = "Time for replicas to converge (s)",
        Window = MetricWindow.WholeRun,
    };

    public static MetricDefinition HintDrainTime { get; } = new(
        "hints gone after, ms", "Time to deliver all hints", MetricUnit.Milliseconds)
    {
        Description = "Time from the end of the last fault until the last hint is delivered",
        ReportLabel = "Time to deliver all hints (ms)",
        Window = MetricWindow.WholeRun,
    };

    public static MetricDefinition LoadBalance { get; } = new(
        "load balance (mean by highest)", "Load balance (mean load / maximum load)", MetricUnit.Count)
    {
        Description = "Mean load divided by the busiest node's load",
        IsHigherBetter = true,
        Window = MetricWindow.WholeRun,
    };

    public static MetricDefinition HintsKept { get; } = new("hints kept", "Hints stored", MetricUnit.Count)
    {
        Description = "Number of writes stored as hints for unreachable nodes",
        Window = MetricWindow.WholeRun,
    };

    public static MetricDefinition GossipMessages { get; } = new("gossip messages", "Gossip messages", MetricUnit.Count)
    {
        Description = "Number of membership messages, including responses",
        Window = MetricWindow.WholeRun,
    };

    public static MetricDefinition AntiEntropyMessages { get; } = new(
        "anti-entropy messages", "Anti-entropy messages", MetricUnit.Count)
    {
        Description = "Number of messages that compare Merkle trees or exchange differing data",
        Window = MetricWindow.WholeRun,
    };

    public static MetricDefinition MessagesPerOperation { get; } = new(
        "messages an operation", "Messages per operation", MetricUnit.Count)
    {
        Description = "Inter-node messages per client request, including messages sent after the response",
        Window = MetricWindow.WholeRun,
    };

    public static MetricDefinition BackgroundMessageRate { get; } = new(
        "background messages a node and second", "Background messages per node per second", MetricUnit.Count)
    {
        Description = "Inter-node messages that belong to no client request, per node per second",
        Window = MetricWindow.WholeRun,
    };

    public static MetricDefinition MeanVersionStaleness { get; } = new(
        "k-staleness, mean", "Mean k-staleness (writes missed per read)", MetricUnit.Count)
    {
        Description = "Mean number of acknowledged writes that a successful read missed",
        Window = MetricWindow.WholeRun,
    };

    public static MetricDefinition MaxVersionStaleness { get; } = new(
        "k-staleness, max", "Maximum k-staleness (writes missed by one read)", MetricUnit.Count)
    {
        Description = "Largest number of acknowledged writes that a successful read missed",
        Window = MetricWindow.WholeRun,
    };

    public static MetricDefinition LostWrites { get; } = new("lost writes", "Lost writes", MetricUnit.Count)
    {
        Description = "Number of acknowledged writes that no disk reflects at the end of a run",
        Window = MetricWindow.WholeRun,
    };

    public static MetricDefinition InSyncAfter { get; } = new("in sync after, s", "In sync again", MetricUnit.Seconds)
    {
        Description = "Time from the end of the last fault until the replicas are in sync and all transfers have ended",
        Window = MetricWindow.WholeRun,
    };

    /// <summary>The metrics of any time window, in column order. Add new metrics at the end.</summary>
    public static ImmutableArray<MetricDefinition> OverTime { get; } =
    [
        SuccessRate, Throughput, GetMean, GetP50, GetP99, GetP999, PutMean, PutP50, PutP99, PutP999, StaleReads,
        PendingHints, DivergentKeys, Attempts, SingleVersionReads, Imbalance, FailedWrites, FailedReads,
    ];

    /// <summary>The metrics that are stored once per run, in column order. Add new metrics at the end.</summary>
    public static ImmutableArray<MetricDefinition> PerRun { get; } =
    [
        StaleReads, SuccessRate, SteadyThroughput, Attempts, MostSiblings, GetP50, GetP99, GetP999, PutP50, PutP99,
        PutP999, Divergence, ConvergenceTime, HintDrainTime, LoadBalance, HintsKept, GossipMessages,
        AntiEntropyMessages, MessagesPerOperation, BackgroundMessageRate, MeanVersionStaleness, MaxVersionStaleness,
        GetMean, PutMean, SingleVersionReads, Imbalance,
    ];

    /// <summary>The metrics that a scenario can chart, with one for each word.</summary>
    public static ImmutableArray<MetricDefinition> All { get; } = [.. OverTime.UnionBy(PerRun, metric => metric.Word)];

    public static MetricDefinition? Find(string word) => All.FirstOrDefault(metric => metric.Word == word);

    /// <summary>Returns the metric that is stored once per run under a name, or null if there is none.</summary>
    public static MetricDefinition? FindByName(string name) => PerRun.FirstOrDefault(metric => metric.Name == name);

    /// <summary>Returns a latency percentile of successful gets and puts together, in milliseconds.</summary>
    public static double? MeasureLatency(RunSlice slice, double quantile)
    {
        var latencies = new PooledLatencies();
        latencies.Add(slice.Gets.ToNumbers());
        latencies.Add(slice.Puts.ToNumbers());
        return latencies.Total == 0 ? null : latencies.GetQuantile(quantile);
    }

    // These rates appear only in the plots of single runs, so they have no columns.
    private static MetricDefinition CreateRate(string label, string counted, Func<RunSlice, int> count) =>
        new($"{label} per second", label, MetricUnit.PerSecond)
        {
            Description = $"{counted}, per second",
            Ratio = slice => (count(slice), slice.GetLength()),
        };

    private static MetricDefinition CreateMeanLatency(bool isPut)
    {
        var (kind, title, counted) = GetLatencyWords(isPut);
        return new($"{kind} mean, ms", $"{title} latency, mean", MetricUnit.Milliseconds)
        {
            Description = $"Mean latency of successful {counted}",
            ReportLabel = $"Mean {kind} latency (ms)",
            IsForWrites = isPut,
            Ratio = slice => (slice.GetLatencies(isPut).Microseconds, slice.GetLatencies(isPut).Count),
        };
    }

    private static MetricDefinition CreatePercentile(bool isPut, string rank, double quantile)
    {
        var (kind, title, counted) = GetLatencyWords(isPut);
        return new($"{kind} {rank}, ms", $"{title} latency, {rank}", MetricUnit.Milliseconds)
        {
            Description = $"Latency percentile of successful {counted}",
            ReportLabel = $"{title} {rank} latency (ms)",
            IsForWrites = isPut,
            Quantile = quantile,
        };
    }

    private static (string Kind, string Title, string Counted) GetLatencyWords(bool isPut) =>
        isPut ? ("put", "Put", "puts and set additions") : ("get", "Get", "gets");
}
