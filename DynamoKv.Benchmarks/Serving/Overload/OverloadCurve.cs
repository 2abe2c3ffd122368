namespace DynamoKv.Benchmarks.Serving.Overload;

/// <summary>The results of one workload at rising multiples of the load that saturates the cluster.</summary>
/// <param name="Workload">The name of the workload.</param>
/// <param name="Cores">The number of cores that the nodes share.</param>
/// <param name="Points">The results, in ascending order of load.</param>
internal sealed record OverloadCurve(string Workload, int Cores, IReadOnlyList<OverloadCurve.LoadPoint> Points)
{
    public const string TableHeader =
        "| Load | Connections | Successful/s | Of peak | 504 | 503 | Other errors | p99 "
        + "| Hints stored | Hints refused | Hints left | Messages dropped | Side client |\n"
        + "|---|---|---|---|---|---|---|---|---|---|---|---|---|";

    // The limit reacts to a queue by halving the work in flight, which can at most halve the rate (docs/adr/0071).
    private const double MinShareOfCapacity = 0.5;

    // A refusal occupies one node, whereas a request that starts occupies three replicas.
    private const double MaxRefusalCost = 1 / 3.0;

    // The limit follows the median, and a round has too few large requests to resolve a smaller share.
    private const double MaxTimeoutShare = 0.01;

    public static IReadOnlyList<int> Multiples { get; } = [1, 3, 10];

    public static string DescribeCores(int cores) => cores == 1 ? "one core" : "two cores";

    private double Peak => Points.Max(point => point.Result.Throughput);

    public double GetShareOfPeak(LoadPoint point) => point.Result.Throughput > 0 ? point.Result.Throughput / Peak : 0;

    public string FormatRow(LoadPoint point)
    {
        var counts = point.Result.Counts;
        var dropped = point.GetRise("dynamokv_transport_messages_dropped_total")
            + point.GetRise("dynamokv_host_messages_dropped_total");
        var side = point.SideClient is { } gets ? $"{DescribeFailures(gets.Counts)}, p99 {FormatP99(gets)}" : "";
        return $"| {point.Multiple}x | {point.Connections:N0} | {point.Result.Throughput:N0} "
            + $"| {GetShareOfPeak(point):0.00} | {counts.TimeoutShare:0.000%} "
            + $"| {(double)counts.Refused / counts.Total:0.000%} | {counts.Other:N0} | {FormatP99(point.Result)} "
            + $"| {point.GetRise(ClusterMetrics.StoredHints):N0} | {point.GetRise("dynamokv_hints_refused_total"):N0} "
            + $"| {point.PendingHints:N0} | {dropped:N0} | {side} |";
    }

    public void WriteVerdicts(ComparisonTable table)
    {
        var share = Points.Min(GetShareOfCapacity);
        Write("rate at the worst load", $"{share:0.00} of the capacity", ">= 0.5", share >= MinShareOfCapacity);
        var adapted = Points.Select(point => point.Result.AdaptedCounts).ToList();
        var isMeasured = adapted.TrueForAll(counts => counts.Total > counts.Refused);
        var timeouts = adapted.Max(counts => counts.TimeoutShare);
        Write(
            "timeouts of started work at the worst load",
            isMeasured ? $"{timeouts:0.000%}" : "not measured (use longer rounds)", "< 1% after the first 2 s",
            isMeasured && timeouts < MaxTimeoutShare);
        var side = Points.Aggregate(default(OutcomeCounts), (sum, one) => sum.Add(one.SideClient?.Counts ?? default));
        if (side.Total > 0)
        {
            Write("side client", DescribeFailures(side), "no failure", side.Failed == 0);
        }

        void Write(string measure, string result, string target, bool isMet) =>
            table.WriteRow($"overload, {Workload} on {DescribeCores(Cores)}: {measure}", result, target, isMet, isMet);
    }

    // The limit cannot control the cost of refusals, so the capacity is the peak rate less their allowance.
    private double GetShareOfCapacity(LoadPoint point)
    {
        var rate = point.Result.Throughput;
        var refusals = point.Result.Counts.Refused / point.Result.Round.DurationSeconds;
        return rate > 0 ? rate / Math.Max(rate, Peak - (MaxRefusalCost * refusals)) : 0;
    }

    private static string DescribeFailures(OutcomeCounts counts) => $"{counts.Failed:N0} of {counts.Total:N0} failed";

    private static string FormatP99(ClusterLoadResult result) => $"{result.P99Milliseconds:N0} ms";

    /// <summary>One load. The side client runs only beside batches.</summary>
    public sealed record LoadPoint(
        int Multiple, int Connections, ClusterLoadResult Result, ClusterLoadResult? SideClient,
        IReadOnlyList<ScrapedMetrics> MetricsRises, double PendingHints)
    {
        public double GetRise(string metric) => MetricsRises.Sum(rise => rise[metric]);

        /// <summary>Adds a later round with the same load.</summary>
        public LoadPoint Add(LoadPoint later) => later with
        {
            Result = Result.Add(later.Result),
            SideClient = SideClient?.Add(later.SideClient!),
            MetricsRises = [.. MetricsRises, .. later.MetricsRises],
        };
    }
}
