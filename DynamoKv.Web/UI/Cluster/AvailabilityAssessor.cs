using DynamoKv.Engine.Node.Availability;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.UI.Player.Health;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Cluster;

/// <summary>Asks for the forecast of each side of the network, and decides whether its promises hold yet.</summary>
/// <remarks>
/// The running nodes and the open links decide what is possible. But a node routes requests by what it believes about
/// its peers, so success also requires those beliefs to be correct.
/// </remarks>
internal static class AvailabilityAssessor
{
    public static KeyAvailability Assess(
        IReadOnlyCluster session, ClusterSnapshot cluster, IReadOnlyList<DashboardNode> nodes)
    {
        var (placement, forecaster) = (session.PlacementAt(cluster.EventNumber), AvailabilityForecaster.For(session));
        var network = NetworkSides.Create(cluster, placement);
        DashboardNode[] members = [.. nodes.Where(node => placement.HasMember(node.View.Id))];

        // A node that the newest ring lacks may still be a member to the nodes on its side.
        var working = nodes.Where(node => node.IsWorking).ToDictionary(node => node.View.Id, node => node.Status);
        ImmutableArray<KeyAvailability.NetworkSide> sides =
        [
            .. network.GetConnectedComponents(working.Keys).Where(side => side.Any(placement.HasMember))
                .Select(AssessSide),
        ];

        if (sides.Any(side => HasCutLink(side.Nodes, network))
            || cluster.Faults.Values.Any(fault => fault is { Barriers.IsEmpty: true, Effect: not NodeEffect.FullDisk }))
        {
            return new(sides, RequestRisk.ActiveFault);
        }

        // A change that finishes while a member is missing can take quorums away.
        var isWhole = sides is [var only] && only.Nodes.Length == members.Length;
        var isRingChanging =
            placement.Next is not null || members.Any(member => member.Status?.Placement?.Next is not null);
        return (isRingChanging && !isWhole) || sides.Any(side => side.HasDoubts)
            || members.Any(member => member.Blocker?.Kind == StopBlockerKind.NotOperational)
                ? new(sides, RequestRisk.UnsettledNode)
                : new(sides, FindWrongBelief(members, network));

        KeyAvailability.NetworkSide AssessSide(ImmutableArray<NodeId> side)
        {
            var statuses = side.ToDictionary(node => node, node => working[node]);
            var shared = AvailabilityForecaster.FindSharedPlacement([.. statuses.Values.OfType<NodeSnapshot>()]);
            var listed = side.RemoveAll(node => !placement.HasMember(node));
            if (shared is null || !listed.All(shared.HasMember))
            {
                return new(listed, KeyCoverage.Unknown, KeyCoverage.Unknown) { HasDoubts = true };
            }

            // An undetected failure is a wrong belief, which has a sentence of its own.
            var limits = forecaster.GetLimits(statuses, cluster.Faults.Values, except: NodeLimits.Unaware);
            var keys = forecaster.ForEveryKey(shared, limits);
            return new(listed, keys.Reads.Coverage, keys.Writes.Coverage)
            {
                HasDoubts = keys.Reads.HasDoubts || keys.Writes.HasDoubts,
            };
        }
    }

    private static bool HasCutLink(ImmutableArray<NodeId> side, NetworkSides network) =>
        side.Any(sender => side.Any(receiver => network.IsCut(sender, receiver)));

    private static RequestRisk FindWrongBelief(DashboardNode[] members, NetworkSides network)
    {
        var risk = RequestRisk.None;
        foreach (var observer in members.Select(member => member.Status).OfType<NodeSnapshot>())
        {
            var avoided = StopSafety.GetAvoidedPeers(observer).ToHashSet();
            foreach (var peer in members)
            {
                var isUsable = peer.IsWorking && !network.IsCut(observer.Self, peer.View.Id);
                var isAvoided = avoided.Contains(peer.View.Id);
                if (isUsable && isAvoided)
                {
                    return RequestRisk.UnsettledNode;
                }

                if (!isUsable && !isAvoided)
                {
                    risk = RequestRisk.UndetectedFailure;
                }
            }
        }

        return risk;
    }
}
