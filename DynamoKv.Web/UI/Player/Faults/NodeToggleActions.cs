using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.UI.Player.Faults;

/// <summary>Creates the actions that toggle a node between running and crashed or paused.</summary>
public static class NodeToggleActions
{
    public static ScenarioAction CrashOrRestart(NodeView node) =>
        node.Condition == NodeCondition.Down ? new RestartAction(node.Id) : new CrashAction(node.Id, CrashLoss.Memory);

    public static ScenarioAction PauseOrResume(NodeView node) =>
        node.Condition == NodeCondition.Paused ? new ResumeAction(node.Id) : new PauseAction(node.Id);
}
