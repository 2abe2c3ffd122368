using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Experiments.Published;

/// <summary>
/// Measures how evenly the three partitioning strategies spread load over 30 nodes (Dynamo paper, section 6.2, figure
/// 8). Load is the number of keys that a node stores, and metadata is the number of tokens and partitions that a node
/// tracks.
/// </summary>
/// <param name="repeats">The number of clusters per strategy and size, each with different tokens.</param>
/// <param name="keys">The number of keys to write.</param>
internal sealed class PartitionStrategies(int repeats, int keys) : PublishedExperiment
{
    private const int NodeCount = 30;

    private static readonly ImmutableArray<int> MetadataSizes = [300, 960, 3840];
    private static readonly ImmutableArray<PartitionStrategy> Strategies = [.. Enum.GetValues<PartitionStrategy>()];

    /// <inheritdoc/>
    public override string Name => "partition-strategies";

    /// <inheritdoc/>
    public override string Title => "Load balance of the three partitioning strategies";

    /// <inheritdoc/>
    public override string Claim =>
        "For the same amount of metadata, partitioning strategy 3 has the best load balancing efficiency (mean load divided "
        + "by maximum load) and strategy 2 has the worst. The cluster has 30 nodes and N = 3.";

    /// <inheritdoc/>
    public override string Source =>
        "DeCandia et al., \"Dynamo: Amazon's Highly Available Key-value Store\", SOSP 2007, section 6.2, figure 8, "
        + "which does not give exact values";

    /// <inheritdoc/>
    protected override IEnumerable<(string Case, ulong Seed, int Trials)> Plan() =>
        from size in MetadataSizes
        from strategy in Strategies
        from seed in Enumerable.Range(1, repeats)
        select (FormatCaseName(size, strategy), (ulong)seed, keys);

    /// <inheritdoc/>
    protected override void Measure(ExperimentPart part, ExperimentMetrics figures, CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(part);
        ArgumentNullException.ThrowIfNull(figures);
        var (size, strategy) = (from one in MetadataSizes from other in Strategies where FormatCaseName(one, other) == part.Case select (one, other)).Single();
        using var run = new SimulationRun(CreateScenario(size, strategy, part.Seed), new MemoryStoreFactory(), new RunOptions { IsTracing = false });
        for (var number = 0; number < part.Trials; number++)
        {
            stop.ThrowIfCancellationRequested();
            var via = run.Nodes[number % NodeCount];
            run.Apply(new RequestAction(via, new ClientRequest.Put(
                run.NextOperation(via), Key.Of($"key-{number}"), RequestOptions.None, WriteContent.Text("v"), Context: null, OnlyIfAbsent: false)));
            run.RunUntil(run.Now + TimeSpan.FromMilliseconds(1));
        }

        run.RunUntil(run.Now + TimeSpan.FromSeconds(5));
        long[] loads = [.. run.Nodes.Select(node => run.Inspect(node)!.Store.Keys)];
        figures.Add(part.Case, loads.Average() / loads.Max());
        figures.Count($"{part.Case} out of balance", new Proportion(loads.Count(load => Math.Abs(load - loads.Average()) > 0.15 * loads.Average()), NodeCount));
    }

    /// <inheritdoc/>
    protected override IEnumerable<ResultRow> Rows(ExperimentMetrics figures)
    {
        foreach (var size in MetadataSizes)
        {
            foreach (var strategy in Strategies)
            {
                var mean = figures.MeanOf(FormatCaseName(size, strategy));
                var (isOrdered, reason) = CheckRanking(figures, size);
                yield return new ResultRow(
                    $"Strategy {(int)strategy} with {size} metadata entries: load balancing efficiency",
                    strategy switch { (PartitionStrategy)3 => "best", (PartitionStrategy)2 => "worst", _ => "between" }, "",
                    ResultRowBuilder.FormatNumber(mean.Value, "0.###"), ResultRowBuilder.FormatInterval(mean.Interval(), "0.###"), (long)mean.Count, isOrdered, reason);
            }
        }
    }

    /// <inheritdoc/>
    protected override IEnumerable<Plot> Plots(ExperimentMetrics figures)
    {
        yield return new Plot
        {
            Title = "Load balancing efficiency",
            XLabel = "Metadata entries per node",
            YLabel = "Mean load / maximum load",
            IsXLogarithmic = true,
            Lines = [.. Strategies.Select(strategy => new PlotLine(
                $"Strategy {(int)strategy}", [.. MetadataSizes.Select(size => ((double)size, figures.MeanOf(FormatCaseName(size, strategy)).Value)).Where(point => double.IsFinite(point.Value))]))],
        };
    }

    private static (Agreement, string) CheckRanking(ExperimentMetrics figures, int size)
    {
        var (one, two, three) = (GetMean(1), GetMean(2), GetMean(3));
        if (one.Count < 2 || two.Count < 2 || three.Count < 2)
        {
            return (Agreement.Unknown, "At least two clusters must be measured for each strategy.");
        }

        var isOrdered = three.Value > one.Value && one.Value > two.Value;
        var isSignificant = DiffersSignificantly(three, one) && DiffersSignificantly(one, two);
        return (isOrdered, isSignificant) switch
        {
            (true, true) => (Agreement.Yes, "Strategy 3 outperforms strategy 1, which outperforms strategy 2. Both differences exceed three standard errors."),
            (_, false) => (Agreement.Unknown, "Two strategies differ by less than three standard errors. Measure more clusters to rank them."),
            _ => (Agreement.No, "The measured ranking of the strategies differs from the published ranking."),
        };

        Mean GetMean(int strategy) => figures.MeanOf(FormatCaseName(size, (PartitionStrategy)strategy));

        static bool DiffersSignificantly(Mean left, Mean right) =>
            Math.Abs(left.Value - right.Value) > 3 * Math.Sqrt((left.StandardError * left.StandardError) + (right.StandardError * right.StandardError));
    }

    // The size counts tokens for strategy 1 and partitions for strategy 3. For strategy 2, a third of it is tokens.
    private static Scenario CreateScenario(int size, PartitionStrategy strategy, ulong seed)
    {
        var tokens = strategy == PartitionStrategy.RandomTokensEqualPartitions ? size / 3 / NodeCount : size / NodeCount;
        var partitions = strategy == PartitionStrategy.RandomTokensEqualPartitions ? size - (tokens * NodeCount) : size;
        return new Scenario
        {
            Name = "load",
            Seed = seed,
            Members = [.. Enumerable.Range(1, NodeCount).Select(number => new RingMember(new NodeId($"s{seed}-{number}"), tokens))],
            Ring = new RingOptions(strategy, partitions),
            Node = new() { Quorum = new Quorum(3, 2, 2) },
        };
    }

    private static string FormatCaseName(int size, PartitionStrategy strategy) => $"{size} entries, strategy {(int)strategy}";
}
