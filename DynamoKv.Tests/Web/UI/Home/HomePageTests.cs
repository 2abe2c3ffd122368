// Tests the simulator's home page, apart from the steps of its tour.
using Bunit;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Home;
using DynamoKv.Web.UI.Views.Ring;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Home;

public sealed class HomePageTests : HomePageTestBase
{
    [Fact]
    public void The_first_frame_shows_the_key_and_its_replicas()
    {
        var page = BunitContext.Render<HomePage>();
        Assert.Equal(TourCluster.Key.Text, page.Find(".key-name").TextContent);
        Assert.Equal(Replicas.Select(node => node.Value), page.FindAll(".node")
            .Where(node => node.QuerySelector(".node-role")!.TextContent.StartsWith("replica ", StringComparison.Ordinal))
            .Select(node => node.QuerySelector(".badge-name")!.TextContent));
        Assert.StartsWith(
            $"{LessonLibrary.BuiltInOnly.All.Count} lessons and {ChallengeLibrary.BuiltIn.All.Count} challenges",
            page.Find(".start-links span").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void The_three_shares_after_the_tours_key_belong_to_its_replicas_and_are_wide_enough_to_see()
    {
        var (ring, position) = (Harness.Main.Ring, RingPosition.OfKey(TourCluster.Key));
        foreach (var replica in ring.PreferenceListOf(TourCluster.Key, 3))
        {
            var share = RingShare.Find(ring, position);
            Assert.Equal(replica, share.Owner);
            Assert.InRange(share.Length * 360, 8, 90);
            position = new RingPosition((uint)(((share.Start + share.Length) * RingPosition.Count) + 2));
        }
    }

    [Fact]
    public void The_colors_are_explained_while_the_ring_is_shown()
    {
        var page = BunitContext.Render<HomePage>();
        Assert.Contains(StartText.Colors, page.Find(".start-stage").TextContent, StringComparison.Ordinal);

        page.Interact(it => it.Find(".start-corners button").Click());
        Assert.DoesNotContain(StartText.Colors, page.Find(".start-stage").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void The_Lab_has_the_quorum_dials() =>
        Assert.Single(RenderLabDrawer(LabControlText.TabCluster).FindAll(".quorum-panel"));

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
}
