using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.UI.Player.Runs;

namespace DynamoKv.Web.UI.Player.Membership;

/// <summary>
/// Stages and commits a membership change in one step, with the commands that an operator would send.
/// </summary>
internal sealed class MembershipShortcuts(RunForker forks, PageTaskRunner tasks)
{
    // In a fork of the very first events, no node is running yet.
    private static readonly Instant NodesStarted = Instant.After(TimeSpan.FromMilliseconds(50));

    private Task _change = Task.CompletedTask;

    public void AddNode() => Change((planner, snapshot) =>
    {
        var members = planner.Membership.Members.Select(member => member.Record).ToArray();
        var node = new NodeId(
            NodeNameGenerator.GetNextName([.. snapshot.Nodes.Keys.Union(members.Select(member => member.Id))]));
        var tokens = RingMember.EvenTokens(
            members.Where(member => member.Phase == MemberPhase.Joined).Select(member => member.Tokens));
        var join = new NodeCommand.StageJoin(default, node, "", tokens, RackChooser.FindSmallest(members));
        return (join, TextTemplate.Format(MembershipText.Joining, node));
    });

    public void RemoveNode() => Change((planner, snapshot) =>
    {
        var node = planner.Membership.Present
            .MaxBy(member => (member.Record.Phase != MemberPhase.Leaving, NodeStyle.ForNode(snapshot, member.Record.Id)
                .Index))!.Record.Id;
        return (new NodeCommand.StageLeave(default, node), TextTemplate.Format(MembershipText.Leaving, node));
    });

    public void SetQuorum(Quorum quorum) => Change((_, _) =>
        (new NodeCommand.StageQuorum(default, quorum),
            TextTemplate.Format(MembershipText.QuorumChanging, quorum.N, quorum.R, quorum.W)));

    private void Change(Func<NodeSnapshot, ClusterSnapshot, (NodeCommand Stage, string Notice)> plan) =>
        tasks.Start(() => _change = ChangeAsync(_change, plan));

    private async Task ChangeAsync(
        Task previous, Func<NodeSnapshot, ClusterSnapshot, (NodeCommand Stage, string Notice)> plan)
    {
        // A quick second click would otherwise find the plan that the first one has staged.
        await previous.ConfigureAwait(
            ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        var session = await forks.PrepareActionAsync();
        if (session.Now < NodesStarted)
        {
            session.Controls!.AdvanceTo(NodesStarted, tasks.PageClosedToken);
        }

        var snapshot = session.Current.Head;
        var planner = snapshot.Nodes.Values.Where(node => node.Condition == NodeCondition.Up)
            .Select(node => session.GetNodeStatus(node.Id)).FirstOrDefault(status => status is { IsMember: true });
        if (planner is not { Membership.Plan: null })
        {
            tasks.ShowWarning(planner is null ? MembershipText.NoMember : MembershipText.PlanExists);
            return;
        }

        Task<CommandAnswer> SendAsync(NodeCommand command) =>
            session.SendCommandAsync(planner.Self, command, tasks.PageClosedToken);
        var (stage, notice) = plan(planner, snapshot);
        var response = await SendAsync(stage);
        if (response is CommandAnswer.PlanShown { Plan.ChangeCount: > 1 })
        {
            tasks.ShowWarning(MembershipText.PlanExists);
            return;
        }

        if (response is CommandAnswer.PlanShown staged)
        {
            response = await SendAsync(new NodeCommand.CommitPlan(default) { PlanId = staged.Plan?.Id });
        }

        if (response is CommandAnswer.Refused refused)
        {
            await SendAsync(new NodeCommand.ClearPlan(default));
            tasks.ShowWarning(TextTemplate.Format(MembershipText.CommandRefused, planner.Self, refused.Reason));
            return;
        }

        if (stage is NodeCommand.StageJoin join)
        {
            session.Controls!.Apply(new StartNodeAction(join.Node));
        }

        // No plan was displayed, so the commit has given up nothing, and may wait for a member that is down.
        var wait = stage is NodeCommand.StageLeave
            ? ChangeWarnings.DescribeWait(session, session.GetNodeStatus(planner.Self))
            : [];
        tasks.ShowInfo(string.Join(' ', [notice, .. wait]));
    }
}
