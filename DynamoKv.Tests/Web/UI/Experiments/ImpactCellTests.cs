using Bunit;
using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Cli.Run;
using DynamoKv.Web.UI.Experiments.Page.Impact;
using DynamoKv.Web.UI.Experiments.Page.Report;
using DynamoKv.Web.UI.Experiments.Page.Setup;

namespace DynamoKv.Tests.UI.Experiments;

/// <summary>Tests the lines of the impact table's cells, their details, and the names of the rows.</summary>
public sealed class ImpactCellTests : ExperimentTestBase
{
    private const string Healthy = """
        dynamokv: 1
        name: cells
        until: 4s
        settle: 1s
        cluster: { nodes: 3, quorum: { n: 3, r: 1, w: 3, sloppy: false } }
        workload: { clients: auto, rate: { open: 20/s } }
        repeat: 2

        """;

    private const string Crash = "{ id: out, at: 1s, for: 2s, crash: { node: C } }";
    private const string Overlap = $"faults: [{{ id: skew, at: 0s, clock: {{ node: A, offset: 1ms }} }}, {Crash}]\n";
    private const string OverlapDetails = "From 1 to 3 s, A was using a wrong clock, and C was down.";

    [Fact]
    public void A_failure_shows_its_share_and_its_count_but_no_fault()
    {
        var row = Run(Overlap).Conclude().Table.Rows[0];

        var lines = new ImpactCell(row, Harm.FailedWrites).Lines.Select(line => line.Text);

        Assert.Equal(["100%", $"{row[Harm.FailedWrites].PerRunText} per run"], lines);
    }

    [Fact]
    public void A_median_of_too_few_requests_for_a_p99_stands_under_a_dash()
    {
        var row = Run("").Conclude().Table.Rows[0];

        var lines = new ImpactCell(row, Harm.WriteLatency).Lines.Select(line => line.Text);

        Assert.Equal(["p99 –", $"median {row[Harm.WriteMedian].Amount}"], lines);
    }

    [Fact]
    public void An_unfinished_recovery_shows_its_limit_and_its_runs()
    {
        var row = Run($"faults: [{Crash}]\nsweep: {{ cluster.anti_entropy: [off], cluster.read_repair: [off], "
            + "cluster.quorum.w: [1], cluster.hints: [off] }").Conclude().Table.Rows[0];

        var lines = new ImpactCell(row, Harm.Recovery).Lines.Select(line => line.Text);

        Assert.Equal(["over 2 s", "in 2 of 2 runs, 0 keys copied"], lines);
    }

    [Theory]
    [InlineData(Overlap, OverlapDetails)]
    [SlowData(
        $"faults: [{Crash}, {{ id: early, at: 0s, for: 1s, slow: {{ node: B, by: 1ms }} }}]",
        "From 1 to 3 s, C was down.")]
    [SlowData(
        "faults: [{ id: x, every: 1s, between: [0s, 2500ms], for: 500ms, crash: { node: [B, C] } }]",
        "For a total of 1 s between 1 and 2.5 s, B and C were down.")]
    [SlowData(
        "faults: [{ id: x, on: { event: request.entered, nth: 10 }, for: 1s, crash: { node: C } }]", " s, C was down.")]
    public void The_details_give_the_time_and_exactly_the_active_faults(string faults, string expected)
    {
        var row = Run(faults).Conclude().Table.Rows[0];

        Assert.EndsWith(expected, new ImpactTime(row, row[Harm.FailedWrites]).Describe(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("event.node", "the node that triggered the fault was down")]
    [InlineData("primary(cart)", "replica 1 of the key 'cart' was down")]
    [InlineData("replica(cart, 2)", "replica 2 of the key 'cart' was down")]
    [InlineData("random(1)", "a random node was down")]
    [InlineData("random(2)", "2 random nodes were down")]
    [InlineData("all_except(A, B)", "every node except A and B was down")]
    public void The_details_name_a_selected_node_in_words(string selector, string expected)
    {
        var fault = $"{{ id: x, on: {{ event: request.entered }}, for: 1s, crash: {{ node: \"{selector}\" }} }}";

        Assert.Equal(expected, FaultStates.Describe(ScenarioReader.Require($"{Healthy}faults: [{fault}]").Faults[0]));
    }

    [Fact]
    [Slow]
    public void The_page_the_terminal_and_the_report_note_blind_writes_and_show_their_siblings()
    {
        const string Fields = "sweep: { workload.keys.count: [1], workload.put.context: [none, last_read] }";
        var results = Run(Fields);
        var report = ReportPage.Render(ReportSection.Create(results, Healthy, explanation: null));
        var page = RenderExperiment(Healthy + Fields);

        Assert.All([page.Markup, ImpactReport.Format("cells", results.Conclude()), report], text =>
        {
            Assert.Contains(Conclusion.BlindWrites, text, StringComparison.Ordinal);
            Assert.Contains($"up to {results.Reports[1].Impact!.Impact!.MostSiblings}", text, StringComparison.Ordinal);
        });
    }

    [Fact]
    public void The_page_and_the_terminal_explain_a_verdict()
    {
        const string Fields = "faults: [{ id: out, at: 1s, for: 2s, pause: { node: C } }]\ntarget: { p99: 100ms }\n";
        var page = RenderExperiment(Healthy + Fields);

        page.Interact(it => it.Find("button.impact-target").Click());

        var details = page.WaitForElement(".impact-details").TextContent;
        Assert.All([details, ImpactReport.Format("cells", Run(Fields).Conclude())], text =>
        {
            Assert.Matches(@"Target \(p99 100 ?ms\): missed", text);
            Assert.Matches(@"From 1 to 3 s, C was paused\. [\d.]+% of reads took longer than 100 ms", text);
        });
    }

    [Theory]
    [InlineData("success: 90%")]
    [SlowData("p99: 1s")]
    [SlowData("success: 90%, p99: 1s")]
    public void A_verdict_names_the_usual_cause_of_its_failures_once(string target)
    {
        var row = Run($"faults: [{Crash}]\ntarget: {{ {target} }}").Conclude().Table.Rows[0];

        var sentences = new TargetExplanation(row, row.Target!).Summary.Split("Of the failed requests, ");

        Assert.Equal(2, sentences.Length);
        Assert.Matches(@"^(all|\d+%) found fewer than W = 3 replicas available\.", sentences[1]);
    }

    [Fact]
    public void A_repeating_fault_is_not_active_in_its_gaps()
    {
        var row = Run("faults: [{ id: x, every: 1s, between: [0s, 2500ms], for: 500ms, crash: { node: C } }]")
            .Conclude().Table.Rows[0];
        var gap = row.Impact!.Periods.Single(period => period.Id is { HasFault: false, Fault: "x" });

        Assert.Empty(ActiveFaults.Create(row).Find(gap.Id, gap.Estimates.From, gap.Estimates.Until));
    }

    [Theory]
    [InlineData("{ id: out, at: 1s, for: 2s, crash: { node: C } }", "900ms", true)]
    [SlowData("{ id: out, at: 3s, for: 1s, crash: { node: C } }", "0s", false)]
    public void A_join_is_active_for_as_long_as_it_was_measured(string crash, string joinTime, bool isActive)
    {
        var row = Run($"faults: [{{ id: add, at: {joinTime}, join: {{ node: D }} }}, {crash}]")
            .Conclude().Table.Rows[0];

        var details = new ImpactTime(row, row[Harm.FailedWrites]).Describe()!;

        Assert.Contains("C was down", details, StringComparison.Ordinal);
        Assert.Equal(isActive, details.Contains("D was joining", StringComparison.Ordinal));
    }

    [Fact]
    public void The_terminal_and_the_report_have_the_details_of_a_marked_cell()
    {
        var results = Run(Overlap);
        var report = ReportPage.Render(ReportSection.Create(results, Healthy, explanation: null));

        Assert.All([ImpactReport.Format("cells", results.Conclude()), report], text =>
        {
            Assert.Contains(OverlapDetails, text, StringComparison.Ordinal);
            Assert.Contains("It omits the failed requests, which were 100% at worst.", text, StringComparison.Ordinal);
        });
    }

    [Fact]
    [Slow]
    public async Task Selecting_a_cell_outlines_its_time_until_it_is_closed()
    {
        var page = RenderExperiment($"{Healthy}{Overlap}charts: [failed_writes]");

        await page.InvokeAsync(() => page.Find("[data-metric=failed_writes] > button").Click());

        Assert.Contains(OverlapDetails, page.Find(".impact-details").TextContent, StringComparison.Ordinal);
        Assert.Equal("left:25%;width:50%", page.Find(".chart-outline i").GetAttribute("style"));
        await page.InvokeAsync(() => page.Find(".exports-behind").Click());
        Assert.Empty(page.FindAll(".chart-outline"));
    }

    [Theory]
    [InlineData("cluster.nodes: [5, 9]", "Nodes", "5")]
    [SlowData("cluster.quorum.w: [1, 2]", "Write quorum", "W = 1")]
    [SlowData("cluster.quorum.r: [1, 2], cluster.quorum.w: [2, 3]", "Read quorum, write quorum", "R = 1, W = 2")]
    [SlowData("cluster.gossip.fanout: [1, 2]", "Fanout", "1")]
    public void The_heading_names_the_compared_setting(string sweep, string heading, string firstRow)
    {
        var names = new CellNames([.. Run($"sweep: {{ {sweep} }}").Cells.Select(cell => cell.Cell)]);

        Assert.Equal((heading, firstRow), (names.Heading, names.GetShortName(0)));
    }

    [Fact]
    public void Every_setting_that_the_form_compares_has_a_heading() => Assert.All(
        ExperimentSettings.GetComparable(ScenarioReader.Require(Healthy)),
        setting => Assert.NotNull(SettingHeadings.Find(setting.Path)));

    private static SweepResults Run(string fields) =>
        SweepResults.Run(ScenarioReader.Require(Healthy + fields), TestContext.Current.CancellationToken);
}
