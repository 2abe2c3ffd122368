using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.UI.Player.Faults;
using DynamoKv.Web.UI.Player.Runs;

namespace DynamoKv.Web.UI.Player.Commands;

/// <summary>Sends administrative commands to nodes from a page and shows their responses.</summary>
internal sealed class NodeCommandSender(
    DisplayedRun run, RunPermissions permissions, RunForker forks, FaultInjector faults, PageTaskRunner tasks)
{
    public Task DeliverHintsAsync(HintTableRow hints) =>
        SendAsync(hints.Holder, new NodeCommand.DeliverHints(default, hints.Target));

    /// <summary>Sends a panel's command. In a simulation, also starts the node that the command adds.</summary>
    /// <returns>True if the node accepted the command.</returns>
    public async Task<bool> ExecuteAsync(PanelCommandRequest request)
    {
        var isAccepted = await SendAsync(request.Target, request.Command);
        if (isAccepted && request.NodeToStart is { } added
            && run.Session.Controls is not null && !run.Session.Current.Head.Nodes.ContainsKey(added))
        {
            faults.Apply(new StartNodeAction(added));
        }

        return isAccepted;
    }

    /// <summary>Returns true if the node accepted the command.</summary>
    public async Task<bool> SendAsync(NodeId node, NodeCommand command) =>
        await QueryAsync(node, command) is { } response && ReportResponse(node, command, response);

    /// <summary>Returns the node's response without showing it. Reports a failure to send, and returns null.</summary>
    public async Task<CommandAnswer?> QueryAsync(NodeId node, NodeCommand command)
    {
        try
        {
            permissions.RequireAny(ActKinds.Of(command));
            var session = await forks.PrepareActionAsync();
            var pending = session.SendCommandAsync(node, command, tasks.PageClosedToken);
            if (forks.Pacer is { } pacer && !pending.IsFaulted)
            {
                pacer.PlayCommand(command);
            }

            return await pending;
        }
        catch (OperationCanceledException)
        {
            return null; // The user left the page or canceled the fork.
        }
        catch (Exception error) when (UserFacingErrors.IsExpected(error))
        {
            tasks.ReportFailure(error);
            return null;
        }
    }

    private bool ReportResponse(NodeId node, NodeCommand command, CommandAnswer response)
    {
        if (response is CommandAnswer.Refused refused)
        {
            tasks.ShowWarning(TextTemplate.Format(MembershipText.CommandRefused, node, refused.Reason));
            return false;
        }

        // The node's own message says which node stores the plan, but a page shows the plan wherever it is stored.
        if (command is NodeCommand.StageJoin or NodeCommand.StageLeave)
        {
            tasks.ShowInfo(MembershipText.ReviewPlan);
            return true;
        }

        var message = response switch
        {
            CommandAnswer.Done done => done.Message,
            CommandAnswer.PlanShown plan => plan.Message,
            CommandAnswer.Compared compared => RepairResultFormatter.Format(compared.Comparison),
            _ => string.Empty,
        };
        tasks.ShowInfo(TextTemplate.Format(MembershipText.CommandDone, node, message));
        return true;
    }
}
