using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Staleness;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Experiments.Published;

/// <summary>Compares measured staleness with the closed-form solution for exponential write delays.</summary>
/// <param name="trials">The number of writes per quorum configuration. Each key is read at 20 delays.</param>
internal sealed class ExponentialForm(int trials) : PublishedExperiment
{
    private const double RatePerMillisecond = 0.1;
    private const int ReadDelayCount = 20;
    private const int TrialsPerPart = 1000;

    private static readonly ImmutableArray<(int R, int W)> Quorums = [(1, 1), (2, 1)];

    /// <inheritdoc/>
    public override string Name => "exponential-closed-form";

    /// <inheritdoc/>
    public override string Title => "Staleness compared with a closed-form solution";

    /// <inheritdoc/>
    public override string Claim =>
        "If write delays are exponentially distributed (mean 10 ms) and all other messages arrive instantly, a read that starts "
        + "t ms after a write is acknowledged is stale with probability C(N-W,R)/C(N,R) × exp(-tR/10).";

    /// <inheritdoc/>
    public override string Source => "Exact calculation based on Bailis et al., VLDB 2012, sections 3 and 4";

    /// <inheritdoc/>
    protected override IEnumerable<(string Case, ulong Seed, int Trials)> Plan() =>
        Quorums.SelectMany((quorum, index) => Cut($"R={quorum.R} W={quorum.W}", 1 + (1000 * (ulong)index), trials, TrialsPerPart));

    /// <inheritdoc/>
    protected override void Measure(ExperimentPart part, ExperimentMetrics figures, CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(part);
        ArgumentNullException.ThrowIfNull(figures);
        var (r, w) = Quorums.Single(candidate => $"R={candidate.R} W={candidate.W}" == part.Case);
        var set = new LatencySet("only W", LegDistribution.Exponential(RatePerMillisecond), LegDistribution.None, LegDistribution.None, LegDistribution.None);
        var result = StalenessExperiment.Measure(
            new StalenessPlan
            {
                Scenario = StalenessPlan.ModelCluster(new Quorum(3, r, w), new NetworkOptions { Legs = set.ToLegs() }, part.Seed),
                Trials = part.Trials,
                ReadAfter = [.. Enumerable.Range(0, ReadDelayCount).Select(point => TimeSpan.FromMilliseconds(GetReadDelay(point)))],
            },
            new MemoryStoreFactory(),
            stop);
        for (var point = 0; point < ReadDelayCount; point++)
        {
            figures.Count($"{part.Case} {point}", result.Fresh[point]);
        }
    }

    /// <inheritdoc/>
    protected override IEnumerable<ResultRow> Rows(ExperimentMetrics figures) =>
        from quorum in Quorums
        from point in Enumerable.Range(0, ReadDelayCount)
        select ResultRowBuilder.CompareProportion(
            $"R={quorum.R} W={quorum.W}: fraction of fresh reads after {GetReadDelay(point)} ms", null,
            ExpectedFreshFraction(quorum, GetReadDelay(point)), figures.Share($"R={quorum.R} W={quorum.W} {point}"));

    /// <inheritdoc/>
    protected override IEnumerable<Plot> Plots(ExperimentMetrics figures)
    {
        yield return new Plot
        {
            Title = "Fresh reads: closed-form prediction and measured values",
            XLabel = "Time since the write was acknowledged (ms)",
            YLabel = "Fraction of fresh reads",
            Lines = [.. Quorums.SelectMany(quorum => BuildPlotLines(quorum, figures))],
        };
    }

    private static IEnumerable<PlotLine> BuildPlotLines((int R, int W) quorum, ExperimentMetrics figures)
    {
        var points = Enumerable.Range(0, ReadDelayCount).ToArray();
        yield return new PlotLine($"R={quorum.R}, predicted", [.. points.Select(point => (GetReadDelay(point), ExpectedFreshFraction(quorum, GetReadDelay(point))))]);
        yield return new PlotLine($"R={quorum.R}, measured", [.. points.Select(point => (GetReadDelay(point), figures.Share($"R={quorum.R} W={quorum.W} {point}").Share))])
        {
            IsMarksOnly = true,
            Spreads = [.. points.Select(point => figures.Share($"R={quorum.R} W={quorum.W} {point}").Wilson())],
        };
    }

    private static double GetReadDelay(int point) => 2.0 * point;

    private static double ExpectedFreshFraction((int R, int W) quorum, double time) =>
        1 - ClosedForms.StaleAfter(3, quorum.R, quorum.W, RatePerMillisecond, time);
}
