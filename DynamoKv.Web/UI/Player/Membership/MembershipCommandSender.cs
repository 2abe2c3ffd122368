using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.UI.Player.Commands;
using DynamoKv.Web.UI.Player.Workspace;

namespace DynamoKv.Web.UI.Player.Membership;

/// <summary>Sends each membership command to the right member, and ignores a repeat while it is in flight.</summary>
/// <remarks>A method that returns a Boolean returns true if the member accepted the command.</remarks>
internal sealed class MembershipCommandSender(RunWorkspace workspace, MembershipModel model)
{
    private readonly HashSet<NodeCommand> _inFlight = [];

    /// <summary>The reason that the user cannot change the membership, or null if the user can.</summary>
    public string? DisabledReason => workspace.Permissions.CanSendCommands
        ? model.UnavailableReason
        : workspace.Permissions.CommandsDisabledReason ?? FaultText.NoControls;

    public bool IsDisabled => DisabledReason is not null;

    public Task<bool> SendToPlannerAsync(NodeCommand command) => SendAsync(model.Planner?.Self, command);

    /// <summary>Adds a leave to the plan. A new plan is stored on a member that stays, if one responds.</summary>
    public Task<bool> StageLeaveAsync(NodeId node)
    {
        var planner = model.Plan is null && model.Planner?.Self == node
            ? model.RespondingMembers.FirstOrDefault(status => status.Self != node) ?? model.Planner
            : model.Planner;
        return SendAsync(planner?.Self, new NodeCommand.StageLeave(default, node));
    }

    /// <summary>Checks a removal, and makes it the page's plan. Changes nothing in the cluster.</summary>
    /// <returns>The reason that the removal was not planned, or null if it was.</returns>
    public async Task<string?> PlanRemovalAsync(NodeCommand.ForgetMember command)
    {
        if ((DisabledReason ?? FindProblem(command)) is { } problem)
        {
            return problem;
        }

        var epoch = model.Newest?.Epoch;
        var preview = new NodeCommand.ShowPlan(default) { Removal = command };
        var response = workspace.Run.Session.Self is { } self
            ? await workspace.Commands.QueryAsync(self, preview)
            : null;
        if (response is not CommandAnswer.PlanShown { Plan: { } plan })
        {
            return (response as CommandAnswer.Refused)?.Reason ?? MembershipText.RemovalUnchecked;
        }

        model.SetRemoval(new(command, plan, epoch));
        return null;
    }

    /// <summary>Checks a reviewed removal again, because the cluster may have changed, and commits it.</summary>
    public async Task<bool> CommitRemovalAsync(PlannedRemoval removal)
    {
        if (model.Removal != removal)
        {
            return false;
        }

        if (FindProblem(removal.Command) is { } problem)
        {
            workspace.Tasks.ShowWarning(problem);
            return false;
        }

        var isAccepted = await SendToPlannerAsync(removal.Command);
        if (isAccepted)
        {
            model.SetRemoval(null);
        }

        return isAccepted;
    }

    public async Task<bool> SendAsync(NodeId? member, NodeCommand command)
    {
        if (IsDisabled || member is not { } target || !_inFlight.Add(command))
        {
            return false;
        }

        try
        {
            var nodeToStart = (command as NodeCommand.StageJoin)?.Node;
            return await workspace.Commands.ExecuteAsync(new PanelCommandRequest(target, command, nodeToStart));
        }
        finally
        {
            _inFlight.Remove(command);
        }
    }

    private string? FindProblem(NodeCommand.ForgetMember command) => model.Planner switch
    {
        null => MembershipText.MembersNone,
        { Membership.Plan: not null } => MembershipText.PlanBlocksRemoval,
        var planner => RemovalGuard.FindProblem(workspace.Run.Session, planner.Self, command),
    };
}
