using Bunit;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Home;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Home;

/// <summary>Tests the steps of the start page's tour, and the run that they act on.</summary>
public sealed class TourTests : HomePageTestBase
{
    private IRenderedComponent<HomePage> _page = null!;

    private IClusterSession ShownRun => _page.Instance.Workspace.Run.Session;

    private TourCluster Cluster => TourCluster.AtHead(ShownRun);

    [Slow]
    [Theory]
    [InlineData(0)]
    [InlineData(400)] // Long enough for the other nodes to detect each failure.
    public void Each_click_does_one_thing_and_the_tour_ends_with_two_siblings(int ticksPerFailure)
    {
        var (near, crashed, far) = (Replicas[0], Replicas[1], Replicas[2]);
        Open();
        Continue("succeeded as soon as");
        Continue($"{crashed} is down");
        AdvanceTicks(ticksPerFailure);
        Continue($"{near} and {far} answered, so you got “milk”.");
        Continue($"You replaced “milk” with “bread”. {crashed} missed this write");
        var keeper = Assert.Single(Cluster.Copies).Keeper;
        WaitForText($"{keeper} keeps a copy for {crashed}");
        Assert.Equal(["milk"], Cluster.GetValues([crashed]));

        Continue($"{crashed} is back. {keeper} handed over the write that {crashed} missed.");
        Assert.Equal(["bread"], Cluster.GetValues([crashed]));
        AdvanceUntil(_page, () => _page.FindAll(".copy-line").Count == 1);
        Assert.Equal($"{keeper} sent bread to {crashed}.", _page.Find(".copy-line title").TextContent);
        Assert.Empty(_page.FindAll(".client-value"));

        Continue("The network is split");
        AdvanceTicks(ticksPerFailure);
        Continue("You replaced “bread” with “eggs”.");
        Assert.Equal(["bread"], Cluster.GetValues([far]));
        Continue("You replaced “bread” with “tea”.");
        Assert.NotEmpty(Cluster.Snapshot.Faults);
        Continue(StartText.AskSiblings);
        Continue(StartText.Siblings);
        Assert.Matches("^Your read returned “(eggs” and “tea|tea” and “eggs)”", _page.Find(".tour-text").TextContent);
        Assert.DoesNotMatch(@"\b[A-E]\b", _page.Find(".tour-text").TextContent);

        var answers = ShownRun.ReadLog(1, (int)ShownRun.LastEvent).Select(entry => entry.What)
            .OfType<TraceEvent.ClientAnswered>().Select(answer => answer.Response);
        var read = answers.OfType<ClientResponse.Read>().Single(one => one.Operation == ShownRun.Controls!.LatestRequest);
        Assert.Equal(["eggs", "tea"], TourCluster.FormatValues(read.Versions).Order(StringComparer.Ordinal));
        Assert.Equal(2, read.Replicas.Required);
        Assert.NotNull(LessonLibrary.BuiltInOnly.Find(_page.Find("a.tour-next").GetAttribute("href")!.Split('/')[1]));
    }

    [Fact]
    public void The_first_step_names_and_numbers_the_replicas_in_clockwise_order()
    {
        Open();

        var order = ShownRun.PlacementAt(0).Current.PreferenceListOf(TourCluster.Key, 3).ToArray();
        WaitForText($"clockwise, {order[0]}, {order[1]} and {order[2]}, are");
        Assert.Equal(["1", "2", "3"], _page.FindAll(".walk-stop").Select(stop => stop.TextContent));

        Continue("succeeded");
        Assert.Empty(_page.FindAll(".walk-stop"));
    }

    [Slow]
    [Fact]
    public void The_tour_follows_failures_that_it_did_not_cause()
    {
        Open();
        Continue("succeeded");
        Array.ForEach(Replicas[..2], node => ShownRun.Controls!.Apply(new CrashAction(node, CrashLoss.Memory)));
        WaitForText($"{Replicas[0]} and {Replicas[1]} are down. Your cart still holds “milk” on {Replicas[2]}.");
        Continue("so it failed");
        Continue("with “bread”");
        Continue("are back");

        ShownRun.Controls!.Apply(new PartitionAction("own", [[Replicas[0]], [.. Snapshot.Nodes.Keys.Except(Replicas[..1])]]));
        WaitForText($"cannot reach {Replicas[0]}.");
        Array.ForEach([StartText.SmallSide, "with “tea”", StartText.AskSiblings, StartText.Siblings], Continue);
    }

    [Slow]
    [Fact]
    public void A_write_that_fails_is_reported()
    {
        Open();
        Array.ForEach(["succeeded", "is down", "answered"], Continue);
        ShownRun.Controls!.Apply(new LinkAction("loss", null, null, Latency.Constant(TimeSpan.Zero), 1, 0));

        Continue("Too few nodes confirmed “bread”.");
    }

    [Slow]
    [Fact]
    public void A_reloaded_page_offers_the_same_next_step()
    {
        Open();
        foreach (var outcome in new[] { "succeeded", "is down", "answered", "replaced", "is back", "is split", "eggs", "tea", "is over" })
        {
            Continue(outcome);
            if (outcome != "answered") // A read leaves no trace on the replicas.
            {
                Assert.Equal(_page.Find(".tour-next").TextContent, new TourNarrator(TourState.Restore(Cluster), Cluster).ButtonLabel);
            }
        }
    }

    [Fact]
    public void The_tour_leaves_the_shared_run_untouched_and_continues_when_the_tab_returns()
    {
        Open();
        Array.ForEach(["succeeded", "is down"], Continue);

        Assert.EndsWith($"/?run={ShownRun.Name}", CurrentUrl, StringComparison.Ordinal);
        Assert.Empty(TourCluster.AtHead(Harness.Main).Holders);
        Assert.Empty(Harness.Main.FaultWindows);

        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo("/");
        Open();
        Assert.Equal(StartText.DoRead, _page.Find(".tour-next").TextContent);
    }

    [Slow]
    [Theory]
    [InlineData(false, true)]
    [InlineData(true, true)]
    [InlineData(false, false)]
    public void Starting_over_empties_the_cart_and_keeps_only_one_private_run(bool isMultiUser, bool hasServer)
    {
        BunitContext.Services.AddSingleton(new HostingMode(isMultiUser) { HasServer = hasServer });
        Open();
        Array.ForEach(["succeeded", "is down"], Continue);

        StartOver();

        Assert.Empty(_page.FindAll(".node .slip"));
        Assert.Equal(5, _page.FindAll(".node.is-up").Count);
        Assert.Equal(ShownRun.Name, Assert.Single(Harness.Runs.All, run => run != Harness.Main).Name);
    }

    [Slow]
    [Fact]
    public void Without_a_free_run_the_tour_uses_the_shared_run_and_starts_over_in_it()
    {
        while (Harness.Runs.All.Count <= new SimulationOptions().MaxRuns)
        {
            Harness.Runs.Create(null);
        }

        Open();
        Array.ForEach(["succeeded", "is down"], Continue);
        Assert.Equal(RunRegistry.MainName, ShownRun.Name);
        Assert.Contains("limit", _page.Find(".play-note").TextContent, StringComparison.Ordinal);
        Assert.Contains("milk", BunitContext.Render<HomePage>().Find(".tour-next").TextContent, StringComparison.Ordinal);

        StartOver();
        Assert.Empty(Cluster.DownReplicas);
        Continue("holds “milk” on");
    }

    [Slow]
    [Fact]
    public async Task A_put_from_another_client_appears_on_the_ring_until_the_tour_continues()
    {
        Open();
        await ShowExternalPutAsync();

        Continue("succeeded");
        Assert.DoesNotContain("<tea>", _page.Find(".stage-box").TextContent, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task A_put_to_the_main_run_briefly_interrupts_a_private_tour()
    {
        Open();
        Array.ForEach(["succeeded", "is down", "answered"], Continue);
        var own = ShownRun;

        await ShowExternalPutAsync();
        AdvanceUntil(_page, () => _page.FindAll(".node.is-down").Count == 1);

        Assert.Same(own, ShownRun);
        WaitForText("so you got “milk”");
    }

    private async Task ShowExternalPutAsync()
    {
        var response = Harness.SubmitAsync(SessionTestHarness.CreatePut("cart", "<tea>"));
        AdvanceUntil(_page, () => _page.FindAll(".node .slip")
            .Count(label => label.TextContent.Contains("<tea>", StringComparison.Ordinal)) == 3);
        Assert.Contains("cart", _page.Find(".start-external").TextContent, StringComparison.Ordinal);
        Assert.IsType<ClientResponse.Written>(await response);
    }

    private void Open() => _page = BunitContext.Render<HomePage>();

    private void StartOver()
    {
        _page.Interact(it => it.Find(".start-over").Click());
        WaitForText(StartText.IntroEmpty);
    }

    private void Continue(string outcome)
    {
        _page.Interact(it => it.Find(".tour-next").Click());
        WaitForText(outcome);
        Assert.All(_page.FindAll(".tour-text, svg.ring text"), text =>
            Assert.DoesNotMatch("(?i)context|quorum|coordinator|token|hint|fallback", text.TextContent));
    }

    private void WaitForText(string text) => AdvanceUntil(_page, () =>
        _page.Find(".tour-text").TextContent.Contains(text, StringComparison.Ordinal)
        && _page.FindAll(".start-over[disabled], .tour-next[aria-disabled]").Count == 0);
}
