using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Tests.UI.Experiments.Bundled;

/// <summary>A scenario that the gallery shows. Its first seeds run once, for all tests.</summary>
/// <param name="thumbnail">
/// The metrics of its thumbnail. The default is the first chart, but p99.9 needs more seeds than the tests run.
/// </param>
internal sealed class BundledExperiment(string folder, string name, params string[] thumbnail)
{
    private SweepResults? _results;

    /// <summary>All experiments in gallery order.</summary>
    public static ImmutableArray<BundledExperiment> All { get; } =
    [
        new("questions", "a-node-crashes") { Seeds = 5 },
        new("questions", "two-disks-fail"),
        new("questions", "which-quorums"),
        new("questions", "rolling-restart"),
        new("questions", "the-network-splits"),
        new("questions", "one-node-is-slow", "get_mean_ms") { Seeds = 5 },
        new("questions", "ask-every-replica"),
        new("questions", "a-node-returns"),
        new("questions", "clients-retry"),
        new("questions", "a-data-center-is-lost") { Seeds = 5 },
        new("questions", "a-clock-is-wrong"),
        new("questions", "a-node-joins"),
        new("questions", "a-rebuild-over-a-slow-link", "get_mean_ms"),
        new("paper", "mean-and-tail-latency", "put_p99_ms", "put_mean_ms"),
        new("paper", "write-buffering", "put_mean_ms"),
        new("paper", "nodes-out-of-balance", "nodes_out_of_balance", "operations_a_second"),
        new("paper", "client-or-server-coordination"),
        new("paper", "versions-per-read"),
        new("paper", "admission-control"),
        new("experiments", "latency-across-data-centers"),
        new("experiments", "throughput-by-nodes"),
        new("experiments", "gossip-by-fanout"),
    ];

    /// <summary>The number of seeds to run. Results that depend on key placement need more to rank the rows.</summary>
    public int Seeds { get; private init; } = 3;

    public string Folder => folder;

    public ScenarioFile Scenario { get; } =
        ScenarioReader.Require(File.ReadAllText(Repository.GetPath($"scenarios/{folder}/{name}.yaml")));

    public IReadOnlyList<string> ThumbnailMetrics => thumbnail.Length > 0 ? thumbnail : [Scenario.Charts[0]];

    public SweepResults Results =>
        _results ??= SweepResults.Run(Scenario with { Repeat = Seeds }, TestContext.Current.CancellationToken);

    public ImpactTable Table => field ??= Results.Conclude().Table;

    public static BundledExperiment Find(string name) => All.Single(one => one.Scenario.Name == name);

    /// <summary>Returns a metric of one period for each seed of a cell.</summary>
    public double[] Measure(int cell, string metric, RunPeriod period) =>
        Measure(cell, timeline => timeline.Find(period)![FindMetric(metric)!]!.Value);

    /// <summary>Returns the mean of a metric over some intervals for each seed of a cell.</summary>
    public double[] Measure(int cell, string metric, Range intervals) =>
        Measure(cell, timeline => timeline.Intervals[intervals].Average(slice => slice[FindMetric(metric)!]!.Value));

    /// <summary>Returns a metric of the whole run for each seed of a cell.</summary>
    public double[] Measure(int cell, string metric) =>
        [.. Results.Reports[cell].Figures.Single(one => one.Word == metric).PerSeed.Select(seed => seed.Value)];

    /// <summary>Returns the value in a cell of the impact table.</summary>
    public double GetImpact(int cell, Harm harm) => Table.Rows[cell][harm].Value!.Value;

    public static MetricDefinition? FindMetric(string word) => MetricCatalog.OverTime.FirstOrDefault(one => one.Word == word);

    /// <summary>Asserts that the 95% interval of the difference, paired by seed, is above a margin.</summary>
    public static void AssertHigher(double[] higher, double[] lower, double margin = 0)
    {
        var difference = Mean.Of(higher.Zip(lower, (one, other) => one - other));
        Assert.True(
            difference.Interval(StudentQuantile.TwoSided95(higher.Length - 1)).Low > margin,
            $"[{string.Join(", ", higher)}] is not more than {margin} above [{string.Join(", ", lower)}].");
    }

    private double[] Measure(int cell, Func<CellTimeline, double> read) =>
        [.. Results.Cells[cell].Runs.Select(seed => read(CellPool.Create([seed.Run]).Timeline))];
}
