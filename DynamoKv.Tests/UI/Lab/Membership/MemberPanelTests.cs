// Tests the panels for cluster members, staged plans and transfers.
using Bunit;
using DynamoKv.Web.UI.Lab.Membership;

namespace DynamoKv.Tests.UI.Lab.Membership;

public sealed class MemberPanelTests : ComponentTestBase
{
    private readonly List<PanelCommandRequest> _commandRequests = [];

    private NodeSnapshot[] NodeSnapshots => [.. Snapshot.Nodes.Keys.Select(Harness.Main.GetNodeStatus).OfType<NodeSnapshot>()];

    [Fact]
    public void Lists_every_member_as_seen_by_the_selected_node()
    {
        AdvanceTicks(40);
        var panel = RenderMembers();
        Assert.Equal(["A", "B", "C", "D", "E"], panel.FindAll("tbody th").Select(cell => cell.TextContent));
        panel.Find("select").Change("C");
        Assert.Equal("C", panel.Find("select").GetAttribute("value"));
        Assert.Contains(panel.FindAll("tbody td"), cell => cell.TextContent == "● up");
    }

    [Fact]
    public void Membership_changes_are_unavailable_without_gossip()
    {
        var withoutGossip = NodeSnapshots.Select(account => account with { Membership = account.Membership with { Members = [] } }).ToArray();

        var panel = BunitContext.Render<MemberPanel>(with => with.Add(it => it.NodeSnapshots, withoutGossip));

        Assert.Contains(MembershipText.MembersFixed, panel.Find(".quiet").TextContent, StringComparison.Ordinal);
        Assert.Empty(panel.FindAll("form"));
    }

    [Fact]
    public void Planning_a_join_starts_the_new_node()
    {
        var panel = RenderMembers();
        panel.Find("form").Submit();
        var request = Assert.Single(_commandRequests);
        Assert.Equal((new NodeId("A"), new NodeId("F")), (request.Target, request.NodeToStart));
        var join = Assert.IsType<NodeCommand.StageJoin>(request.Command);
        // The default token count matches that of the other members.
        Assert.Equal((new NodeId("F"), 8), (join.Node, join.Tokens));
    }

    [Fact]
    public void A_join_uses_the_entered_token_count()
    {
        var panel = RenderMembers();
        panel.Find(".join-places input").Input("0");
        panel.Find("form").Submit();
        Assert.Equal(TextTemplate.Format(MembershipText.InvalidTokenCount, 65_536), panel.Find("[role=alert]").TextContent);
        panel.Find(".join-places input").Input("150");
        panel.Find("form").Submit();
        Assert.Equal(150, Assert.IsType<NodeCommand.StageJoin>(Assert.Single(_commandRequests).Command).Tokens);
    }

    [Fact]
    public void An_invalid_node_name_shows_an_error()
    {
        var panel = RenderMembers();
        panel.Find("form input").Input("no good");
        panel.Find("form").Submit();
        Assert.Contains("no good", panel.Find("[role=alert]").TextContent, StringComparison.Ordinal);
        Assert.Empty(_commandRequests);
    }

    [Fact]
    public void An_overlong_node_name_shows_the_length_limit()
    {
        var panel = RenderMembers();
        panel.Find("form input").Input(new string('n', 70));
        panel.Find("form").Submit();
        Assert.Equal(TextTemplate.Format(ShellText.TooLong, 70, 63), panel.Find("[role=alert]").TextContent);
        Assert.Equal(70, panel.Find("form input").GetAttribute("value")!.Length);
        Assert.Empty(_commandRequests);
    }

    [Fact]
    public void A_plan_shows_the_data_distribution_before_and_after_the_change()
    {
        StageChange(new NodeCommand.StageLeave(default, new NodeId("E")));
        var panel = RenderMembers();
        var row = panel.FindAll(".plan tbody tr").Single(line => line.QuerySelector("th")!.TextContent == "E");
        Assert.NotEqual("0", row.QuerySelectorAll("td")[0].TextContent);
        Assert.Equal("0", row.QuerySelectorAll("td")[1].TextContent);
        panel.FindAll(".plan button")[0].Click();
        panel.FindAll(".plan button")[1].Click();

        var commit = Assert.IsType<NodeCommand.CommitPlan>(_commandRequests[0].Command);
        Assert.Equal(NodeSnapshots[0].Membership.Plan!.Id, commit.PlanId);
        Assert.IsType<NodeCommand.ClearPlan>(_commandRequests[1].Command);
    }

    [Fact]
    public void A_failed_member_of_a_real_cluster_can_be_replaced_after_typing_its_name()
    {
        var snapshots = NodeSnapshots;
        snapshots[0] = snapshots[0] with
        {
            Membership = snapshots[0].Membership with
            {
                Members = [.. snapshots[0].Membership.Members.Select(member => member.Record.Id.Value == "C" ? member with { Status = PeerStatus.Down } : member)],
            },
        };
        var panel =
            BunitContext.Render<MemberPanel>(
                with =>
                    with.Add(it => it.NodeSnapshots, snapshots)
                        .Add(it => it.NeedsAddress, true)
                        .Add(it => it.OnCommand, _commandRequests.Add));
        panel.Find("form.loss").Submit();
        Assert.Equal(TextTemplate.Format(MembershipText.LostConfirmPrompt, "C"), panel.Find("form.loss [role=alert]").TextContent);
        Assert.Empty(_commandRequests);

        panel.FindAll("form.loss input")[0].Input("C");
        panel.FindAll("form.loss input")[1].Input("G");
        panel.FindAll("form.loss input")[2].Input("http://127.0.0.1:9");
        panel.Find("form.loss").Submit();
        var lost = Assert.IsType<NodeCommand.ForgetMember>(Assert.Single(_commandRequests).Command);
        Assert.Equal((new NodeId("C"), new NodeId("G"), "http://127.0.0.1:9"), (lost.Node, lost.By!.Node, lost.By.Address));
        Assert.Empty(RenderMembers().FindAll("form.loss"));
    }

    [Fact]
    public void The_transfers_for_a_join_can_be_paused()
    {
        Harness.Controls.Apply(new JoinAction(new NodeId("F"), 150));
        for (var tick = 0; tick < 200 && TransferFormatter.GetDistinctTransfers(NodeSnapshots).Count == 0; tick++)
        {
            AdvanceTicks(1);
        }

        var panel = BunitContext.Render<TransferPanel>(with => with.Add(it => it.NodeSnapshots, NodeSnapshots).Add(it => it.OnCommand, _commandRequests.Add));
        Assert.Contains("→ F", panel.Find(".way").TextContent, StringComparison.Ordinal);
        Assert.Equal("F is joining", panel.Find(".reason").TextContent);
        panel.Find("button").Click();
        Assert.All(_commandRequests, request => Assert.IsType<NodeCommand.PauseTransfers>(request.Command));
        Assert.NotEmpty(_commandRequests);
    }

    [Fact]
    public void The_leave_button_is_enabled_for_a_joining_node_but_not_a_leaving_node()
    {
        Harness.Controls.Apply(new JoinAction(new NodeId("F"), 150));
        AdvanceTicks(1);
        Assert.False(FindLeaveButton("F").HasAttribute("disabled"));
        for (var tick = 0; tick < 400 && NodeSnapshots[0].Membership.Members.Any(member => member.Record.Phase != MemberPhase.Joined); tick++)
        {
            AdvanceTicks(1);
        }

        Harness.Controls.Apply(new LeaveAction(new NodeId("F")));
        AdvanceTicks(1);
        Assert.True(FindLeaveButton("F").HasAttribute("disabled"));

        AngleSharp.Dom.IElement FindLeaveButton(string name) =>
            RenderMembers().FindAll("tbody tr").Single(row => row.QuerySelector("th")!.TextContent == name).QuerySelector("button")!;
    }

    [Fact]
    public void The_empty_transfer_panel_explains_how_to_start_a_transfer() => Assert.Contains(
        MembershipText.TransfersNone,
        BunitContext.Render<TransferPanel>(with => with.Add(it => it.NodeSnapshots, NodeSnapshots))
            .Find(".quiet").TextContent,
        StringComparison.Ordinal);

    private IRenderedComponent<MemberPanel> RenderMembers() => BunitContext.Render<MemberPanel>(with => with
        .Add(it => it.NodeSnapshots, NodeSnapshots).Add(it => it.OnCommand, _commandRequests.Add));

    private void StageChange(NodeCommand command)
    {
        _ = Harness.Main.SendCommandAsync(new NodeId("A"), command, CancellationToken.None);
        AdvanceTicks(2);
    }
}
