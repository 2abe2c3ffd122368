using AngleSharp.Html.Parser;
using Bunit;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.UI.Experiments;
using DynamoKv.Web.UI.Experiments.Page.Report;
using DynamoKv.Web.UI.Experiments.Page.Results;
using Microsoft.AspNetCore.Components;

namespace DynamoKv.Tests.UI.Experiments;

/// <summary>Tests the chart by node on the experiment page and in the report.</summary>
public sealed class NodeChartTests : ExperimentTestBase
{
    private const string Healthy = """
        dynamokv: 1
        name: nodes
        until: 3s
        settle: 1s
        workload: { clients: auto, rate: { open: 100/s }, keys: { count: 200 } }

        """;

    private const string FiveNodes = Healthy + """
        cluster: { nodes: 5, service: { time: 1ms } }
        faults:
          - { id: slow, at: 1s, for: 1s, slow: { node: C, times: 8 } }
          - { id: out, at: 1500ms, for: 500ms, crash: { node: E } }
        repeat: 3
        sweep: { cluster.quorum.w: [1, 2] }
        charts: [by_node_time_busy]
        """;

    private const string Sentence = "^C was the busiest node in 3 of 3 runs, "
        + @"with [\d.]+( to [\d.]+)? times the median node’s time during the faults\.$";

    private static readonly Lazy<SweepResults> Five = new(() => Run(FiveNodes));

    [Fact]
    public void Five_nodes_have_a_lane_each_with_their_faults()
    {
        var chart = RenderChart(Five.Value);

        Assert.Equal(["A", "B", "C", "D", "E"], Read(chart, ".node-name"));
        Assert.Equal(["Node", "Before", "During", "After"], Read(chart, "thead th"));
        Assert.Equal("left:33.33%;width:33.33%", chart.Find(".node-lane:nth-child(3) .is-fault").GetAttribute("style"));
        Assert.Equal(2, chart.FindAll(".node-span").Count);
        Assert.Single(chart.FindAll("tbody tr:nth-child(3) .is-highest"));
        Assert.Matches(Sentence, Read(chart, ".node-sentence")[0]);
    }

    [Fact]
    public void A_node_that_is_down_is_not_drawn_as_idle()
    {
        var chart = RenderChart(Five.Value);

        var cell = chart.FindAll(".node-lane:nth-child(5) i")[16];
        Assert.Equal(("background:none", "E at 1.6 s: down"), (cell.GetAttribute("style"), cell.GetAttribute("title")));
        Assert.Equal(["down"], Read(chart, ".node-lane:nth-child(5) .is-down"));
    }

    [Slow]
    [Fact]
    public void Fifty_nodes_have_ten_lanes_that_start_with_the_fault_and_end_with_the_rest()
    {
        const string Fifty = Healthy + "cluster: { nodes: 50 }\ncharts: [by_node_replica_requests]\n";
        var node = ScenarioReader.Require(Fifty).Cluster.Nodes[16].Value;

        var chart = RenderChart(Run($"{Fifty}faults: [{{ id: x, at: 1s, for: 1s, pause: {{ node: {node} }} }}]"));

        var names = Read(chart, ".node-name");
        Assert.Equal((10, node, "41 others"), (names.Length, names[0], names[^1]));
        Assert.All(
            Read(chart, "tbody tr:last-child td"),
            text => Assert.StartsWith("at most ", text, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_selected_cell_offers_its_row_run_node_and_time_to_the_Lab()
    {
        var chart = RenderChart(Five.Value);

        await chart.Find("[aria-controls=node-row-0]").ClickAsync(new());
        await chart.FindAll("#node-row-0 button")[1].ClickAsync(new());
        await chart.Find("[aria-label='Next run']").ClickAsync(new());
        await chart.FindAll(".node-lane:nth-child(2) i")[15].ClickAsync(new());

        var (button, row) = (chart.FindComponent<WatchInLabButton>().Instance, Five.Value.Cells[1]);
        Assert.Same(row.Cell.File, button.File);
        Assert.Equal((row.Runs[1].Seed, "B", 1.5, 1.6), (button.Seed, button.Node, button.From, button.Until));
        Assert.Equal("Watch B at 1.5 s in the Lab", button.Text);
    }

    [Fact]
    public async Task The_keyboard_selects_a_cell()
    {
        var chart = RenderChart(Five.Value);

        await chart.Find(".node-lane:nth-child(4) input").InputAsync(new ChangeEventArgs { Value = "7" });

        Assert.StartsWith("D at 0.7 s", chart.Find("i.is-selected").GetAttribute("title"), StringComparison.Ordinal);
    }

    [Fact]
    public void Runs_of_an_older_version_have_a_note_instead_of_lanes()
    {
        var older = Five.Value with { Cells = [.. Five.Value.Cells.Select(cell => RemoveNodes(cell, runs: 3))] };

        Assert.Equal([NodeChartText.NotRecorded], Read(RenderChart(older), ".node-note, .node-lane"));
        Assert.Equal([NodeChartText.NotRecorded, NodeChartText.NotRecorded], ReadReport(older, ".node-sentence"));
    }

    [Fact]
    public void The_sentence_needs_the_values_of_every_run()
    {
        var mixed = Five.Value with { Cells = [.. Five.Value.Cells.Select(cell => RemoveNodes(cell, runs: 1))] };

        Assert.Empty(ReadReport(mixed, ".node-sentence"));
    }

    [Fact]
    public void The_report_has_the_values_and_the_sentence_of_the_page()
    {
        var chart = RenderChart(Five.Value);

        Assert.Equal(Read(chart, "td"), ReadReport(Five.Value, "[data-row='1'][data-run='1'] [role=cell]"));
        Assert.Equal(Read(chart, ".node-sentence"), ReadReport(Five.Value, "[data-row='1'] .node-sentence"));
        Assert.DoesNotContain("busiest", Five.Value.Conclude().Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_report_with_failed_requests_opens_on_the_failed_replica_requests()
    {
        var html = ReportPage.Render(ReportSection.Create(Five.Value, FiveNodes, explanation: null));
        using var document = new HtmlParser().ParseDocument(html);

        Assert.Equal(
            ["By node: failed replica requests", "By node: time busy"],
            document.QuerySelectorAll("body > .by-node > b").Select(title => title.TextContent));
    }

    [Fact]
    public async Task The_menu_offers_the_charts_by_node_instead_of_the_balance()
    {
        var page = RenderExperiment(Healthy);

        await page.InvokeAsync(() => page.Find("[aria-controls=add-chart]").Click());
        string[] offered = [.. page.FindAll("#add-chart button").Select(button => button.TextContent)];
        await page.InvokeAsync(() => page.FindAll("#add-chart button")
            .Single(button => button.TextContent == "By node: failed requests").Click());

        Assert.DoesNotContain("Nodes out of balance", offered);
        Assert.DoesNotContain("By node: time busy", offered);
        page.WaitForAssertion(() => Assert.Contains(
            NodeChartText.FailureNote, page.Find(".node-chart").TextContent, StringComparison.Ordinal));
    }

    private static SweepResults Run(string text) =>
        SweepResults.Run(ScenarioReader.Require(text), TestContext.Current.CancellationToken);

    private static CellResults RemoveNodes(CellResults cell, int runs) => new(cell.Cell,
    [
        .. cell.Runs.Select((one, index) =>
            (one.Seed, index < runs ? one.Run with { Timeline = one.Run.Timeline! with { ByNode = null } } : one.Run)),
    ]);

    private static string[] Read(IRenderedComponent<NodeChart> chart, string selector) =>
        [.. chart.FindAll(selector).Select(element => element.TextContent.Trim())];

    // Reads only the charts that the scenario names.
    private static string[] ReadReport(SweepResults results, string selector)
    {
        var html = ReportPage.Render(ReportSection.Create(results, FiveNodes, explanation: null));
        using var document = new HtmlParser().ParseDocument(html);
        var elements = document.QuerySelectorAll($"body > .by-node:not(.failures) {selector}");
        return [.. elements.Select(element => element.TextContent)];
    }

    private IRenderedComponent<NodeChart> RenderChart(SweepResults results) =>
        BunitContext.Render<NodeChart>(with => with.Add(it => it.Outcome, new ExperimentOutcome(results)));
}
