// Tests the simulator's home page and its guided tour.
using Bunit;
using Bunit.Extensions.WaitForHelpers;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Home;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Home;

public sealed class HomePageTests : ComponentTestBase
{
    [Fact]
    public void The_first_frame_shows_the_key_and_its_replicas()
    {
        var page = BunitContext.Render<HomePage>();
        Assert.Equal("cart:you", page.Find(".key-name").TextContent);
        Assert.Equal(Replicas.Select(node => node.Value), page.FindAll(".node")
            .Where(node => node.QuerySelector(".node-role")!.TextContent == "replica")
            .Select(node => node.QuerySelector(".badge-name")!.TextContent));
        Assert.StartsWith(
            $"{LessonLibrary.BuiltInOnly.All.Count} lessons and {ChallengeLibrary.BuiltIn.All.Count} challenges",
            page.Find(".start-links span").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void The_colors_are_explained_while_the_ring_is_shown()
    {
        var page = BunitContext.Render<HomePage>();
        Assert.Contains(StartText.Colors, page.Find(".start-stage").TextContent, StringComparison.Ordinal);

        page.Interact(it => it.Find(".start-corners button").Click());
        Assert.DoesNotContain(StartText.Colors, page.Find(".start-stage").TextContent, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public void Five_clicks_end_with_two_siblings_also_after_starting_over()
    {
        var page = BunitContext.Render<HomePage>();
        for (var round = 0; round < 2; round++)
        {
            Continue(page, "succeeded as soon as");
            Continue(page, $"{Replicas[1]} is down");
            AdvanceTicks(round * 400); // The second time, the other nodes detect the crash.
            Continue(page, $"{Replicas[0]} and {Replicas[2]} answered, so you got “milk”.");
            Continue(page, $"{Replicas[1]} is back");
            Continue(page, "your read got “eggs” and “tea”.");
            Assert.Empty(Harness.Main.Current.Head.Faults);
            Assert.NotNull(LessonLibrary.BuiltInOnly.Find(page.Find("a.tour-next").GetAttribute("href")!.Split('/')[1]));
            page.Interact(it => it.Find(".start-over").Click());
            WaitForText(page, StartText.IntroUsed);
        }
    }

    [Slow]
    [Fact]
    public void The_tour_follows_failures_that_it_did_not_cause()
    {
        var page = BunitContext.Render<HomePage>();
        Continue(page, "succeeded");
        Array.ForEach(Replicas[..2], node => Harness.Controls.Apply(new CrashAction(node, CrashLoss.Memory)));
        WaitForText(page, $"{Replicas[0]} and {Replicas[1]} are down. Your cart still holds “milk” on {Replicas[2]}.");
        Continue(page, "so it failed");
        Continue(page, "are back");

        Harness.Controls.Apply(new PartitionAction("own", [[Replicas[0]], [.. Snapshot.Nodes.Keys.Except(Replicas[..1])]]));
        WaitForText(page, $"The network is split: {Replicas[0]} cannot reach");
        Continue(page, "your read got “eggs” and “tea”.");
    }

    [Slow]
    [Fact]
    public void The_last_step_reports_a_write_that_failed()
    {
        var page = BunitContext.Render<HomePage>();
        Array.ForEach(["succeeded", "is down", "answered", "is back"], outcome => Continue(page, outcome));
        page.Interact(it => it.Find(".tour-next").Click());
        AdvanceUntil(page, () => page.Find(".tour-text").TextContent.Contains("“eggs”", StringComparison.Ordinal));
        Harness.Controls.Apply(new LinkAction("loss", null, null, Latency.Constant(TimeSpan.Zero), 1, 0));
        WaitForText(page, "“tea”. Such a write fails");
    }

    [Fact]
    public void A_reopened_page_resumes_the_tour_and_can_start_it_over()
    {
        var first = BunitContext.Render<HomePage>();
        Continue(first, "succeeded");
        Continue(first, "is down");

        var second = BunitContext.Render<HomePage>();
        Assert.Equal(StartText.DoRead, second.Find(".tour-next").TextContent);
        second.Interact(it => it.Find(".start-over").Click());
        WaitForText(second, StartText.IntroUsed);
        Assert.Equal(5, second.FindAll(".node.is-up").Count);
    }

    [Fact]
    public void The_Lab_has_the_quorum_dials() =>
        Assert.Single(RenderLabDrawer(LabControlText.TabCluster).FindAll(".quorum-panel"));

    [Fact]
    public async Task A_put_from_another_client_appears_on_the_ring_until_the_tour_continues()
    {
        var page = BunitContext.Render<HomePage>();
        var put = new ClientRequest.Put(default, Engine.Primitives.Key.Of("cart"), RequestOptions.None, WriteContent.Text("<tea>"), Context: null, OnlyIfAbsent: false);
        var response = Harness.Main.SubmitAsync(via: null, put, watcher: null, TestContext.Current.CancellationToken);
        AdvanceUntil(page, () => page.FindAll(".node .slip")
            .Count(label => label.TextContent.Contains("<tea>", StringComparison.Ordinal)) == 3);
        Assert.Contains("cart", page.Find(".start-external").TextContent, StringComparison.Ordinal);
        Assert.IsType<ClientResponse.Written>(await response);

        Continue(page, "succeeded");
        Assert.DoesNotContain("<tea>", page.Find(".stage-box").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void The_ring_marks_a_value_as_expired_at_the_first_event_after_its_TTL()
    {
        var idle = DemoFile.Create(1, Quorum.Default) with { Background = null, ManualActions = [] };
        var run = Harness.Runs.Create(idle, seed: null);
        var content = WriteContent.Text("tea") with { TimeToLive = TimeSpan.FromSeconds(20) };
        var id = new OperationId(Replicas[0], 1);
        var put = new ClientRequest.Put(id, TourCluster.Key, RequestOptions.None, content, null, false);
        run.Controls!.AdvanceTo(Instant.After(TimeSpan.FromSeconds(10)), TestContext.Current.CancellationToken);
        run.Controls.Apply(new RequestAction(Replicas[0], put));
        run.Controls.AdvanceTo(Instant.After(TimeSpan.FromSeconds(40)), TestContext.Current.CancellationToken);
        var stored = run.Current.Head.Nodes[Replicas[0]].Rows[TourCluster.Key].Siblings[0];
        var lastLiveEvent = run.EventAt(stored.ExpiresAt!.Value);
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo($"?run={run.Name}&e={lastLiveEvent}");
        var page = BunitContext.Render<HomePage>();
        Assert.Equal("tea", page.Find(".node .slip text").TextContent);

        page.Interact(it => it.Instance.Workspace.Playback.Seek(lastLiveEvent + 1));
        page.Render();

        Assert.Equal("expired", page.Find(".node .slip text").TextContent);
    }

    [Fact]
    public async Task Clicking_a_node_shows_its_available_actions()
    {
        var page = BunitContext.Render<HomePage>();
        await page.InteractAsync(it => it.FindAll(".node")[2].Click());
        Assert.Equal(["Crash", "Power off", "Pause", "Isolate", "Partition…"],
            page.FindAll(".node-menu button").Select(button => button.TextContent));

        await page.InteractAsync(it => it.Find(".node-menu button").Click());
        AdvanceUntil(page, () => page.FindAll(".node.is-down").Count == 1);
        await page.InteractAsync(it => it.FindAll(".node")[2].Click());
        Assert.Equal("Restart", page.Find(".node-menu button").TextContent);
    }

    [Fact]
    public void Each_visitor_to_a_shared_server_gets_a_private_run()
    {
        BunitContext.Services.AddSingleton(new HostingMode(AllowsRemoteClients: true));
        var page = BunitContext.Render<HomePage>();
        Assert.Equal(5, page.FindAll(".node.is-up").Count); // All nodes are up in the very first render.
        var own = Assert.Single(Harness.Runs.All, run => run != Harness.Main);
        Assert.EndsWith($"/?run={own.Name}", CurrentUrl, StringComparison.Ordinal);
        Assert.StartsWith($"lab/{own.Name}?", page.Find(".start-foot a").GetAttribute("href"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_request_submitted_after_the_page_is_disposed_is_canceled()
    {
        var page = BunitContext.Render<HomePage>();
        await page.InvokeAsync(() => page.Instance.DisposeAsync().AsTask());

        var get = new ClientRequest.Get(default, Engine.Primitives.Key.Of("cart"), RequestOptions.None);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => page.InvokeAsync(() => page.Instance.Workspace.Requests.SubmitAsync(null, get)));
    }

    [Fact]
    public async Task Pausing_adds_the_event_number_to_the_url()
    {
        var page = BunitContext.Render<HomePage>();
        await page.InvokeAsync(() => page.Instance.Workspace.Keyboard.OnKeyAsync(" "));
        Assert.Contains("?e=", CurrentUrl, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Pressing_t_switches_the_ring_to_its_table_view()
    {
        var page = BunitContext.Render<HomePage>();
        await page.InvokeAsync(() => page.Instance.Workspace.Keyboard.OnKeyAsync("t"));
        Assert.Empty(page.FindAll("svg.ring"));
        Assert.NotNull(page.Find(".ring-table"));
    }

    [Fact]
    public void The_page_shows_progress_while_a_run_is_restored()
    {
        using var runs = new ResumingRunRegistryStub(Harness.Time);
        BunitContext.Services.AddSingleton<IRunRegistry>(runs);
        var page = BunitContext.Render<HomePage>();
        Assert.Contains("Restoring the cluster", page.Find(".play-note").TextContent, StringComparison.Ordinal);

        page.FindAll(".play-note button").First(button => button.TextContent.Contains(RunPageText.StartOver, StringComparison.Ordinal)).Click();

        Assert.True(runs.Run.Monitor.Cancellation.IsCancellationRequested);
    }

    private void Continue(IRenderedComponent<HomePage> page, string outcome)
    {
        page.Interact(it => it.Find(".tour-next").Click());
        WaitForText(page, outcome);
        Assert.All(page.FindAll(".tour-text, svg.ring text"), text =>
            Assert.DoesNotMatch("(?i)context|quorum|coordinator|token|hint|fallback", text.TextContent));
    }

    private void WaitForText(IRenderedComponent<HomePage> page, string text) => AdvanceUntil(page, () =>
        page.Find(".tour-text").TextContent.Contains(text, StringComparison.Ordinal)
        && page.FindAll(".start-over[disabled], .tour-next[aria-disabled]").Count == 0);

    private void AdvanceUntil(IRenderedComponent<HomePage> page, Func<bool> condition)
    {
        for (var turn = 0; turn < 500 && !condition(); turn++)
        {
            AdvanceTicks(5);
            try
            {
                page.WaitForState(condition, TimeSpan.FromMilliseconds(30));
            }
            catch (WaitForFailedException)
            {
                // The condition is not met yet, so advance the run again.
            }
        }

        Assert.True(condition(), page.Find(".tour-text").TextContent);
    }

    private NodeId[] Replicas => [.. Harness.Main.Ring.PreferenceListOf(TourCluster.Key, 3).Order()];

    private string CurrentUrl => BunitContext.Services.GetRequiredService<NavigationManager>().Uri;
}
