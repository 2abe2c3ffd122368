using DynamoKv.Web.UI.Player.Commands;
using DynamoKv.Web.UI.Player.Workspace;

namespace DynamoKv.Web.UI.Player.Membership;

/// <summary>Sends each membership command to the right member, and ignores a repeat while it is in flight.</summary>
/// <remarks>Each method returns true if the member accepted the command.</remarks>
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
}
