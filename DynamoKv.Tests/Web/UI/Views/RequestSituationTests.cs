using Bunit;
using DynamoKv.Tests.Sessions;
using DynamoKv.Tests.UI.Lab;
using DynamoKv.Web.UI.Views.Flow;
using DynamoKv.Web.UI.Views.Ring;
using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Tests.UI.Views;

/// <summary>Tests how the pictures show a stale read, a hinted handoff and a later partition.</summary>
public sealed class RequestSituationTests : LabTestBase
{
    [Fact]
    public void A_stale_read_does_not_look_like_a_success()
    {
        var cluster = StartCluster(nodes: 5);
        cluster.Put("cart", "jam", via: "D");
        cluster.Partition(["A", "B"], ["C", "D", "E"]);
        cluster.Put("cart", "left", via: "B");
        cluster.Get("cart", via: "D");

        var (ring, flow) = (RenderView<RingView>(cluster, "cart"), RenderView<FlowView>(cluster, "cart"));
        Assert.Equal("jam", ring.Find(".client-card .is-old").TextContent);
        Assert.EndsWith("stale read", ring.Find(".client-response.ink-bad").TextContent, StringComparison.Ordinal);
        Assert.Empty(ring.FindAll(".quorum-meter .slip:not(.is-old)"));
        Assert.Contains("The read missed “left”.", ring.Summary(), StringComparison.Ordinal);
        Assert.Equal("jam", flow.Find(".returned-value.is-old").TextContent);
        Assert.Contains("stale read", flow.Find(".request-outcome.ink-bad").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void A_stale_read_is_not_said_to_miss_the_value_that_it_returned()
    {
        var cluster = StartCluster(nodes: 5);
        cluster.Put("cart", "jam", via: "D");
        cluster.Partition(["A", "B"], ["C", "D", "E"]);
        cluster.Put("cart", "jam", via: "B");
        cluster.Get("cart", via: "D");

        var summary = RenderView<RingView>(cluster, "cart").Summary();
        Assert.Contains("“jam” was written again", summary, StringComparison.Ordinal);
        Assert.DoesNotContain("missed “jam”", summary, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_values_of_a_request_stop_looking_current_when_they_expire(bool isRead)
    {
        var (cluster, tracker) = (StartCluster(nodes: 5), new KeyRequestTracker());
        cluster.Put("cart", "jam", via: "D", TimeSpan.FromSeconds(5));
        if (isRead)
        {
            cluster.Get("cart", via: "D");
        }

        // An open page keeps its tracker, so a cached description must not outlive the value.
        bool IsDeleted()
        {
            var (run, key) = (cluster.Session, Engine.Primitives.Key.Of("cart"));
            var client = tracker.GetAt(run, run.LastEvent, key, new RingClientNames([])).Flow!.Client;
            return (client.Value ?? client.ReturnedValues.Single()).IsDeleted;
        }

        Assert.False(IsDeleted());
        Assert.Empty(RenderView<FlowView>(cluster, "cart").FindAll(".slip.is-deleted"));
        cluster.Advance(5);

        Assert.True(IsDeleted());
        var flow = RenderView<FlowView>(cluster, "cart");
        Assert.Equal(["jam"], flow.FindAll(".slip.is-deleted").Select(label => label.TextContent).Distinct());
        Assert.Empty(flow.FindAll(".slip:not(.is-deleted)"));
        Assert.Empty(RenderView<RingView>(cluster, "cart").FindAll(".slip:not(.is-deleted)"));
    }

    [Fact]
    public void A_read_of_an_expired_value_shows_no_current_value()
    {
        var cluster = StartCluster(nodes: 5);
        cluster.Put("cart", "jam", via: "D", TimeSpan.FromSeconds(2));
        cluster.Advance(2);
        cluster.Get("cart", via: "D");

        var flow = RenderView<FlowView>(cluster, "cart");
        Assert.Equal(["expired"], flow.FindAll(".read-value").Select(label => label.TextContent).Distinct());
        Assert.Empty(flow.FindAll(".slip:not(.is-deleted)"));
    }

    [Fact]
    public void The_arrows_of_a_request_do_not_cross_a_later_partition()
    {
        var cluster = StartCluster(nodes: 5);
        cluster.Put("cart", "jam", via: "D");
        int CountArrows() => RenderView<RingView>(cluster, "cart").FindAll(".request-line").Count;
        Assert.Equal(2, CountArrows());
        cluster.Partition(["A", "B"], ["C", "D", "E"]);
        Assert.Equal(1, CountArrows());
        cluster.HealPartition();
        Assert.Equal(2, CountArrows());
    }

    [Theory]
    [InlineData(1, "it did not respond to {0} earlier")]
    [InlineData(40, "{0} had no recent heartbeat from it")]
    public void The_flow_says_why_a_replica_was_skipped(int seconds, string reason)
    {
        var cluster = StartCluster(nodes: 5);
        var (coordinator, skipped) = (cluster.ReplicasOf("cart")[0], cluster.ReplicasOf("cart")[1]);
        cluster.Partition([skipped], [.. "ABCDE".Select(name => $"{name}").Except([skipped])]);
        cluster.Put("cart", "eggs", via: coordinator);
        Assert.Empty(RenderView<FlowView>(cluster, "cart").FindAll(".skip-reason"));
        cluster.Advance(seconds);
        cluster.Put("cart", "jam", via: coordinator);

        var flow = RenderView<FlowView>(cluster, "cart");

        var note = TextTemplate.Format(reason, coordinator);
        Assert.Equal(note, flow.Find(".skip-reason").TextContent);
        Assert.Contains(
            $"{skipped} skipped. {skipped} was skipped because {note}.",
            flow.FindAll(".lane title").Select(title => title.TextContent));
    }

    [Fact]
    public void A_put_shows_the_outage_the_restart_and_the_delivery_of_its_hint()
    {
        var cluster = StartCluster(nodes: 5);
        cluster.Crash("C");
        cluster.Put("cart", "eggs", via: "D");
        cluster.Advance(3);
        Assert.Empty(RenderView<FlowView>(cluster, "cart").FindAll(".delivered-value"));
        cluster.Restart("C");
        cluster.Advance(12);

        var flow = RenderView<FlowView>(cluster, "cart");
        Assert.Matches(@"^C was down, so \w kept a hint and delivered it when C returned\.", flow.Summary());
        Assert.Equal("eggs", flow.Find(".delivered-value").TextContent);
        Assert.Single(flow.FindAll(".hint-bar"));
        Assert.Contains("down", flow.Labels());
        Assert.Contains("restarts", flow.Labels());
        Assert.Contains(flow.Labels(), label => label.EndsWith(" s later", StringComparison.Ordinal));
    }

    [Slow]
    [Fact]
    public async Task The_Lab_returns_to_a_put_when_its_hint_is_delivered()
    {
        Open();
        var run = Workspace.Run.Session;
        var replicas = run.Ring.PreferenceListOf(Engine.Primitives.Key.Of("tea"), 3);
        run.Controls!.Apply(new CrashAction(replicas[2], CrashLoss.Memory));
        var put = SessionTestHarness.CreatePut("tea", "green") with { Options = new(IsSloppy: true) };
        await SendAsync(put);
        await SendAsync(SessionTestHarness.CreateGet("tea"));
        Assert.StartsWith("You: get tea", Read(".view-now")[1], StringComparison.Ordinal);

        run.Controls.Apply(new RestartAction(replicas[2]));
        await AdvanceAsync(15);
        Assert.Equal(["green"], Read(".delivered-value"));

        async Task SendAsync(ClientRequest request)
        {
            await Page.InvokeAsync(() => { _ = Workspace.Requests.SubmitAsync(replicas[0], request); });
            await AdvanceAsync(2);
        }
    }

    [Fact]
    public void The_table_of_the_flow_shows_the_same_request_as_its_picture()
    {
        Open();
        var (summary, lanes, arrows) = (Read(".view-now")[1], Read(".lane title"), Read(".request-message").Length);
        Page.Interact(page => page.FindAll(".pane-table")[1].Click());
        Assert.Equal(summary, Read(".view-now")[1]);
        Assert.Equal(lanes, Page.FindAll(".request-row-lane")
            .Select(row => $"{row.Children[0].TextContent} {row.Children[1].TextContent}"));
        Assert.Equal(arrows, Read(".request-row-message").Length);
    }
}
