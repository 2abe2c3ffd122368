// Tests the page that compares two runs side by side.
using Bunit;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Sessions.Comparisons;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Experiments.Runs;
using DynamoKv.Web.UI.Layout;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Experiments.Runs;

public sealed class RunComparisonPageTests : ComponentTestBase
{
    private const string WorkloadScenario = """
        dynamokv: 1
        name: asked
        until: 2s
        cluster: { quorum: { n: 3, r: 1, w: 1 } }
        workload: { clients: 2, rate: { open: 20/s } }
        assert:
          - { id: a1, kind: no_lost_acked_writes }
        """;

    [Fact]
    public async Task The_first_differing_event_links_to_both_runs()
    {
        var fork = Harness.Controls.Fork(Harness.Main.LastEvent / 2);
        fork.Controls!.Apply(new CrashAction(new NodeId("C"), CrashLoss.Memory));
        AdvanceRun(fork);
        var number = (await SessionComparison.CompareAsync(Harness.Main, fork, TestContext.Current.CancellationToken)).FirstDivergentEvent;

        var page = Open($"/compare?a=main&b={fork.Name}");

        var links = page.FindAll("section[aria-labelledby=parting-title] a").Select(link => link.GetAttribute("href"));
        Assert.Contains($"lab/main?e={number}", links);
        Assert.Contains($"lab/{fork.Name}?e={number}", links);
        Assert.Contains($"diverge at event {number}.", page.Find(".parting").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_differing_client_response_links_to_its_event_in_both_runs()
    {
        var file = ScenarioReader.Require(WorkloadScenario);
        var (one, other) = (Harness.Runs.Create(file, seed: 1), Harness.Runs.Create(file, seed: 2));
        AdvanceRun(one);
        AdvanceRun(other);
        var difference = (await SessionComparison.CompareAsync(one, other, TestContext.Current.CancellationToken)).FirstClientDifference!;

        var page = Open($"/compare?a={one.Name}&b={other.Name}");

        Assert.Equal(
            [$"lab/{one.Name}?e={difference.Left.EndLine}", $"lab/{other.Name}?e={difference.Right.EndLine}"],
            page.FindAll(".told a").Select(link => link.GetAttribute("href")!.Split('&')[0]));
    }

    [Slow]
    [Fact]
    public void Metrics_and_verdicts_are_shown_side_by_side()
    {
        var file = ScenarioReader.Require(WorkloadScenario);
        var (one, other) = (Harness.Runs.Create(file, seed: 1), Harness.Runs.Create(file, seed: 2));
        AdvanceRun(one);
        AdvanceRun(other);
        var (first, second) = (LoadRunSide(one), LoadRunSide(other));

        var page = Open($"/compare?a={one.Name}&b={other.Name}");

        var row = page.FindAll("section[aria-labelledby=figures-title] tbody tr")[0].QuerySelectorAll("td").Select(cell => cell.TextContent).ToArray();
        Assert.Equal($"{first.Metrics.Done}", row[0]);
        Assert.Equal($"{second.Metrics.Done}", row[1]);
        Assert.True(first.Metrics.Done > 10);
        Assert.Contains("a1", page.Find("section[aria-labelledby=verdicts-title] tbody").TextContent, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public void Both_runs_share_the_same_plots_and_time_slider()
    {
        var file = ScenarioReader.Require(WorkloadScenario);
        var (one, other) = (Harness.Runs.Create(file, seed: 1), Harness.Runs.Create(file, seed: 2));
        AdvanceRun(one);
        AdvanceRun(other);

        var page = Open($"/compare?a={one.Name}&b={other.Name}");

        Assert.Equal(3, page.FindAll(".comparing section")[0].QuerySelectorAll("figure").Length);
        Assert.Equal(["seed 1", "seed 2"], page.FindAll(".chart-legend li").Select(item => item.TextContent.Trim()));
        var early = page.FindAll(".flow-side h3").Select(head => head.TextContent).ToArray();
        Assert.StartsWith(one.Name, early[0], StringComparison.Ordinal);
        Assert.StartsWith(other.Name, early[1], StringComparison.Ordinal);
        page.Find("section[aria-labelledby=flows-title] input[type=range]").Change("1000");
        page.WaitForAssertion(() =>
        {
            var late = page.FindAll(".flow-side h3").Select(head => head.TextContent).ToArray();
            Assert.Contains($"event {one.LastEvent},", late[0], StringComparison.Ordinal);
            Assert.Contains($"event {other.LastEvent},", late[1], StringComparison.Ordinal);
            Assert.NotEqual(early, late);
        });
        Assert.All(page.FindAll(".flow-side"), side => Assert.NotEmpty(side.QuerySelectorAll("svg.flow-svg")));
    }

    [Slow]
    [Fact]
    public void A_chart_title_is_a_menu_of_metrics()
    {
        var other = Harness.Runs.Create(seed: 2);
        AdvanceRun(other);
        var page = Open($"/compare?a=main&b={other.Name}");

        page.Find(".chart-title button").Click();
        page.WaitForElements(".chart-title .link-button").Single(item => item.TextContent == "Failed requests").Click();

        page.WaitForElement("figure.chart:first-of-type[aria-label='Failed requests']");
    }

    [Theory]
    [InlineData("cluster: { quorum: { w: 1 } }", "cluster: { quorum: { w: 3 } }", "W = 1", "W = 3")]
    [InlineData("cluster: { quorum: { r: 1, w: 3 } }", "", "R = 1, W = 3", "R = 2, W = 2")]
    [InlineData("", "faults: [{ id: c, at: 1s, crash: { node: C } }]", "without a crash of C", "with a crash of C")]
    [InlineData("", "", "run-2", "run-3")]
    public void Runs_are_named_by_how_they_differ(string first, string second, string firstLabel, string secondLabel)
    {
        var runs = new[] { first, second }
            .Select(extra => Harness.Runs.Create(
                ScenarioReader.Require($"dynamokv: 1\nname: named\nuntil: 5s\n{extra}"), seed: 1)).ToArray();
        Array.ForEach(runs, run => AdvanceRun(run));

        Assert.Equal(new RunLabels(firstLabel, secondLabel), RunLabels.Of(runs[0], runs[1]));
    }

    [Slow]
    [Fact]
    public void Reports_no_common_operations_when_the_runs_have_different_clients()
    {
        var workloadRun = Harness.Runs.Create(ScenarioReader.Require(WorkloadScenario), seed: 1);
        AdvanceRun(workloadRun);

        var page = Open($"/compare?a=main&b={workloadRun.Name}");

        Assert.Contains("no client operations in common", page.Find(".clients").TextContent, StringComparison.Ordinal);
        Assert.Contains($"{LoadRunSide(workloadRun).History.Rows.Length} in run {workloadRun.Name}", page.Find(".clients").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void Reports_when_runs_have_no_client_requests()
    {
        var file = ScenarioReader.Require("dynamokv: 1\nname: silent\nuntil: 5s\n");
        var (one, other) = (Harness.Runs.Create(file, seed: 1), Harness.Runs.Create(file, seed: 2));
        AdvanceRun(one);
        AdvanceRun(other);

        var page = Open($"/compare?a={one.Name}&b={other.Name}");

        Assert.Equal(CompareText.ClientsNone, page.Find(".clients").TextContent);
    }

    [Slow]
    [Fact]
    public void Plots_end_with_the_shorter_run()
    {
        var file = ScenarioReader.Require(WorkloadScenario);
        var (longer, shorter) = (Harness.Runs.Create(file, seed: 1), Harness.Runs.Create(file, seed: 2));
        using (longer.KeepAwake())
        {
            AdvanceTicks(15);
        }

        using (shorter.KeepAwake())
        {
            AdvanceTicks(8);
        }

        var page = Open($"/compare?a={longer.Name}&b={shorter.Name}");

        Assert.Contains($"the latest time that run {shorter.Name} ", page.Find(".until").TextContent, StringComparison.Ordinal);
        var lines = page.FindAll(".flow-side h3 .quiet")
            .Select(
                head =>
                    long.Parse(
                        head.TextContent.Split(',')[0].Split(' ')[^1],
                        System.Globalization.CultureInfo.InvariantCulture));
        Assert.All(lines.Zip([longer, shorter]), side => Assert.True(side.First >= LoadRunSide(side.Second).History.Rows.Where(row => row.EndLine > 0).Min(row => row.EndLine)));
    }

    [Theory]
    [InlineData("/compare?a=run-77&b=main", "run-77 was not found")]
    [InlineData("/compare?a=main&b=main", "Only one run")]
    public void An_invalid_comparison_shows_an_explanation(string address, string sentence)
    {
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo(address);
        var page = BunitContext.Render<Routes>();

        page.WaitForAssertion(() => Assert.Contains(sentence, page.Markup, StringComparison.Ordinal));
    }

    private void AdvanceRun(IClusterSession session)
    {
        using var awake = session.KeepAwake();
        AdvanceTicks(40);
    }

    private IRenderedComponent<Routes> Open(string address)
    {
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo(address);
        var page = BunitContext.Render<Routes>();
        // Both logs are read in the background.
        page.WaitForElement("section[aria-labelledby=figures-title]");
        return page;
    }

    private static RunComparisonSide LoadRunSide(IClusterSession run) =>
        RunComparisonSide.LoadAsync(run, new TimeSlicer(), CancellationToken.None).GetAwaiter().GetResult();
}
