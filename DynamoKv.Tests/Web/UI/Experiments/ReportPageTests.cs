using AngleSharp.Html.Parser;
using Bunit;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.UI.Experiments.Page.Report;

namespace DynamoKv.Tests.UI.Experiments;

/// <summary>Tests the content of the HTML report, and its download from the experiment page.</summary>
public sealed class ReportPageTests : ExperimentTestBase
{
    private const string Healthy = """
        dynamokv: 1
        name: outage
        until: 3s
        settle: 1s
        cluster: { nodes: 3, quorum: { n: 3, r: 1, w: 3, sloppy: false } }
        workload: { clients: auto, rate: { open: 20/s } }
        repeat: 2

        """;

    private const string Crash = Healthy + "faults: [{ id: out, at: 1s, for: 1s, crash: { node: C } }]\n";

    [Theory]
    [InlineData("", "Protocol: as in the paper. Created")]
    [SlowData("sweep: { cluster.profile: [production] }", "Protocol: as real nodes. Created")]
    [SlowData("sweep: { workload.retry.max: [0, 1] }", "time out after 250 ms")]
    public void Names_the_version_and_the_assumptions(string sweep, string expected)
    {
        var note = Read(Run(Healthy + sweep), ".note")[0];

        Assert.Contains(expected, note, StringComparison.Ordinal);
        Assert.Contains($"DynamoKv {RunArchiveService.EngineVersion}", note, StringComparison.Ordinal);
    }

    [Fact]
    public void Real_runs_have_the_protocol_of_real_nodes_whatever_the_file_says() => Assert.Contains(
        "Protocol: as real nodes.", Read(Run(Healthy) with { IsReal = true }, ".note")[0], StringComparison.Ordinal);

    [Fact]
    public void A_marked_value_has_its_confidence_interval()
    {
        var section = Run(Crash);
        var failed = section.Conclusion!.Table.Rows[0][Harm.FailedWrites];

        Assert.Contains(failed.Interval!.Value.Format(failed.Format), Read(section, "dd")[0], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("at: 1s, for: 1s, crash: { node: [A, C] }", "From 1 s to 2 s: A and C crash.")]
    [SlowData("at: 1s, join: { node: D }", "At 1 s: D joins.")]
    [SlowData("at: 1s, disk: { node: all, full: true }", "At 1 s: The disk of every node is full.")]
    [SlowData("at: 1s, link: { to: B, loss: 5% }", "At 1 s: Links from every node to B have 5% loss.")]
    [SlowData(
        "every: 1s, between: [0s, 3s], for: 100ms, pause: { node: B }",
        "Repeatedly between 0 s and 3 s: B pauses for 100 ms.")]
    public void Describes_a_fault_in_words(string fault, string expected) =>
        Assert.Equal([expected], Read(Run($"{Healthy}faults: [{{ id: x, {fault} }}]"), "li"));

    [Fact]
    public void A_compared_fault_is_described_for_each_row()
    {
        var section = Run(Crash + "sweep: { faults.out.for: [1s, 2s] }");
        var rows = Read(section, "tbody th");

        Assert.Equal(
            [$"From 1 s to 2 s: C crashes ({rows[0]}).", $"From 1 s to 3 s: C crashes ({rows[1]})."],
            Read(section, "li"));
    }

    [Slow]
    [Fact]
    public void Charts_use_the_names_of_the_table()
    {
        var section = Run(
            Crash + "charts: [stale_reads]\nsweep: { cluster.quorum.r: [1, 2], cluster.quorum.w: [2, 3] }");

        var (charts, _) = ReportCharts.Choose(section);

        Assert.Equal(Read(section, "tbody th"), charts[0].Lines.Select(line => line.Name));
        Assert.Equal(["R = 1", "R = 2"], charts[1].XPlaces.Select(tick => tick.Text));
        Assert.Equal(["W = 2", "W = 3"], charts[1].Lines.Select(line => line.Name));
    }

    [Fact]
    [Slow]
    public void A_latency_chart_has_the_heading_of_its_column()
    {
        var busy = Healthy.Replace("20/s", "400/s", StringComparison.Ordinal);

        var (charts, _) = ReportCharts.Choose(Run(busy + "charts: [put_p99_ms]\nsweep: { cluster.quorum.w: [2, 3] }"));

        Assert.Equal(["Write p99 (ms)", "Write p99 (ms)"], charts.Select(chart => chart.YLabel));
    }

    [Fact]
    public void Omits_an_explanation_that_the_page_no_longer_shows() =>
        Assert.DoesNotContain("Outdated.", Read(Run(Healthy + "explanation: Outdated."), "p"));

    [Fact]
    [Slow]
    public async Task Share_downloads_a_report_with_the_headline_and_the_baselines_of_the_page()
    {
        var page = RenderExperiment(Crash + "explanation: Why.\nnetwork: { loss: 90% }");

        await page.InvokeAsync(() => page.Find("[aria-controls=experiment-share]").Click());
        await page.InvokeAsync(() => page.FindAll("#experiment-share button")
            .Single(button => button.TextContent == ExperimentPageText.ReportHtml).Click());

        var download = BunitContext.JSInterop.VerifyInvoke("saveText").Arguments;
        var html = (string)download[1]!;
        Assert.Equal("outage-report.html", download[0]);
        Assert.Equal([page.Find(".experiment-headline").TextContent.Trim()], Read(html, ".headline"));
        Assert.Equal([page.Find(".experiment-subhead").TextContent], Read(html, ".subhead"));
        Assert.Contains("Why.", Read(html, "p"));
        Assert.Contains("normally 100%", Read(html, "td.is-baseline small"));
    }

    private static ReportSection Run(string text) => ReportSection.Create(
        SweepResults.Run(ScenarioReader.Require(text), TestContext.Current.CancellationToken), text, explanation: null);

    private static string[] Read(ReportSection section, string selector) => Read(ReportPage.Render(section), selector);

    private static string[] Read(string html, string selector)
    {
        using var document = new HtmlParser().ParseDocument(html);
        return [.. document.QuerySelectorAll(selector).Select(element => element.TextContent.Trim())];
    }
}
