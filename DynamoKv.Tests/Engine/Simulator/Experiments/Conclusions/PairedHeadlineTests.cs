using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Experiments.Impact;

namespace DynamoKv.Tests.Experiments.Conclusions;

/// <summary>Tests the headline of real runs on tables with the rows W = 2 and W = 3.</summary>
public sealed class PairedHeadlineTests
{
    private static readonly SweepCell[] Cells =
        [.. SweepCells.Of(ImpactScenario.Read("sweep: { cluster.quorum.w: [2, 3] }"))];

    [Fact]
    public void States_the_value_of_both_sides() => Assert.Equal(
        "With W = 3, 62% of writes fail in the simulation, and 60% on real processes, against 0% with W = 2.",
        Write(Failed(0), Failed(0), Failed(0.62), Failed(0.6)));

    [Fact]
    public void States_harm_that_only_real_processes_had() => Assert.Equal(
        "With W = 3, 60% of writes fail on real processes, and 0% in the simulation, against 0% with W = 2.",
        Write(Failed(0), Failed(0), Failed(0), Failed(0.6)));

    [Fact]
    public void Covers_the_red_rows_of_both_sides() => Assert.Equal(
        "With W = 3, 62% of writes fail in the simulation, and 0% on real processes, against 0% and 9% with W = 2.",
        Write(Failed(0), Failed(0.09), Failed(0.62), Failed(0)));

    [Fact]
    public void Does_not_give_a_number_for_an_unknown_value() => Assert.Equal(
        "With W = 3, 5% of reads are stale in the simulation, but this is unknown on real processes, "
        + "against 0% with W = 2.",
        Write(Failed(0), Failed(0), new(Harm.StaleReads) { Value = 0.05 }, new(Harm.StaleReads) { Note = "unknown" }));

    [Fact]
    public void Says_that_neither_side_had_harm() => Assert.StartsWith(
        "No column differs significantly between the rows on real processes in 1 seed. "
        + "In the simulation and on real processes, no request failed",
        Write(Failed(0), Failed(0), Failed(0), Failed(0)), StringComparison.Ordinal);

    private static ImpactValue Failed(double share) => new(Harm.FailedWrites) { Value = share };

    private static string Write(params ImpactValue[] rows) =>
        PairedConclusion.Create([.. rows.Select(CreateRow)], isComplete: true)!.Headline;

    private static SweepCellReport CreateRow(ImpactValue value, int row) => new(Cells[row / 2].Values, 1, 1, [])
    {
        Impact = new ImpactRow(Cells[row / 2], new CellImpact { Runs = 1 })
        {
            IsReal = row % 2 == 1,
            Values = [.. ImpactColumns.All.Select(harm => harm == value.Harm ? value : new(harm) { Value = 0 })],
        },
    };
}
