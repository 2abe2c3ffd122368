using DynamoKv.Engine.Networking.Faults;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Latencies;

namespace DynamoKv.Web.Hosting.Chaos;

/// <summary>
/// Translates a network fault into faults on this node's own links. Each node handles only its end of a link, so the
/// same fault must be sent to the other nodes.
/// </summary>
internal static class LinkFaultTranslator
{
    /// <summary>Returns the link faults that this node must apply.</summary>
    /// <param name="isShared">
    /// True if all other nodes also apply the fault. A fault on all links then affects only outgoing messages.
    /// </param>
    /// <exception cref="FaultRejectedException">The fault does not involve this node.</exception>
    public static IReadOnlyList<LinkFault> Translate(NodeId self, FaultAction fault, bool isShared = false)
    {
        var faults = fault switch
        {
            PartitionAction partition => TranslatePartition(self, partition),
            CutAction cut => TranslateCut(self, cut),
            LinkAction link => TranslateLink(self, link, isShared),
            _ => throw new InvalidOperationException($"{fault.GetType().Name} is not a network fault."),
        };
        return faults.Count > 0 ? faults : throw new FaultRejectedException(
            $"Node {self} is not involved in this fault ({fault.Description}). "
            + "Send the request to a node that is involved.");
    }

    private static List<LinkFault> TranslatePartition(NodeId self, PartitionAction partition) => partition.Groups.Any(group => group.Contains(self))
        ? [.. partition.Groups.Where(group => !group.Contains(self)).SelectMany(group => group).Select(peer => new LinkFault(LinkFaultKind.Block, peer))]
        : [];

    private static List<LinkFault> TranslateCut(NodeId self, CutAction cut) => cut.Sender == self
        ? [.. cut.Receivers.Where(peer => peer != self).Select(peer => new LinkFault(LinkFaultKind.Drop, peer, LinkDirections.Outgoing))]
        : cut.Receivers.Contains(self) ? [new LinkFault(LinkFaultKind.Drop, cut.Sender, LinkDirections.Incoming)] : [];

    private static List<LinkFault> TranslateLink(NodeId self, LinkAction link, bool isShared)
    {
        var (isSender, isReceiver) = (link.Sender is null || link.Sender == self, link.Receiver is null || link.Receiver == self);
        return (isSender, isReceiver) switch
        {
            (true, true) when link.Sender is null && link.Receiver is null => CreateLinkFaults(link, null, isShared ? LinkDirections.Outgoing : LinkDirections.Both),
            (true, _) when link.Receiver != self => CreateLinkFaults(link, link.Receiver, LinkDirections.Outgoing),
            (_, true) when link.Sender != self => CreateLinkFaults(link, link.Sender, LinkDirections.Incoming),
            _ => [],
        };
    }

    private static List<LinkFault> CreateLinkFaults(LinkAction link, NodeId? peer, LinkDirections directions)
    {
        var faults = new List<LinkFault>();
        if (!link.Delay.IsZero)
        {
            var fault = new LinkFault(LinkFaultKind.Delay, peer, directions);
            faults.Add(link.Delay is ConstantLatency constant
                ? fault with { Delay = constant.Value }
                : fault with { DrawDelay = random => NodeFaultRegistry.DrawDelay(link.Delay, random) });
        }

        if (link.Loss > 0)
        {
            faults.Add(new LinkFault(LinkFaultKind.Drop, peer, directions, link.Loss));
        }

        if (link.Duplicate > 0)
        {
            faults.Add(new LinkFault(LinkFaultKind.Duplicate, peer, directions, link.Duplicate));
        }

        return faults;
    }
}
