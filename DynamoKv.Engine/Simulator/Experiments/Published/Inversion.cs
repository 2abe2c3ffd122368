using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Staleness;
using DynamoKv.Engine.Scenarios.Reports;

namespace DynamoKv.Engine.Experiments.Published;

/// <summary>
/// Measures new/old inversions, in which a later read returns an older value. They show that overlapping quorums are
/// not atomic without synchronous read repair.
/// </summary>
/// <param name="trials">The number of trials per case.</param>
internal sealed class Inversion(int trials) : PublishedExperiment
{
    private const int TrialsPerPart = 5000;

    private static readonly ImmutableArray<(string Case, double Write, ReadRepairMode Repair, double Known)> Cases =
    [
        ("writes of 10 ms, the rest 1 ms", 10, ReadRepairMode.Off, 0.0607),
        ("all legs 1 ms", 1, ReadRepairMode.Off, 0.00144),
        ("writes of 10 ms, reads repair before they answer", 10, ReadRepairMode.Sync, 0),
    ];

    /// <inheritdoc/>
    public override string Name => "new-old-inversion";

    /// <inheritdoc/>
    public override string Title => "New/old inversion with N = 3 and R = W = 2";

    /// <inheritdoc/>
    public override string Claim =>
        "While a write is in progress, one read can return the new value and the next read the old value. This happens in "
        + "6.07% of trials with slow writes, in 0.144% with fast writes, and never with synchronous read repair.";

    /// <inheritdoc/>
    public override string Source => "An independent simulation with exponentially distributed message delays";

    /// <inheritdoc/>
    protected override IEnumerable<(string Case, ulong Seed, int Trials)> Plan() =>
        Cases.SelectMany((one, index) => Cut(one.Case, 1 + (1000 * (ulong)index), trials, TrialsPerPart));

    /// <inheritdoc/>
    protected override void Measure(ExperimentPart part, ExperimentMetrics figures, CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(part);
        ArgumentNullException.ThrowIfNull(figures);
        var (_, write, repair, _) = Cases.Single(one => one.Case == part.Case);
        figures.Count(part.Case, new InversionTrials(LatencySet.Exponential(part.Case, write, 1), repair, part.Seed, part.Trials).CountInversions(stop));
    }

    /// <inheritdoc/>
    protected override IEnumerable<ResultRow> Rows(ExperimentMetrics figures) =>
        Cases.Select(one => ResultRowBuilder.CompareProportion(FormatLabel(one.Write, one.Repair), null, one.Known, figures.Share(one.Case)));

    /// <inheritdoc/>
    protected override IEnumerable<Plot> Plots(ExperimentMetrics figures)
    {
        yield return ReferencePlot.Create(
            "New/old inversions", "Mean write delay", "Fraction of trials with an inversion",
            [
                .. Cases.Select(one => new ReferencePlot.ComparedCase(
                    ResultRowBuilder.FormatNumber(one.Write) + (one.Repair == ReadRepairMode.Sync ? " ms, read repair" : " ms"),
                    one.Known, figures.Share(one.Case))),
            ]);
    }

    // Stored results are keyed by case name, so the display label is built separately.
    private static string FormatLabel(double write, ReadRepairMode repair) => FormattableString.Invariant(
        $"Inversion rate with {write} ms write delays, 1 ms other delays and {(repair == ReadRepairMode.Sync ? "synchronous" : "no")} read repair");
}
