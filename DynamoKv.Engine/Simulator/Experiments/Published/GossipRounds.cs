using System.Collections.Concurrent;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Experiments.Published;

/// <summary>
/// Measures how many gossip periods a new heartbeat takes to reach every node (Dynamo paper, section 4.8).
/// </summary>
/// <param name="rumors">The number of heartbeats to track for each cluster size.</param>
/// <param name="largest">The largest cluster size: 10, 100 or 1,000 nodes.</param>
internal sealed class GossipRounds(int rumors, int largest) : PublishedExperiment
{
    private const int RumorsPerPart = 20;
    private const int LargeClusterRumorsPerPart = 4; // Simulating gossip among 1,000 nodes is slow.
    private static readonly TimeSpan GossipPeriod = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan SettlingTime = TimeSpan.FromSeconds(5);

    private static readonly ImmutableArray<(int Nodes, string Published)> Sizes = [(10, "3.4"), (100, "6.5"), (1000, "9.2")];

    private readonly ConcurrentDictionary<int, double> _predictions = new();

    /// <inheritdoc/>
    public override string Name => "gossip-rounds";

    /// <inheritdoc/>
    public override string Title => "Time for gossip to reach every node";

    /// <inheritdoc/>
    public override string Claim =>
        "With synchronized rounds, push-pull gossip reaches every node in clusters of 10, 100 and 1,000 nodes in 3.4, 6.5 "
        + "and 9.2 rounds on average. When each node gossips on its own schedule, fewer rounds are needed.";

    /// <inheritdoc/>
    public override string Source =>
        "An independent simulation for synchronized rounds, and a simple standalone model for unsynchronized rounds";

    /// <inheritdoc/>
    protected override IEnumerable<(string Case, ulong Seed, int Trials)> Plan() =>
        Sizes.Where(size => size.Nodes <= largest).SelectMany(size => size.Nodes < 1000
            ? Cut(FormatCaseName(size.Nodes), 1, rumors, RumorsPerPart)
            : Cut(FormatCaseName(size.Nodes), 1, Math.Min(rumors, 10 * LargeClusterRumorsPerPart), LargeClusterRumorsPerPart));

    /// <inheritdoc/>
    protected override void Measure(ExperimentPart part, ExperimentMetrics figures, CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(part);
        ArgumentNullException.ThrowIfNull(figures);
        var nodes = Sizes.Single(size => FormatCaseName(size.Nodes) == part.Case).Nodes;
        using var run = new SimulationRun(CreateScenario(nodes, part.Seed), new MemoryStoreFactory(), new RunOptions { IsTracing = false });
        var random = new DeterministicRandom(part.Seed).Stream("whose heartbeat");
        run.RunUntil(run.Now + SettlingTime);
        for (var rumor = 0; rumor < part.Trials; rumor++)
        {
            run.RunUntil(run.Now + (GossipPeriod * (1 + random.NextDouble())));
            figures.Add(part.Case, MeasurePropagationPeriods(run, run.Nodes[random.NextInt32(nodes)], stop));
        }
    }

    /// <inheritdoc/>
    protected override IEnumerable<ResultRow> Rows(ExperimentMetrics figures) =>
        Sizes.Where(size => Parts.Any(part => part.Case == FormatCaseName(size.Nodes))).Select(size => ResultRowBuilder.CompareMean(
        $"{FormatCaseName(size.Nodes)}: gossip rounds to reach every node", size.Published,
        PredictRounds(size.Nodes),
        figures.MeanOf(FormatCaseName(size.Nodes))));

    /// <inheritdoc/>
    protected override IEnumerable<Plot> Plots(ExperimentMetrics figures)
    {
        yield return ReferencePlot.Create(
            "Rounds of unsynchronized gossip to reach every node", "Cluster size", "Gossip rounds",
            [
                .. Sizes.Where(size => size.Nodes <= largest).Select(size => new ReferencePlot.ComparedCase(
                    FormatCaseName(size.Nodes), PredictRounds(size.Nodes), figures.MeanOf(FormatCaseName(size.Nodes)))),
            ]);
    }

    // The model is itself a simulation, and both the table and the plot need it for every progress report.
    private double PredictRounds(int nodes) =>
        _predictions.GetOrAdd(nodes, count => GossipModel.EstimateMeanPeriods(count, count < 1000 ? 4000 : 400));

    private static double MeasurePropagationPeriods(SimulationRun run, NodeId source, CancellationToken stop)
    {
        var heartbeat = GetHeartbeat(run, source, source) + 1;
        while (GetHeartbeat(run, source, source) < heartbeat)
        {
            run.RunUntil(run.Now + PollInterval);
        }

        var startedAt = run.Now; // Start and end times are both accurate to one polling interval.
        List<NodeId> uninformed = [.. run.Nodes.Where(node => node != source)];
        while (uninformed.Count > 0)
        {
            stop.ThrowIfCancellationRequested();
            run.RunUntil(run.Now + PollInterval);
            for (var last = uninformed.Count - 1; last >= 0; last--)
            {
                if (GetHeartbeat(run, uninformed[last], source) < heartbeat)
                {
                    break; // Keep waiting if any node has not seen the heartbeat.
                }

                uninformed.RemoveAt(last);
            }
        }

        return (run.Now - startedAt) / GossipPeriod;
    }

    private static long GetHeartbeat(SimulationRun run, NodeId observer, NodeId subject) =>
        run.Inspect(observer)!.Membership.Members.First(member => member.Record.Id == subject).Heartbeat;

    private static Scenario CreateScenario(int nodes, ulong seed) => new()
    {
        Name = "gossip",
        Seed = seed,
        Members = [.. Enumerable.Range(1, nodes).Select(number => new RingMember(new NodeId($"node-{number}"), 1))],
        Node = new NodeOptions { Gossip = new GossipOptions { Every = GossipPeriod } },
    };

    private static string FormatCaseName(int nodes) => $"{nodes} nodes";
}
