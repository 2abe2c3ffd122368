using DynamoKv.Web.UI.Player.Workspace;
using DynamoKv.Web.UI.Views.Merkle;

namespace DynamoKv.Web.UI.Cluster.Repairs;

/// <summary>The selected pair, and the anti-entropy commands that the user may send.</summary>
/// <param name="render">Renders all cards, because one card selects the pair and another shows it.</param>
internal sealed class RepairControls(RunWorkspace workspace, RepairReports reports, Action render)
{
    private bool _isToggling;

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
    public async Task TogglePauseAsync()
    {
        if (_isToggling)
        {
            return;
        }

        _isToggling = true;
        var resumes = reports.PausedNodes.Count > 0;
        var nodes = resumes ? reports.PausedNodes : [.. reports.States.Keys];
        foreach (var node in nodes)
        {
            await workspace.Commands.SendAsync(
                node, resumes ? new NodeCommand.ResumeAntiEntropy(default) : new NodeCommand.PauseAntiEntropy(default));
        }

        _isToggling = false;
    }
}
