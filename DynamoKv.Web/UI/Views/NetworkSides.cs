// The sides of the network, from which every picture takes its sides, names and colors.
namespace DynamoKv.Web.UI.Views;

/// <summary>How a picture shows the blocked links.</summary>
internal enum NetworkForm
{
    /// <summary>No link is blocked.</summary>
    Connected,

    /// <summary>One labeled link for each of one or two cuts that do not split the network cleanly.</summary>
    Links,

    /// <summary>Two to four sides, and the links between them.</summary>
    Sides,

    /// <summary>The number of cuts, because there are too many sides to draw.</summary>
    Count,
}

/// <summary>A blocked link between two nodes.</summary>
internal readonly record struct NetworkCut(NodeId Sender, NodeId Receiver, bool IsTwoWay);

/// <summary>Nodes that reach the same nodes and are reached by the same nodes. They all reach each other.</summary>
/// <param name="Number">The side's position among the sides, from 1.</param>
/// <param name="Nodes">The nodes, in order.</param>
internal sealed record NetworkSide(int Number, ImmutableArray<NodeId> Nodes)
{
    public string Name => TextTemplate.Format(ViewText.SideName, Number);

    /// <summary>The CSS class that sets the variable <c>--side</c> to the side's color.</summary>
    public string TintClass => TextTemplate.Format("side-tint-{0}", (Number - 1) % NetworkSides.MaxDrawn);
}

/// <summary>Groups nodes into sides by the links that faults block. Crashes and partial loss do not count.</summary>
internal sealed class NetworkSides
{
    public const int MaxDrawn = 4;

    private const int MaxSingleLinks = 2;

    private readonly HashSet<(NodeId Sender, NodeId Receiver)> _blocked;
    private readonly Dictionary<NodeId, NetworkSide> _sideOfNode;

    public NetworkSides(IEnumerable<LinkBarrier> barriers, IEnumerable<NodeId> nodes)
    {
        NodeId[] ordered = [.. nodes.Distinct().Order()];
        _blocked =
        [
            .. from barrier in barriers
               from sender in barrier.Senders
               from receiver in barrier.Receivers
               where sender != receiver
               select (sender, receiver),
        ];
        var peers = _blocked.Count == 0 ? [] : ordered;
        string DescribeLinks(NodeId node) => string.Concat(
            peers.Select(peer => (IsCut(node, peer) ? 1 : 0) + (IsCut(peer, node) ? 2 : 0)));
        Sides = [.. ordered.GroupBy(DescribeLinks).Select((side, index) => new NetworkSide(index + 1, [.. side]))];
        _sideOfNode = Sides.SelectMany(side => side.Nodes.Select(node => (node, side))).ToDictionary();
        Cuts =
        [
            .. from sender in peers
               from receiver in peers
               where IsCut(sender, receiver)
               let isTwoWay = IsCut(receiver, sender)
               where !isTwoWay || sender.CompareTo(receiver) < 0
               select new NetworkCut(sender, receiver, isTwoWay),
        ];
        Form = Cuts.IsEmpty ? NetworkForm.Connected
            : Sides.Length > MaxDrawn && Cuts.Length > MaxSingleLinks ? NetworkForm.Count
            : Cuts.Length > MaxSingleLinks || Sides.All(IsClean) ? NetworkForm.Sides
            : NetworkForm.Links;
    }

    /// <summary>The sides, ordered by their first node. A connected network has one.</summary>
    public ImmutableArray<NetworkSide> Sides { get; }

    /// <summary>The blocked links. A link that is cut in both directions is listed once.</summary>
    public ImmutableArray<NetworkCut> Cuts { get; }

    public NetworkForm Form { get; }

    /// <summary>Groups the nodes of a snapshot. A node that has left the cluster is on no side.</summary>
    public static NetworkSides Create(ClusterSnapshot snapshot, Placement placement) => new(
        snapshot.Faults.Values.SelectMany(fault => fault.Barriers),
        snapshot.Nodes.Keys.Where(node => !DepartedNodes.Contains(node, placement)));

    /// <summary>Returns null for a node that is not one of the grouped nodes.</summary>
    public NetworkSide? GetSide(NodeId node) => _sideOfNode.GetValueOrDefault(node);

    /// <summary>Returns true if a fault blocks this direction, even for nodes that are on no side.</summary>
    public bool IsCut(NodeId sender, NodeId receiver) => _blocked.Contains((sender, receiver));

    public bool CanSend(NetworkSide sender, NetworkSide receiver) => !IsCut(sender.Nodes[0], receiver.Nodes[0]);

    /// <summary>Returns true if no message passes between this side and any other, in either direction.</summary>
    public bool IsClean(NetworkSide side) =>
        Sides.All(other => other.Number == side.Number || (!CanSend(side, other) && !CanSend(other, side)));

    /// <summary>Groups the nodes that messages can connect, directly or through others of these nodes.</summary>
    /// <remarks>Unlike a side, a component may have cut links inside.</remarks>
    public ImmutableArray<ImmutableArray<NodeId>> GetConnectedComponents(IEnumerable<NodeId> nodes)
    {
        var components = ImmutableArray.CreateBuilder<ImmutableArray<NodeId>>();
        var remaining = nodes.Order().ToList();
        while (remaining.Count > 0)
        {
            List<NodeId> component = [remaining[0]];
            remaining.RemoveAt(0);
            for (var index = 0; index < component.Count; index++)
            {
                var node = component[index];
                component.AddRange(remaining.Where(other => AreLinked(node, other)));
                remaining.RemoveAll(other => AreLinked(node, other));
            }

            components.Add([.. component.Order()]);
        }

        return components.ToImmutable();
    }

    private bool AreLinked(NodeId one, NodeId other) => !IsCut(one, other) || !IsCut(other, one);
}
