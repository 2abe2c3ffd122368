using DynamoKv.Web.UI.Player.Commands;
using DynamoKv.Web.UI.Player.Workspace;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Cluster.Repairs;

/// <summary>The selected pair, and the anti-entropy commands that the user may send.</summary>
/// <param name="render">Renders all cards, because one card selects the pair and another shows it.</param>
internal sealed class RepairControls(RunWorkspace workspace, RepairReports reports, Action render)
{
    private readonly PauseToggle _pause =
        new(new NodeCommand.PauseAntiEntropy(default), new NodeCommand.ResumeAntiEntropy(default));

    public PairInspection? Selection { get; private set; }

    /// <summary>The reason that the user cannot send commands, or null if the user can.</summary>
    public string? DisabledReason => workspace.Permissions.CanSendCommands
        ? null
        : workspace.Permissions.CommandsDisabledReason ?? FaultText.NoControls;

    public string? GetDisabledReason(ReplicaPair pair)
    {
        if (pair.Left == pair.Right)
        {
            return RepairText.SameNode;
        }

        if (reports.IsSeparated(pair))
        {
            return TextTemplate.Format(RepairText.PairSeparated, pair.Left, pair.Right);
        }

        var absent = reports.UnavailableMembers
            .FirstOrDefault(node => node.View.Id == pair.Left || node.View.Id == pair.Right);
        return absent is null ? DisabledReason : RepairWording.DescribeUnavailable(absent);
    }

    public async Task CompareAsync(ReplicaPair pair)
    {
        if (GetDisabledReason(pair) is not null)
        {
            return;
        }

        if (Selection is null || Selection.Pair != pair)
        {
            Selection = new PairInspection(workspace, pair);
        }

        var comparison = Selection.CompareAsync();
        render();
        await comparison;
        render();
    }

    public void ClearSelection()
    {
        Selection = null;
        render();
    }

    /// <summary>Resumes the paused nodes. If there are none, pauses every node that responds.</summary>
    public Task TogglePauseAsync() =>
        _pause.ToggleAsync(reports.States.Keys, reports.PausedNodes, workspace.Commands.SendAsync);
}
