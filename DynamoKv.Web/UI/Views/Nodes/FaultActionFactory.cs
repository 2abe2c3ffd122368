// The fault actions that the UI offers for a node.
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.UI.Views.Nodes;

/// <summary>An action that the UI offers for a node.</summary>
/// <param name="DisabledReason">The reason that the action is disabled, or null if it is enabled.</param>
public sealed record NodeActionOption(string Label, string Tooltip, ScenarioAction Action, string? DisabledReason)
{
    /// <summary>A few words that tell the action from similar ones in a menu, or null if it needs none.</summary>
    public string? Effect => Action switch
    {
        CrashAction { Loss: CrashLoss.Memory } => NodeToolText.CrashEffect,
        CrashAction { Loss: CrashLoss.Unsynced } => NodeToolText.PowerOffEffect,
        PauseAction => NodeToolText.PauseEffect,
        PartitionAction => NodeToolText.IsolateEffect,
        _ => null,
    };
}

/// <summary>Builds the fault actions for the UI. An action that does not apply is disabled with a reason.</summary>
public static class FaultActionFactory
{
    public static TimeSpan DiskDelay { get; } = TimeSpan.FromMilliseconds(50);

    public static ImmutableArray<NodeActionOption> ForNode(NodeView node)
    {
        var down = node.Condition == NodeCondition.Down ? TextTemplate.Format(FaultText.IsDown, node.Id) : null;
        var notDown = down is null ? TextTemplate.Format(FaultText.IsUp, node.Id) : null;
        var paused = down ?? (node.Condition == NodeCondition.Paused ? TextTemplate.Format(FaultText.IsPaused, node.Id) : null);
        var notPaused = node.Condition == NodeCondition.Paused ? null : TextTemplate.Format(FaultText.IsNotPaused, node.Id);
        return
        [
            new(FaultText.Crash, FaultText.CrashHint, new CrashAction(node.Id, CrashLoss.Memory), down),
            new(FaultText.CrashUnsynced, FaultText.CrashUnsyncedHint, new CrashAction(node.Id, CrashLoss.Unsynced), down),
            new(FaultText.CrashDisk, FaultText.CrashDiskHint, new CrashAction(node.Id, CrashLoss.Disk), down),
            new(FaultText.Restart, FaultText.Restart, new RestartAction(node.Id), notDown),
            new(FaultText.Pause, FaultText.Pause, new PauseAction(node.Id), paused),
            new(FaultText.Resume, FaultText.Resume, new ResumeAction(node.Id), notPaused),
        ];
    }

    /// <summary>Returns the action that restarts or resumes a node, or null unless it is down or paused.</summary>
    public static NodeActionOption? GetRecoveryAction(NodeView node)
    {
        return node.Condition switch
        {
            NodeCondition.Down => new(TextTemplate.Format(FaultText.RestartOne, node.Id), FaultText.Restart, new RestartAction(node.Id), null),
            NodeCondition.Paused => new(TextTemplate.Format(FaultText.ResumeOne, node.Id), FaultText.Resume, new ResumeAction(node.Id), null),
            _ => null,
        };
    }

    public static PartitionAction CreatePartition(ClusterSnapshot snapshot, IReadOnlySet<NodeId> side) => new(
        CreateUniqueName(snapshot, "partition"),
        [[.. snapshot.Nodes.Keys.Where(side.Contains)], [.. snapshot.Nodes.Keys.Where(node => !side.Contains(node))]]);

    /// <summary>Creates an action that delays messages on every link.</summary>
    public static LinkAction CreateSlowNetwork(ClusterSnapshot snapshot, TimeSpan delay) =>
        new(CreateUniqueName(snapshot, "slow-network"), null, null, Latency.Constant(delay), 0, 0);

    public static SlowDiskAction CreateSlowDisk(ClusterSnapshot snapshot, NodeId node) =>
        new(CreateUniqueName(snapshot, "slow-disk"), node, Latency.Constant(DiskDelay));

    /// <summary>Returns a fault name that no active fault uses, such as "partition-1".</summary>
    public static string CreateUniqueName(ClusterSnapshot snapshot, string kind)
    {
        // Starting from the event number avoids reusing the name of a healed fault.
        var number = snapshot.EventNumber;
        while (snapshot.Faults.ContainsKey(TextTemplate.Format("{0}-{1}", kind, number)))
        {
            number++;
        }

        return TextTemplate.Format("{0}-{1}", kind, number);
    }
}
