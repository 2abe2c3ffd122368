using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Timelines.ByNode;
using DynamoKv.Engine.Scenarios;
using static DynamoKv.Engine.Experiments.Timelines.RunPeriod;
using static DynamoKv.Tests.UI.Experiments.Bundled.BundledExperiment;

namespace DynamoKv.Tests.UI.Experiments.Bundled;

/// <summary>
/// Checks the explanations of the cards, the claims in the notes on the Dynamo paper, and the gallery's data file.
/// Cells are numbered in sweep order.
/// </summary>
[Slow]
public sealed class BundledExperimentTests
{
    private const string Success = "operations_done";

    /// <summary>A share of failed requests that the requests in flight at a crash cannot reach.</summary>
    private const double ManyFailures = 0.02;

    private static IEnumerable<BundledExperiment> Questions => BundledExperiment.All.Where(one => one.Folder == "questions");

    [Fact]
    public void The_manual_shows_the_current_impact_table_of_its_example()
    {
        // The manual's table has all of the file's seeds, but the shared results have only the first few.
        var conclusion = ExpectedPageResults.Run(Find("a-node-crashes").Scenario).Conclude();
        var expected =
            from row in conclusion.Table.Rows
            let cells = conclusion.Table.Columns.Select(column => new ImpactCell(row, column).Lines)
            let texts = cells.Select(lines => string.Join(", ", lines.Select(line => line.Text)))
            select $"| {row.Cell.Label.ToUpperInvariant()} | {string.Join(" | ", texts)} |";

        var page = File.ReadAllLines(Repository.GetPath("docs/experiment/ask-a-question.md"));

        Assert.Equal(expected, page.Where(line => line.StartsWith("| W = ", StringComparison.Ordinal)));
        Assert.All(
            [conclusion.Headline, .. conclusion.Findings],
            quoted => Assert.Contains(page, line => line.Contains($"\"{quoted}\"", StringComparison.Ordinal)));
    }

    [Fact]
    public void Every_question_uses_the_protocol_of_real_nodes() =>
        Assert.All(Questions, one => Assert.Equal(ProtocolProfile.Production, one.Scenario.Cluster.Profile));

    [Fact]
    public void Every_question_settles_until_the_replicas_are_in_sync() => ProblemAssert.None(
        from question in Questions
        from row in question.Table.Rows
        where row[Harm.Recovery].Value is null
        select $"{question.Scenario.Name}: {row[Harm.Recovery].Amount}");

    [Fact]
    public void Every_question_leaves_space_for_the_impact_table() => Assert.All(Questions, question =>
        Assert.InRange(question.Scenario.Charts.Length, 1, question.Results.Cells.Length > 3 ? 1 : 2));

    [Fact]
    public void A_card_that_shows_a_time_series_charts_only_metrics_over_time() => Assert.All(
        BundledExperiment.All.Where(one => one.Folder != "experiments").SelectMany(one => one.Scenario.Charts),
        chart => Assert.NotNull(FindMetric(chart) ?? NodeMetricCatalog.Find(chart)));

    [Fact]
    [Explains("a-node-crashes")]
    public void A_crash_makes_many_requests_fail_only_with_W_3()
    {
        var crash = Find("a-node-crashes");

        AssertHigher(crash.Measure(1, Success, During), crash.Measure(2, Success, During), 0.1);
        Assert.All([0, 1], cell => Assert.InRange(crash.Measure(cell, Success, During).Min(), 0.98, 1));
    }

    [Fact]
    [Explains("a-node-crashes")]
    public void With_R_1_reads_are_stale_unless_W_is_3()
    {
        var crash = Find("a-node-crashes");

        Assert.All([0, 1], cell => Assert.True(crash.GetImpact(cell, Harm.StaleReads) > 0));
        Assert.Equal(0, crash.GetImpact(2, Harm.StaleReads));
    }

    [Fact]
    [Explains("two-disks-fail")]
    public void Two_lost_disks_lose_data_with_two_replicas_and_fail_requests_with_three()
    {
        var disks = Find("two-disks-fail");

        Assert.True(disks.GetImpact(0, Harm.LostWrites) > 0);
        Assert.All([1, 2], cell => Assert.Equal(0, disks.GetImpact(cell, Harm.LostWrites)));
        Assert.All([0, 1], cell => Assert.InRange(disks.GetImpact(cell, Harm.FailedWrites), ManyFailures, 1));
        Assert.InRange(disks.GetImpact(2, Harm.FailedWrites), 0, ManyFailures);
    }

    [Fact]
    [Explains("which-quorums")]
    public void A_quorum_of_3_fails_and_quorums_that_do_not_overlap_are_stale()
    {
        var quorums = Find("which-quorums");

        Assert.All(quorums.Results.Cells, (results, cell) =>
        {
            var quorum = results.Cell.File.Cluster.Node.Quorum;
            Assert.Equal(quorum.R == 3, quorums.GetImpact(cell, Harm.FailedReads) > ManyFailures);
            Assert.Equal(quorum.W == 3, quorums.GetImpact(cell, Harm.FailedWrites) > ManyFailures);
            Assert.Equal(quorum.R + quorum.W <= quorum.N, quorums.GetImpact(cell, Harm.StaleReads) > 0);
        });
    }

    [Fact]
    [Explains("rolling-restart")]
    public void A_rolling_restart_makes_many_writes_fail_only_with_W_3()
    {
        var restart = Find("rolling-restart");

        Assert.All([0, 1], cell => Assert.InRange(restart.GetImpact(cell, Harm.FailedWrites), 0, ManyFailures));
        Assert.InRange(restart.GetImpact(2, Harm.FailedWrites), 0.2, 1);
    }

    [Fact]
    [Explains("the-network-splits")]
    public void A_sloppy_quorum_trades_fresh_reads_for_availability_in_a_partition()
    {
        var split = Find("the-network-splits");

        AssertHigher(split.Measure(1, Success, During), split.Measure(0, Success, During), 0.2);
        AssertHigher(split.Measure(1, "stale_reads", During), split.Measure(0, "stale_reads", During), 0.1);
        Assert.InRange(split.Measure(1, Success, 13..19).Min(), 1 - ManyFailures, 1);
    }

    [Fact]
    [Explains("one-node-is-slow")]
    public void A_slow_node_raises_the_tail_for_every_R_and_the_median_most_for_R_3()
    {
        var slow = Find("one-node-is-slow");

        Assert.All([0, 1, 2], cell => AssertHigher(
            slow.Measure(cell, "get_p999_ms", During), slow.Measure(cell, "get_p999_ms", Before)));
        AssertHigher(slow.Measure(2, "get_p999_ms", During), slow.Measure(0, "get_p999_ms", During));
        AssertHigher(slow.Measure(2, "get_p50_ms", During), slow.Measure(1, "get_p50_ms", During), 1);
    }

    [Fact]
    public void The_slow_node_is_the_busiest_in_every_run() => Assert.All(
        Find("one-node-is-slow").Results.Reports,
        row => Assert.Equal(["C"], NodeHotSpot.Find(row.Timeline.NodeRuns, NodeMetricCatalog.TimeBusy)!.Nodes));

    [Fact]
    [Explains("ask-every-replica")]
    public void Hedging_saves_capacity_without_the_stall()
    {
        var reads = Find("ask-every-replica");

        Assert.All(
            reads.Measure(0, "get_mean_ms", Before).Zip(reads.Measure(1, "get_mean_ms", Before)),
            seed => Assert.InRange(seed.First / seed.Second, 1.25, 10));
        AssertHigher(reads.Measure(1, Success, During), reads.Measure(2, Success, During));
        Assert.All([0, 1], cell => Assert.Equal(1, reads.Measure(cell, Success, During).Min()));
    }

    [Theory]
    [InlineData("a-node-returns")]
    [InlineData("admission-control")]
    [Explains("a-node-returns", "admission-control")]
    public void Limiting_handoff_protects_requests_but_delays_the_hints(string name)
    {
        var outage = Find(name);
        var last = outage.Results.Cells.Length - 1;

        Assert.All(Enumerable.Range(0, last), cell => AssertHigher(
            outage.Measure(cell, "put_p99_ms", After), outage.Measure(cell + 1, "put_p99_ms", After), 100));
        AssertHigher(outage.Measure(last, "pending_hints", After), outage.Measure(0, "pending_hints", After));
        Assert.InRange(
            GetRatio(outage.Measure(last, "put_p99_ms", After), outage.Measure(last, "put_p99_ms", Before)), 0.9, 1.1);
    }

    [Fact]
    [Explains("clients-retry")]
    public void Only_a_retry_budget_lets_the_cluster_recover()
    {
        var retry = Find("clients-retry");

        AssertHigher(retry.Measure(1, Success, After), retry.Measure(0, Success, After), 0.8);
        AssertHigher(retry.Measure(0, "attempts_an_operation"), retry.Measure(1, "attempts_an_operation"), 1);
    }

    [Fact]
    [Explains("a-data-center-is-lost")]
    public void Racks_keep_keys_available_when_a_data_center_is_lost()
    {
        var outage = Find("a-data-center-is-lost");

        AssertHigher(outage.Measure(1, Success, During), outage.Measure(0, Success, During));
        Assert.Equal(1, outage.Measure(1, Success, 11..19).Min());
        AssertHigher(outage.Measure(1, Success, 14..19), outage.Measure(0, Success, 14..19));
    }

    [Fact]
    [Explains("a-clock-is-wrong")]
    public void A_wrong_clock_causes_stale_reads_only_with_timestamps()
    {
        var skew = Find("a-clock-is-wrong");

        AssertHigher(skew.Measure(0, "stale_reads", During), skew.Measure(1, "stale_reads", During));
        Assert.Equal(0, skew.Measure(1, "stale_reads").Max());
    }

    [Fact]
    [Explains("a-clock-is-wrong")]
    public void Timestamps_lose_writes_where_vector_clocks_keep_siblings()
    {
        var skew = Find("a-clock-is-wrong");

        Assert.True(skew.GetImpact(0, Harm.LostWrites) > 0);
        Assert.Equal(0, skew.GetImpact(1, Harm.LostWrites));
        Assert.Equal(1, skew.Measure(0, "reads_with_one_version").Min());
        Assert.True(skew.Measure(1, "reads_with_one_version").Max() < 1);
    }

    [Fact]
    [Explains("a-node-joins")]
    public void A_fast_transfer_slows_requests_more_than_a_slow_one()
    {
        var join = Find("a-node-joins");

        AssertHigher(join.Measure(0, "put_mean_ms", After), join.Measure(1, "put_mean_ms", After));
        Assert.True(join.GetImpact(1, Harm.Recovery) > 2 * join.GetImpact(0, Harm.Recovery));
    }

    [Fact]
    [Explains("a-node-joins")]
    public void Clients_use_the_new_node_later_after_a_slow_transfer()
    {
        var firstRequests = SweepCells.Of(Find("a-node-joins").Scenario).Select(cell =>
        {
            using var run = new SimulationRun(cell.File.ToScenario(cell.File.Seed), new MemoryStoreFactory());
            run.RunUntil(Instant.After(cell.File.Until));
            return run.Log.Where(entry => entry.What is WorldEvent.ClientAsked { Operation.Entry.Value: "F" })
                .Select(entry => entry.At.SinceStart).DefaultIfEmpty(cell.File.Until).First();
        }).ToList();

        Assert.True(firstRequests[0] + TimeSpan.FromSeconds(5) < firstRequests[1], string.Join(", ", firstRequests));
    }

    [Fact]
    [Explains("a-rebuild-over-a-slow-link")]
    public void A_limit_on_recovery_lengthens_the_rebuild_but_reads_are_prompt_without_it()
    {
        var rebuild = Find("a-rebuild-over-a-slow-link");
        var times = rebuild.Table.Rows.Select(row => row.Impact!.BulkCopies!.Seconds).ToList();

        Assert.True(times[1] > 3 * times[0], string.Join(", ", times));
        Assert.All([0, 1], row => Assert.InRange(rebuild.GetImpact(row, Harm.ReadLatency), 8, 30));
    }

    [Fact]
    [Explains("mean-and-tail-latency")]
    public void Latency_follows_the_load_and_its_tail_is_several_times_the_mean()
    {
        var day = Find("mean-and-tail-latency");

        AssertHigher(day.Measure(0, "put_mean_ms", 5..10), day.Measure(0, "put_mean_ms", 13..17));
        AssertHigher(day.Measure(0, "put_mean_ms"), day.Measure(0, "get_mean_ms"));
        Assert.All(["get", "put"], kind => Assert.InRange(
            GetRatio(day.Measure(0, $"{kind}_p999_ms"), day.Measure(0, $"{kind}_mean_ms")), 4, 20));
    }

    [Fact]
    [Explains("write-buffering")]
    public void Buffering_halves_the_mean_but_lowers_the_tail_less_than_in_the_paper()
    {
        var buffer = Find("write-buffering");

        AssertHigher(buffer.Measure(0, "put_mean_ms"), buffer.Measure(1, "put_mean_ms"));
        Assert.InRange(GetRatio(buffer.Measure(0, "put_mean_ms"), buffer.Measure(1, "put_mean_ms")), 2, 5);
        Assert.InRange(GetRatio(buffer.Measure(0, "put_p999_ms"), buffer.Measure(1, "put_p999_ms")), 1.1, 2.5);
        Assert.True(
            GetRatio(buffer.Measure(0, "put_p999_ms"), buffer.Measure(1, "put_p999_ms"))
            < GetRatio(buffer.Measure(0, "put_mean_ms"), buffer.Measure(1, "put_mean_ms")));
    }

    [Fact]
    [Explains("nodes-out-of-balance")]
    public void Fewer_nodes_are_out_of_balance_at_high_load()
    {
        var day = Find("nodes-out-of-balance");

        AssertHigher(day.Measure(0, "nodes_out_of_balance", ^3..), day.Measure(0, "nodes_out_of_balance", 10..20));
    }

    [Fact]
    public void With_equal_metadata_strategy_3_balances_load_best_and_strategy_2_worst() => Assert.Equal(
        ["Strategy 2", "Strategy 1", "Strategy 3"],
        GalleryFile.FigureEightReport.Plots[0].Lines
            .OrderBy(line => line.Points.Average(point => point.Y)).Select(line => line.Name));

    [Fact]
    [Explains("three-ways-to-partition")]
    public void Strategy_3_balances_load_best_and_the_others_are_close()
    {
        var ring = new BundledExperiment("paper", "three-ways-to-partition");

        Assert.All([0, 1], cell => AssertHigher(ring.Measure(2, "load_balance"), ring.Measure(cell, "load_balance")));
        Assert.InRange(GetRatio(ring.Measure(0, "load_balance"), ring.Measure(1, "load_balance")), 0.9, 1.1);
    }

    [Theory]
    [InlineData("get_mean_ms")]
    [InlineData("put_mean_ms")]
    [InlineData("get_p999_ms")]
    [InlineData("put_p999_ms")]
    [Explains("client-or-server-coordination")]
    public void Client_driven_coordination_lowers_latency_by_less_than_half(string metric)
    {
        var table = Find("client-or-server-coordination");

        AssertHigher(table.Measure(0, metric), table.Measure(1, metric));
        Assert.InRange(GetRatio(table.Measure(0, metric), table.Measure(1, metric)), 1, 2);
    }

    [Fact]
    [Explains("versions-per-read")]
    public void Concurrent_writers_cause_siblings_with_or_without_a_crash()
    {
        const string OneVersion = "reads_with_one_version";
        var versions = Find("versions-per-read");

        Assert.All([Before, During], period =>
        {
            AssertHigher(versions.Measure(0, OneVersion, period), versions.Measure(1, OneVersion, period));
            Assert.InRange(versions.Measure(0, OneVersion, period).Min(), 0.99, 1);
        });
    }

    [Fact]
    public void No_experiment_has_a_model_warning() => ProblemAssert.None(
        from experiment in BundledExperiment.All
        from warning in experiment.Results.Reports.SelectMany(cell => cell.Warnings)
        select $"{experiment.Scenario.Name}: {warning}");

    [Fact]
    public void Every_question_has_a_card() => Assert.Equal(
        ReadScenarios("questions").Select(file => file.Name).Order(StringComparer.Ordinal),
        Questions.Select(one => one.Scenario.Name).Order(StringComparer.Ordinal));

    [Fact]
    public void The_gallery_file_matches_the_scenarios_and_their_results()
    {
        var (path, expected) = (Repository.GetPath(GalleryFile.Path), GalleryFile.Generate());
        if (Environment.GetEnvironmentVariable("DYNAMOKV_REWRITE") == "1")
        {
            File.WriteAllText(path, expected);
        }

        Assert.True(expected == File.ReadAllText(path), $"{GalleryFile.Path} is outdated. Run: {GalleryFile.RewriteCommand}");
    }

    private static IEnumerable<ScenarioFile> ReadScenarios(string folder) =>
        Directory.GetFiles(Repository.GetPath($"scenarios/{folder}"), "*.yaml").Order(StringComparer.Ordinal)
            .Select(path => ScenarioReader.Require(File.ReadAllText(path)));

    private static double GetRatio(double[] numerators, double[] denominators) => numerators.Sum() / denominators.Sum();
}
