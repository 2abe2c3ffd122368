using System.Numerics;
using DynamoKv.Engine.Node.FailureDetection;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Scenarios;

/// <summary>The fault that declares a crashed node lost, by sending the "forget" command to another member.</summary>
internal sealed record ForgetFault(NodeId Node, NodeId Via)
{
    private const int MinRoundsToSpread = 5;

    public static ForgetFault? Read(PlannedAction action) =>
        (action as PlannedAction.Do)?.Action is CommandAction { Command: NodeCommand.ForgetMember lost } sent
        && lost.By is null
            ? new(lost.Node, sent.Node)
            : null;

    /// <summary>
    /// Returns how long a node must be down before it can be declared lost. A member counts the silent rounds only
    /// from the time at which gossip brings it the node's last heartbeat.
    /// </summary>
    public static TimeSpan GetMinDowntime(ClusterPart cluster)
    {
        var roundsToSpread = Math.Max(MinRoundsToSpread, BitOperations.Log2((uint)cluster.Nodes.Length) + 2);
        var round = (cluster.Node.Gossip ?? new GossipOptions()).Every;
        return round * (FailureDetector.RoundsUntilPresumedLost + roundsToSpread);
    }

    /// <summary>Returns the reason that the cluster would refuse a fault of this kind, or null.</summary>
    public static string? Validate(PlannedFault fault, ScenarioFile file)
    {
        if (Read(fault.What) is not var (node, via))
        {
            return null;
        }

        if (file.Cluster.Node.Gossip is null)
        {
            return "A node can be declared lost only if gossip is on. Turn on 'cluster.gossip'.";
        }

        if (fault.Start is not FaultStart.At { Time.SinceStart: var time })
        {
            return "A node can be declared lost only at a fixed time. Use 'at'.";
        }

        var downtime = GetMinDowntime(file.Cluster);
        if (!IsCrashed(file, node, time - downtime, time))
        {
            var length = ScenarioValueFormatter.FormatDuration(downtime);
            return $"Node {node} can be declared lost only while it is crashed, at least {length} after the crash. "
                + "Make the crash longer, or move one of the two faults.";
        }

        return IsCrashed(file, via, time, time)
            ? $"Node {via} is down at that time, so it cannot declare {node} lost. Set 'via' to a node that is up."
            : null;
    }

    public PlannedAction ToAction() =>
        new PlannedAction.Do(new CommandAction(Via, new NodeCommand.ForgetMember(0, Node, By: null)));

    private static bool IsCrashed(ScenarioFile file, NodeId node, TimeSpan from, TimeSpan until) =>
        file.Faults.Any(fault => fault is { What: PlannedAction.Crash crash, Start: FaultStart.At at, InTurn: null }
            && Names(crash.Node, node, file.Cluster)
            && at.Time.SinceStart <= from
            && until < at.Time.SinceStart + (fault.For ?? file.Until));

    private static bool Names(NodeSelector selector, NodeId node, ClusterPart cluster) => selector switch
    {
        NodeSelector.One one => one.Node == node,
        NodeSelector.Several several => several.Parts.Any(part => Names(part, node, cluster)),
        NodeSelector.Rack rack => cluster.NodesOf(rack.Name).Contains(node),
        _ => selector is NodeSelector.All,
    };
}
