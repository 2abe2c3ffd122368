using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Staleness;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Experiments.Published;

/// <summary>
/// Compares predicted and measured staleness, in time and in versions, for user-supplied latencies. Uses only the
/// scenario's quorum, message latencies and sweep.
/// </summary>
internal sealed class OwnStaleness : PublishedExperiment
{
    private const int TrialsPerPart = 2000;
    private const int ModelTrialsPerMeasuredTrial = 10;
    private const int GridPoints = 40;
    private const int VersionsPerKey = 3;
    private const int PilotTrials = 50_000; // The number of model trials used to choose the read delays.

    private static readonly double[] FreshnessTargets = [0.9, 0.99, 0.999];

    private readonly ScenarioFile _file;
    private readonly int _trials;
    private readonly ImmutableArray<Cell> _cells;

    /// <summary>Creates the experiment, which writes <paramref name="trials"/> keys for each quorum.</summary>
    public OwnStaleness(ScenarioFile file, int trials)
    {
        ArgumentNullException.ThrowIfNull(file);
        (_file, _trials) = (file, trials);
        // The model distinguishes quorums only by N, R and W.
        _cells = [.. SweepCells.Of(file).Select(CreateCell).DistinctBy(cell => cell.Name)];
    }

    /// <inheritdoc/>
    public override string Name => $"pbs-{_file.Name}";

    /// <inheritdoc/>
    public override string Title => $"Bounded staleness for {_file.Name}";

    /// <inheritdoc/>
    public override string Claim =>
        "Measures how long a write takes to become visible to reads, and how many versions a stale read lags behind. "
        + "Each trial makes sequential writes and then reads the key, with no repair and no faults.";

    /// <inheritdoc/>
    public override string Source => "The staleness model from Bailis et al., VLDB 2012, evaluated with the scenario's message latencies";

    /// <inheritdoc/>
    public override string? Setup => ScenarioWriter.Write(_file with { Title = "", Summary = "", Explanation = "" });

    /// <inheritdoc/>
    protected override IEnumerable<(string Case, ulong Seed, int Trials)> Plan() =>
        _cells.SelectMany((cell, index) => Cut(cell.Name, 1 + (1000 * (ulong)index), _trials, TrialsPerPart));

    /// <inheritdoc/>
    protected override void Measure(ExperimentPart part, ExperimentMetrics figures, CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(part);
        ArgumentNullException.ThrowIfNull(figures);
        var cell = _cells.Single(cell => cell.Name == part.Case);
        var plan = new StalenessPlan
        {
            Scenario = StalenessPlan.ModelCluster(cell.Quorum, cell.Network, part.Seed),
            Trials = part.Trials,
            ReadAfter = [.. cell.ReadDelays.Select(TimeSpan.FromMilliseconds)],
            Versions = VersionsPerKey,
        };
        var measured = StalenessExperiment.Measure(plan, new MemoryStoreFactory(), stop);
        var model = cell.SimulateModel(ModelTrialsPerMeasuredTrial * part.Trials, part.Seed);
        for (var point = 0; point < cell.ReadDelays.Length; point++)
        {
            figures.Count($"{cell.Name} fresh {point}", measured.Fresh[point]);
            figures.Count($"{cell.Name} model {point}", model.FreshAfter(cell.ReadDelays[point]));
        }

        for (var point = 0; point <= GridPoints; point++)
        {
            figures.Count($"{cell.Name} grid {point}", model.FreshAfter(cell.GetGridTime(point)));
        }

        for (var back = 1; back < VersionsPerKey; back++)
        {
            figures.Count($"{cell.Name} within {back}", measured.Within[back]);
            figures.Count($"{cell.Name} model within {back}", model.Within[back]);
        }

        figures.Add($"{cell.Name} read", Tail.Of(measured.Reads.AsSpan(), GetTailCapacity(_trials * cell.ReadDelays.Length)));
        figures.Add($"{cell.Name} write", Tail.Of(measured.Writes.AsSpan(), GetTailCapacity(_trials * VersionsPerKey)));
    }

    /// <inheritdoc/>
    protected override IEnumerable<ResultRow> Rows(ExperimentMetrics figures)
    {
        foreach (var cell in _cells)
        {
            for (var point = 0; point < cell.ReadDelays.Length; point++)
            {
                var when = point == 0 ? "immediately after a write" : $"after {ResultRowBuilder.FormatNumber(cell.ReadDelays[point], "0.###")} ms";
                yield return ResultRowBuilder.CompareProportion(
                    $"{cell.Name}: fraction of fresh reads {when}", figures.Share($"{cell.Name} model {point}"),
                    figures.Share($"{cell.Name} fresh {point}"));
            }

            for (var back = 1; back < VersionsPerKey; back++)
            {
                yield return ResultRowBuilder.CompareProportion(
                    $"{cell.Name}: fraction of immediate reads that return one of the last {back + 1} versions",
                    figures.Share($"{cell.Name} model within {back}"), figures.Share($"{cell.Name} within {back}"));
            }

            yield return TailLatencyComparison.Compare($"{cell.Name}: p99.9 read latency (ms)", cell.PredictedReadLatency, PilotTrials, figures.TailOf($"{cell.Name} read"));
            yield return TailLatencyComparison.Compare($"{cell.Name}: p99.9 write latency (ms)", cell.PredictedWriteLatency, PilotTrials, figures.TailOf($"{cell.Name} write"));
        }
    }

    /// <inheritdoc/>
    protected override IEnumerable<Plot> Plots(ExperimentMetrics figures)
    {
        if (_cells.All(cell => cell.ReadDelays.Length == 1))
        {
            yield break; // All reads are fresh immediately, so there is nothing to plot.
        }

        yield return new Plot
        {
            Title = $"Predicted and measured fraction of fresh reads for {_file.Name}",
            XLabel = "Time since the write was acknowledged (ms)",
            YLabel = "Fraction of fresh reads",
            YRange = (0, 1),
            Lines =
            [
                .. _cells.Where(cell => cell.ReadDelays.Length > 1).SelectMany(cell => FreshnessPlotLines.Create(
                    cell.Name,
                    Enumerable.Range(0, GridPoints + 1).Select(point => (cell.GetGridTime(point), figures.Share($"{cell.Name} grid {point}"))),
                    cell.ReadDelays.Select((time, point) => (time, figures.Share($"{cell.Name} fresh {point}"))))),
            ],
        };
    }

    // The cell name lists N, R and W, followed by any other swept settings.
    private static Cell CreateCell(SweepCell swept)
    {
        var scenario = swept.File.ToScenario();
        var quorum = new Quorum(scenario.Node.Quorum.N, scenario.Node.Quorum.R, scenario.Node.Quorum.W);
        var others = swept.Values.Where(
            one => !one.Path.StartsWith("cluster.quorum", StringComparison.OrdinalIgnoreCase))
            .Select(one => $", {one.Path[(one.Path.LastIndexOf('.') + 1)..]} = {one.Value}");
        return new Cell($"N={quorum.N} R={quorum.R} W={quorum.W}{string.Concat(others)}", quorum, new NetworkOptions { Latency = scenario.Network.Latency, Legs = scenario.Network.Legs });
    }

    private static int GetTailCapacity(int count) => (int)Math.Ceiling(count * (1 - TailLatencyComparison.TargetQuantile) * 1.5) + 16;

    private sealed class Cell
    {
        private readonly Lazy<(ImmutableArray<double> Times, double Reads, double Writes)> _pilotResults;

        public Cell(string name, Quorum quorum, NetworkOptions network)
        {
            (Name, Quorum, Network) = (name, quorum, network);
            _pilotResults = new(() =>
            {
                var model = SimulateModel(PilotTrials, seed: 1);
                var times = FreshnessTargets.Select(
                    share => Math.Ceiling(Math.Max(0, model.FreshFrom.Quantile(share)) * 1000) / 1000);
                var (reads, writes) = (model.Reads.Quantile(TailLatencyComparison.TargetQuantile), model.Writes.Quantile(TailLatencyComparison.TargetQuantile));
                return ([.. times.Prepend(0).Distinct()], reads, writes);
            });
        }

        public string Name { get; }

        public Quorum Quorum { get; }

        public NetworkOptions Network { get; }

        /// <summary>The read delays in milliseconds: zero, and the predicted time to each freshness target.</summary>
        public ImmutableArray<double> ReadDelays => _pilotResults.Value.Times;

        public double PredictedReadLatency => _pilotResults.Value.Reads;

        public double PredictedWriteLatency => _pilotResults.Value.Writes;

        public double GetGridTime(int point) => ReadDelays[^1] * point / GridPoints;

        // An effectively infinite node count ensures that the coordinator is never a replica.
        public WarsResult SimulateModel(int trials, ulong seed) => WarsByLatency.Simulate(
            Network, new WarsTrials(Quorum, CoordinatorChoice.EntryNode, int.MaxValue), trials, new DeterministicRandom(seed).Stream("model"), VersionsPerKey);
    }
}
