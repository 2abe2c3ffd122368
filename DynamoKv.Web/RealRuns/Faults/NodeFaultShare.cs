using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.RealRuns.Faults;

/// <summary>Splits a fault into the faults that each node applies to itself.</summary>
/// <remarks>
/// Both ends of a link block it, so that it stays blocked while one end restarts. Only the sender degrades a link,
/// because each message must be delayed, dropped or duplicated once.
/// </remarks>
internal static class NodeFaultShare
{
    /// <summary>Returns a node's share of a fault, which is empty if the fault has no effect on the node.</summary>
    /// <param name="age">How long the fault has been active. A drifting clock keeps what it has gained.</param>
    public static IEnumerable<FaultAction> Of(NodeId node, FaultAction fault, TimeSpan age) => fault switch
    {
        PartitionAction partition when partition.Groups.Any(group => group.Contains(node)) =>
        [
            partition with
            {
                Groups = [[node], [.. partition.Groups.Where(group => !group.Contains(node)).SelectMany(all => all)]],
            },
        ],
        CutAction or CutsAction => GetCuts(node, fault),
        LinkAction link when (link.Sender ?? node) == node && link.Receiver != node
            && (!link.Delay.IsZero || link.Loss > 0 || link.Duplicate > 0) => [link with { Sender = node }],
        ClockAction clock when clock.Node == node && (clock.Offset != TimeSpan.Zero || clock.DriftPpm != 0) =>
            [clock with { Offset = clock.Offset + (age * (clock.DriftPpm / 1_000_000)) }],
        FullDiskAction full when full.Node == node => [full],
        SlowDiskAction slow when slow.Node == node && !slow.Delay.IsZero => [slow],
        _ => [],
    };

    private static IEnumerable<FaultAction> GetCuts(NodeId node, FaultAction fault)
    {
        var outgoing = fault.Barriers.Where(cut => cut.Senders.Contains(node)).SelectMany(cut => cut.Receivers);
        if (outgoing.Except([node]).ToImmutableArray() is { IsEmpty: false } receivers)
        {
            yield return new CutAction(fault.Fault, node, receivers);
        }

        var incoming = fault.Barriers.Where(cut => cut.Receivers.Contains(node)).SelectMany(cut => cut.Senders);
        foreach (var sender in incoming.Except([node]))
        {
            yield return new CutAction(fault.Fault, sender, [node]);
        }
    }
}
