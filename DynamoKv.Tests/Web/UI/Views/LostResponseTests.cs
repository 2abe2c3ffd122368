using Bunit;
using DynamoKv.Engine.Projections;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.UI.Views.Flow;
using DynamoKv.Web.UI.Views.Log;
using DynamoKv.Web.UI.Views.Ring;

namespace DynamoKv.Tests.UI.Views;

/// <summary>Tests that the views show the outcome that a client saw when no response reached it.</summary>
public sealed class LostResponseTests : ComponentTestBase
{
    private static readonly NodeId Entry = new("D");

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, true)]
    [InlineData(false, false)]
    public void A_response_that_the_client_misses_is_drawn_as_lost(bool isRead, bool leavesOnResponse)
    {
        var cluster = StartCluster(nodes: 5);
        cluster.Put("cart", "jam", via: "A");
        Send(cluster, isRead ? SessionTestHarness.CreateGet("cart") : SessionTestHarness.CreatePut("cart", "milk"));
        cluster.Apply(new DisconnectAction("ann", leavesOnResponse));
        cluster.Advance(1);

        AssertNoResponse(cluster, lostResponses: 1);
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData("ann", false)]
    [InlineData("ann", true)]
    public void A_response_that_a_cut_drops_is_drawn_as_lost_before_the_client_notices(string? client, bool isRead)
    {
        var cluster = StartCluster(nodes: 5);
        cluster.Put("cart", "jam", via: "A");
        cluster.Apply(new ClientCutAction("cut", [], [Entry], IsOfAnswers: true));
        var request = isRead ? SessionTestHarness.CreateGet("cart") : SessionTestHarness.CreatePut("cart", "milk");
        Send(cluster, request, client);
        cluster.Advance(1);

        AssertNoResponse(cluster, lostResponses: 1);
        Assert.Equal(OperationState.Unknown, cluster.Session.Current.Head.Operations[^1].State);

        cluster.Apply(new HealAction("cut"));
        AssertNoResponse(cluster, lostResponses: 1);
    }

    [Theory]
    [InlineData("bob", "D")]
    [InlineData("ann", "A")]
    public void A_cut_of_another_client_or_node_loses_no_response(string client, string node)
    {
        var cluster = StartCluster(nodes: 5);
        cluster.Apply(new ClientCutAction("cut", [client], [new NodeId(node)], IsOfAnswers: true));
        Send(cluster, SessionTestHarness.CreatePut("cart", "milk"));
        cluster.Advance(1);

        Assert.Empty(RenderView<RingView>(cluster, "cart").FindAll(".lost-response"));
        Assert.Contains("succeeded", RenderView<FlowView>(cluster, "cart").Summary(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_request_that_reaches_its_node_after_the_client_has_left_is_drawn_as_lost()
    {
        var cluster = StartCluster(nodes: 5);
        cluster.Apply(new PauseAction(Entry));
        Send(cluster, SessionTestHarness.CreatePut("cart", "milk"));
        cluster.Apply(new DisconnectAction("ann"));
        cluster.Apply(new ResumeAction(Entry));
        cluster.Advance(1);

        AssertNoResponse(cluster, lostResponses: 1);
    }

    [Fact]
    public void A_node_that_crashes_during_a_request_sends_no_response()
    {
        var cluster = StartStalledPut();
        cluster.Crash(Entry.Value);

        AssertNoResponse(cluster, lostResponses: 0);
    }

    [Fact]
    public void A_client_that_gives_up_does_not_make_the_quorum_fail()
    {
        var cluster = StartStalledPut();
        cluster.Apply(new DisconnectAction("ann"));
        AssertNoResponse(cluster, lostResponses: 0);
        Assert.Empty(RenderView<RingView>(cluster, "cart").FindAll(".quorum-meter.is-failed"));

        cluster.Apply(new ResumeAction(new NodeId(cluster.ReplicasOf("cart").First(name => name != Entry.Value))));

        AssertNoResponse(cluster, lostResponses: 1);
    }

    private SimulatedCluster StartStalledPut()
    {
        var cluster = StartCluster(nodes: 5);
        foreach (var name in new[] { "A", "B", "C", "E" })
        {
            cluster.Session.Controls!.Apply(new PauseAction(new NodeId(name)));
        }

        Send(cluster, SessionTestHarness.CreatePut("cart", "milk"));
        cluster.Advance(0.1);
        return cluster;
    }

    private static void Send(SimulatedCluster cluster, ClientRequest request, string? client = "ann") =>
        cluster.Session.Controls!.Apply(
            new RequestAction(Entry, request with { Operation = new OperationId(Entry, 1) }, client));

    private void AssertNoResponse(SimulatedCluster cluster, int lostResponses)
    {
        var (ring, flow) = (RenderView<RingView>(cluster, "cart"), RenderView<FlowView>(cluster, "cart"));
        Assert.Matches("no response|error", ring.Find(".is-latest .client-response.ink-bad").TextContent);
        Assert.Equal("✕ no response", flow.Find(".request-outcome.ink-bad").TextContent);
        Assert.Equal(lostResponses, ring.FindAll(".lost-response").Count);
        Assert.Equal(lostResponses, flow.FindAll(".lost-response").Count);
        Assert.DoesNotContain("succeeded", flow.Summary(), StringComparison.Ordinal);

        var log = RenderView<LogView>(cluster, "cart");
        var request = log.FindAll(".log-story tbody").First(group => group.QuerySelector("th") is not null);
        Assert.Equal(LogText.NoResponse, request.QuerySelector("th .quiet")?.TextContent);
        Assert.Empty(request.QuerySelectorAll(".tone-success"));
        Assert.Matches("never reaches the client|loses its connection", log.Summary());
    }
}
