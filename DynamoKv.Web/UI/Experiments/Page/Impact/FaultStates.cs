using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Web.UI.Experiments.Page.Faults;

namespace DynamoKv.Web.UI.Experiments.Page.Impact;

/// <summary>Describes an active fault as a clause, such as "B was down".</summary>
internal static class FaultStates
{
    public static string Describe(PlannedFault fault)
    {
        var state = fault.What switch
        {
            PlannedAction.Crash { Loss: CrashLoss.Disk } crash => Describe(crash.Node, ImpactText.DownWithDiskLoss),
            PlannedAction.Crash crash => Describe(crash.Node, ImpactText.Down),
            PlannedAction.Pause pause => Describe(pause.Node, ImpactText.Paused),
            PlannedAction.SlowNode slow => Describe(slow.Node, ImpactText.Slow),
            PlannedAction.Clock clock => Describe(clock.Node, ImpactText.WrongClock),
            PlannedAction.Leave leave => Describe(leave.Node, ImpactText.Leaving),
            PlannedAction.Do { Action: JoinAction join } => Describe(NodeSelector.Named(join.Node), ImpactText.Joining),
            PlannedAction.Partition or PlannedAction.ShapedPartition => ImpactText.Partitioned,
            _ => TextTemplate.Format(ImpactText.FaultActive, fault.Id),
        };
        return fault.InTurn is null ? state : TextTemplate.Format(ImpactText.StateInTurn, state);
    }

    private static string Describe(NodeSelector nodes, string state) => TextTemplate.Format(
        NodeWords.IsPlural(nodes) ? ImpactText.NodesWere : ImpactText.NodeWas, NodeWords.Describe(nodes), state);
}
