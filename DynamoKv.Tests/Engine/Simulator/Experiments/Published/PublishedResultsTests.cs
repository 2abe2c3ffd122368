using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Published;

namespace DynamoKv.Tests.Experiments.Published;

/// <summary>
/// Runs short, fixed-seed versions of the experiments that reproduce published results. The full versions are run
/// manually (docs/experiment/published-results.md).
/// </summary>
public sealed class PublishedResultsTests
{
    [Fact]
    public void Reproduces_table_4_of_the_PBS_paper()
    {
        var report = RunExperiment(new BoundedStaleness(120));

        Assert.Equal(24 * 6, report.Rows.Length);
        AssertNoRowDisagrees(report);
        var fresh = report.Rows.Where(row => row.What.Contains("fresh reads after", StringComparison.Ordinal)).ToArray();
        Assert.Equal(24 * 4, fresh.Length);
        Assert.All(fresh, row => Assert.Equal(Agreement.Yes, row.Agrees));
        Assert.Contains(report.Rows, row => row.What.StartsWith("WAN R=1 W=1", StringComparison.Ordinal) && row.Trials == 120);
        Assert.Equal(4, report.Plots.Length);
    }

    [Fact]
    public void Staleness_curves_match_the_analytical_solution()
    {
        var report = RunExperiment(new ExponentialForm(400));

        Assert.Equal(40, report.Rows.Length);
        Assert.Equal(Agreement.Yes, report.Agrees);
    }

    [Slow]
    [Fact]
    public void Read_inversion_rates_match_the_reference_values()
    {
        var report = RunExperiment(new Inversion(1500));

        Assert.Equal(Agreement.Yes, report.Agrees);
        Assert.Equal(["0.0607", "0.0014", "0"], report.Rows.Select(row => row.Independent));
        Assert.Equal("0", report.Rows[2].Measured);
    }

    [Fact]
    public void Last_write_wins_loses_set_additions_but_dotted_version_vectors_do_not()
    {
        var report = RunExperiment(new LastWriteWinsLoss(1, 300));

        Assert.Equal([Agreement.Yes, Agreement.Yes], report.Rows.Select(row => row.Agrees));
        Assert.Equal(6, Assert.Single(report.Plots).Lines[0].Points.Length);
    }

    [Slow]
    [Fact]
    public void Partitioning_strategy_3_balances_load_better_than_strategies_1_and_2()
    {
        var report = RunExperiment(new PartitionStrategies(3, 900));

        AssertNoRowDisagrees(report);
        var means = report.Rows.Select(row => double.Parse(row.Measured, System.Globalization.CultureInfo.InvariantCulture)).Chunk(3).ToArray();
        Assert.All(means, one => Assert.True(one[2] > one[0] && one[2] > one[1], string.Join(' ', one)));
    }

    [Fact]
    public void Vector_clocks_match_figure_3_of_the_Dynamo_paper()
    {
        var report = RunExperiment(new FigureThree());

        Assert.Equal(14, report.Rows.Length);
        Assert.Equal(Agreement.Yes, report.Agrees);
    }

    [Slow]
    [Fact]
    public void Gossip_round_count_matches_an_independent_simulation() =>
        Assert.Equal(Agreement.Yes, RunExperiment(new GossipRounds(6, 100)).Agrees);

    [Slow]
    [Fact]
    public void Ring_ownership_and_availability_match_the_formulas()
    {
        Assert.Equal(Agreement.Yes, RunExperiment(new RingShares(60)).Agrees);
        Assert.Equal(Agreement.Yes, RunExperiment(new AvailabilityTails(200)).Agrees);
    }

    [Slow]
    [Fact]
    public void Plots_show_the_same_predictions_and_measurements_as_the_table() => Assert.All<IExperiment>(
        [new Inversion(100), new GossipRounds(3, 10), new RingShares(3), new AvailabilityTails(10)],
        experiment =>
        {
            var report = RunExperiment(experiment);
            var plotted = report.Plots.SelectMany(plot => plot.Lines[0].Points.Zip(
                plot.Lines[1].Points,
                (predicted, measured) => (ResultRowBuilder.FormatNumber(predicted.Y), ResultRowBuilder.FormatNumber(measured.Y))));

            Assert.Equal(report.Rows.Select(row => (row.Independent, row.Measured)).Order(), plotted.Order());
            Assert.All(experiment.Conclude(new Dictionary<int, string>()).Plots, plot =>
            {
                Assert.Empty(plot.Lines[1].Points);
                Assert.DoesNotContain("NaN", plot.ToSvg(), StringComparison.Ordinal);
            });
        });

    [Fact]
    public void Every_experiment_has_a_unique_name_a_claim_and_a_source()
    {
        var all = PublishedResults.Of(ExperimentSize.Full);

        Assert.Equal(all.Length, all.Select(one => one.Name).Distinct().Count());
        Assert.All(all, one => Assert.True(one.Claim.EndsWith('.') && one.Source.Length > 0 && one.Title.Length > 0 && one.Parts.Length > 0, one.Name));
        Assert.All(all, one => Assert.Equal(Enumerable.Range(0, one.Parts.Length), one.Parts.Select(part => part.Number)));
        Assert.Null(PublishedResults.Find("there-is-none", ExperimentSize.Quick));
    }

    [Fact]
    public void Full_size_PBS_experiment_runs_100000_operations_per_curve() =>
        Assert.All(
            PublishedResults.Find("pbs-table-4", ExperimentSize.Full)!.Parts.GroupBy(part => part.Case),
            // Each trial is one write and four reads.
            curve => Assert.Equal(100_000, curve.Sum(part => part.Trials) * 5));

    [Slow]
    [Fact]
    public void Report_is_inconclusive_when_some_results_are_missing()
    {
        var experiment = new AvailabilityTails(600);
        var lines = experiment.Parts.ToDictionary(part => part.Number, part => experiment.Run(part, TestContext.Current.CancellationToken));
        var reversed = new Dictionary<int, string>(lines.Reverse());

        Assert.Equal(experiment.Conclude(lines).Rows, experiment.Conclude(reversed).Rows);
        Assert.Equal(Agreement.Unknown, experiment.Conclude(new Dictionary<int, string> { [0] = lines[0] }).Agrees);
        Assert.Equal(lines[1], experiment.Run(experiment.Parts[1], TestContext.Current.CancellationToken));
    }

    [Fact]
    public void Experiments_honor_cancellation()
    {
        using var stop = new CancellationTokenSource();
        stop.Cancel();

        Assert.All(
            PublishedResults.Of(ExperimentSize.Full).Where(one => one.Name is not "figure-3"),
            one => Assert.Throws<OperationCanceledException>(() => one.Run(one.Parts[0], stop.Token)));
    }

    private static ExperimentReport RunExperiment(IExperiment experiment) =>
        experiment.Conclude(experiment.Parts.ToDictionary(part => part.Number, part => experiment.Run(part, TestContext.Current.CancellationToken)));

    private static void AssertNoRowDisagrees(ExperimentReport report) =>
        Assert.True(report.Rows.All(row => row.Agrees != Agreement.No), string.Join('\n', report.Rows.Where(row => row.Agrees == Agreement.No)));
}
