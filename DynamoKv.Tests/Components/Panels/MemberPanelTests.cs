// Members, plans and transfers as panels.
using Bunit;
using DynamoKv.Web.Components.Panels;
using DynamoKv.Web.Components.Texts;

namespace DynamoKv.Tests.Components.Panels;

public sealed class MemberPanelTests : ComponentBench
{
    private readonly List<NodeOrder> _orders = [];

    private NodeSnapshot[] Accounts => [.. Snapshot.Nodes.Keys.Select(Bench.Main.Inspect).OfType<NodeSnapshot>()];

    [Fact]
    public void Every_member_is_shown_as_one_node_sees_it()
    {
        Play(40);
        var panel = RenderMembers();
        Assert.Equal(["A", "B", "C", "D", "E"], panel.FindAll("tbody th").Select(cell => cell.TextContent));
        panel.Find("select").Change("C");
        Assert.Equal("C", panel.Find("select").GetAttribute("value"));
        Assert.Contains(panel.FindAll("tbody td"), cell => cell.TextContent == "● up");
    }

    [Fact]
    public void Without_gossip_nobody_can_join_and_the_panel_says_so()
    {
        var silent = Accounts.Select(account => account with { Membership = account.Membership with { Members = [] } }).ToArray();

        var panel = Page.Render<MemberPanel>(with => with.Add(it => it.Accounts, silent));

        Assert.Contains(ClusterText.MembersFixed, panel.Find(".quiet").TextContent, StringComparison.Ordinal);
        Assert.Empty(panel.FindAll("form"));
    }

    [Fact]
    public void A_join_is_planned_at_a_member_and_the_newcomer_is_to_be_started()
    {
        var panel = RenderMembers();
        panel.Find("form").Submit();
        var order = Assert.Single(_orders);
        Assert.Equal((new NodeId("A"), new NodeId("F")), (order.At, order.Start));
        var join = Assert.IsType<NodeCommand.StageJoin>(order.Command);
        Assert.Equal((new NodeId("F"), 8), (join.Node, join.Tokens)); // as many as the others have
    }

    [Fact]
    public void A_newcomer_has_as_many_places_as_somebody_gives_it()
    {
        var panel = RenderMembers();
        panel.Find(".join-places input").Input("0");
        panel.Find("form").Submit();
        Assert.Equal(TextTemplate.Fill(ClusterText.BadPlaces, 65_536), panel.Find("[role=alert]").TextContent);
        panel.Find(".join-places input").Input("150");
        panel.Find("form").Submit();
        Assert.Equal(150, Assert.IsType<NodeCommand.StageJoin>(Assert.Single(_orders).Command).Tokens);
    }

    [Fact]
    public void A_name_that_no_node_can_have_is_explained()
    {
        var panel = RenderMembers();
        panel.Find("form input").Input("no good");
        panel.Find("form").Submit();
        Assert.Contains("no good", panel.Find("[role=alert]").TextContent, StringComparison.Ordinal);
        Assert.Empty(_orders);
    }

    [Fact]
    public void A_name_that_is_too_long_is_told_with_both_numbers_and_stays()
    {
        var panel = RenderMembers();
        panel.Find("form input").Input(new string('n', 70));
        panel.Find("form").Submit();
        Assert.Equal(TextTemplate.Fill(ShellText.TooLong, 70, 63), panel.Find("[role=alert]").TextContent);
        Assert.Equal(70, panel.Find("form input").GetAttribute("value")!.Length);
        Assert.Empty(_orders);
    }

    [Fact]
    public void A_plan_shows_copies_before_and_after_and_can_be_committed_or_cleared()
    {
        Stage(new NodeCommand.StageLeave(default, new NodeId("E")));
        var panel = RenderMembers();
        var row = panel.FindAll(".plan tbody tr").Single(line => line.QuerySelector("th")!.TextContent == "E");
        Assert.NotEqual("0", row.QuerySelectorAll("td")[0].TextContent);
        Assert.Equal("0", row.QuerySelectorAll("td")[1].TextContent);
        panel.FindAll(".plan button")[0].Click();
        panel.FindAll(".plan button")[1].Click();

        Assert.IsType<NodeCommand.CommitPlan>(_orders[0].Command);
        Assert.IsType<NodeCommand.ClearPlan>(_orders[1].Command);
    }

    [Fact]
    public void A_silent_member_of_a_real_cluster_is_given_up_by_its_name_and_replaced()
    {
        var accounts = Accounts;
        accounts[0] = accounts[0] with
        {
            Membership = accounts[0].Membership with
            {
                Members = [.. accounts[0].Membership.Members.Select(member => member.Record.Id.Value == "C" ? member with { Status = PeerStatus.Down } : member)],
            },
        };
        var panel = Page.Render<MemberPanel>(with => with.Add(it => it.Accounts, accounts).Add(it => it.NeedsAddress, true).Add(it => it.OnOrder, _orders.Add));
        panel.Find("form.loss").Submit();
        Assert.Equal(TextTemplate.Fill(ClusterText.LostNot, "C"), panel.Find("form.loss [role=alert]").TextContent);
        Assert.Empty(_orders);

        panel.FindAll("form.loss input")[0].Input("C");
        panel.FindAll("form.loss input")[1].Input("G");
        panel.FindAll("form.loss input")[2].Input("http://127.0.0.1:9");
        panel.Find("form.loss").Submit();
        var lost = Assert.IsType<NodeCommand.ForgetMember>(Assert.Single(_orders).Command);
        Assert.Equal((new NodeId("C"), new NodeId("G"), "http://127.0.0.1:9"), (lost.Node, lost.By!.Node, lost.By.Address));
        Assert.Empty(RenderMembers().FindAll("form.loss"));
    }

    [Fact]
    public void Transfers_of_a_join_are_shown_with_their_progress_and_the_newcomer_is_on_the_ring()
    {
        Bench.Controls.Apply(new JoinAction(new NodeId("F"), 150));
        for (var tick = 0; tick < 200 && TransferText.Lines(Accounts).Count == 0; tick++)
        {
            Play(1);
        }

        var panel = Page.Render<TransferPanel>(with => with.Add(it => it.Accounts, Accounts).Add(it => it.OnOrder, _orders.Add));
        Assert.Contains("→ F", panel.Find(".way").TextContent, StringComparison.Ordinal);
        Assert.Equal("F is joining", panel.Find(".reason").TextContent);
        panel.Find("button").Click();
        Assert.All(_orders, order => Assert.IsType<NodeCommand.PauseTransfers>(order.Command));
        Assert.NotEmpty(_orders);
    }

    [Fact]
    public void Who_is_still_joining_may_leave_again_and_who_leaves_may_not()
    {
        Bench.Controls.Apply(new JoinAction(new NodeId("F"), 150));
        Play(1);
        Assert.False(LeaveButton("F").HasAttribute("disabled"));
        for (var tick = 0; tick < 400 && Accounts[0].Membership.Members.Any(member => member.Record.Phase != MemberPhase.Joined); tick++)
        {
            Play(1);
        }

        Bench.Controls.Apply(new LeaveAction(new NodeId("F")));
        Play(1);
        Assert.True(LeaveButton("F").HasAttribute("disabled"));

        AngleSharp.Dom.IElement LeaveButton(string name) =>
            RenderMembers().FindAll("tbody tr").Single(row => row.QuerySelector("th")!.TextContent == name).QuerySelector("button")!;
    }

    [Fact]
    public void Without_transfers_the_panel_says_how_to_get_some() => Assert.Contains(
        ClusterText.TransfersNone, Page.Render<TransferPanel>(with => with.Add(it => it.Accounts, Accounts)).Find(".quiet").TextContent, StringComparison.Ordinal);

    private IRenderedComponent<MemberPanel> RenderMembers() => Page.Render<MemberPanel>(with => with
        .Add(it => it.Accounts, Accounts).Add(it => it.OnOrder, _orders.Add));

    private void Stage(NodeCommand command)
    {
        _ = Bench.Main.SendCommandAsync(new NodeId("A"), command, CancellationToken.None);
        Play(2);
    }
}
