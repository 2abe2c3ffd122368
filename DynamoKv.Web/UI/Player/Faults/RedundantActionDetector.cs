using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.UI.Player.Faults;

/// <summary>
/// Detects actions whose effect is already in place, such as the second click of a double-click or a repeated
/// demonstration. These actions count as successful rather than as errors.
/// </summary>
public static class RedundantActionDetector
{
    public static bool IsRedundant(ScenarioAction action, ClusterSnapshot head)
    {
        return action switch
        {
            CrashAction crash => HasCondition(head, crash.Node, NodeCondition.Down),
            RestartAction restart => HasCondition(head, restart.Node, NodeCondition.Up),
            PauseAction pause => HasCondition(head, pause.Node, NodeCondition.Paused),
            ResumeAction resume => HasCondition(head, resume.Node, NodeCondition.Up),
            HealAction heal => !head.Faults.ContainsKey(heal.Fault),
            PartitionAction partition => head.Faults.ContainsKey(partition.Fault),
            _ => false,
        };
    }

    private static bool HasCondition(ClusterSnapshot head, NodeId node, NodeCondition condition) =>
        head.Nodes.TryGetValue(node, out var view) && view.Condition == condition;
}
