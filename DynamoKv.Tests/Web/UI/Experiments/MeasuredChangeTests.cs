using System.Text.Json;
using AngleSharp.Html.Parser;
using Bunit;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Experiments;
using DynamoKv.Web.UI.Experiments.Page.Faults;
using DynamoKv.Web.UI.Experiments.Page.Report;

namespace DynamoKv.Tests.UI.Experiments;

/// <summary>Tests that the measured times of joins and leaves are stored, pooled and drawn.</summary>
public sealed class MeasuredChangeTests : ExperimentTestBase
{
    // The first join cannot finish while B is down.
    private const string Text = """
        dynamokv: 1
        name: queue
        until: 6s
        settle: 2s
        cluster: { nodes: 3, ring: { tokens: 4 }, gossip: { every: 100ms } }
        workload: { clients: auto, rate: { open: 5/s } }
        repeat: 3
        faults:
          - { id: down, at: 500ms, for: 2500ms, crash: { node: B } }
          - { id: f, at: 1s, join: { node: F, tokens: 4 } }
          - { id: g, at: 1500ms, join: { node: G, tokens: 4 } }
        """;

    private static readonly ScenarioFile File = ScenarioReader.Require(Text);
    private static readonly Lazy<SweepResults> Results = new(() => SweepResults.Run(File, CancellationToken.None));

    [Fact]
    public void A_row_has_the_changes_of_its_slowest_run()
    {
        var totals = Results.Value.Cells[0].Runs.Select(one => Total(one.Run.Impact!.Changes!)).ToList();

        var changes = Results.Value.Conclude().Table.Rows[0].GetSlowestChanges();

        Assert.True(totals.Min() < totals.Max());
        Assert.Equal(totals.Max(), Total(changes));
        Assert.Equal(
            [("f", 1_000_000L, true), ("g", 1_500_000L, true)],
            changes.Select(one => (one.Fault, one.From, one.IsFinished)));
        Assert.InRange(changes[0].Until, 3_000_000, changes[1].BeganAt!.Value);
        Assert.Null(changes[0].WaitedFor);
        Assert.Equal(["F"], changes[1].WaitedFor!);

        static long Total(IEnumerable<ChangeSpan> spans) => spans.Sum(span => span.Until - span.From);
    }

    [Slow]
    [Fact]
    public void The_changes_survive_storage_and_the_worker()
    {
        var run = Results.Value.Cells[0].Runs[0].Run;
        var message = JsonSerializer.Serialize(new PreviewRunResult(run, 1), PreviewJson.Default.PreviewRunResult);

        var sent = JsonSerializer.Deserialize(message, PreviewJson.Default.PreviewRunResult)!.Metrics!;

        Assert.Equivalent(run.Impact!.Changes, sent.Impact!.Changes, strict: true);
        Assert.Equivalent(run.Impact.Changes, SweepRun.FromLine(run.ToLine()).Impact!.Changes, strict: true);
    }

    [Slow]
    [Fact]
    public void The_page_and_the_report_draw_the_wait()
    {
        var page = RenderExperiment(Text);
        var html = ReportPage.Render(ReportSection.Create(Results.Value, Text, explanation: null));

        using var report = new HtmlParser().ParseDocument(html);
        Assert.Equal("waits for F", report.QuerySelector(".lane .wait")!.TextContent);
        Assert.Equal(["F joins", "G joins"], report.QuerySelectorAll(".lane .change").Select(bar => bar.TextContent));
        page.WaitForAssertion(() => Assert.Equal("waits for F", page.Find(".fault-wait").TextContent));
    }

    [Theory]
    [InlineData(1.5, 3.0, 4.0, true, "G joins", 0.5, 4 / 6.0)]
    [InlineData(1.5, 1.6, 3.0, true, "G joins (waits for F)", 1.6 / 6, 0.5)]
    [InlineData(1.5, 3.0, 7.0, true, "G joins until 7 s", 0.5, 1)]
    [InlineData(1.5, null, 8.0, false, "G joins, unfinished", 1, 1)]
    [InlineData(2.0, 3.0, 4.0, true, "G joins", 0.25, 0.25)] // Measured before the fault was moved.
    public void A_bar_has_the_measured_time(
        double requested, double? began, double ended, bool isFinished, string label, double from, double until)
    {
        var span = new ChangeSpan(
            "g", "G", IsJoin: true, (long)(requested * 1e6), (long?)(began * 1e6), (long)(ended * 1e6),
            isFinished, ["F"]);

        var bar = FaultBars.LayOut(File, File.Until, 570, [span])[2];

        Assert.Equal(label, bar.Label);
        Assert.Equal(from, bar.From, tolerance: 1e-6);
        Assert.Equal(until, bar.Until, tolerance: 1e-6);
    }
}
