using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.UI.Player.Health;
using DynamoKv.Web.UI.Views.Topology;

namespace DynamoKv.Web.UI.Cluster;

/// <summary>Decides which requests must fail, and whether all other requests can be expected to succeed.</summary>
/// <remarks>
/// The running nodes and the open links decide what is possible. But a node routes requests by what it believes about
/// its peers, so success also requires those beliefs to be correct.
/// </remarks>
internal sealed class AvailabilityAssessor(IReadOnlyCluster session)
{
    private const int MaxCachedCounts = 256;

    // Counting the available replicas scans the whole ring, which is too slow for every frame.
    private readonly Dictionary<(HashRing Ring, int N, string Side), int> _replicaCounts = [];

    private bool IsSloppy => session.Options.Handoff is { IsSloppy: true };

    public KeyAvailability Assess(ClusterSnapshot cluster, IReadOnlyList<DashboardNode> nodes)
    {
        var placement = session.PlacementAt(cluster.EventNumber);
        var network = NetworkReachability.FromFaults(cluster.Faults.Values);
        DashboardNode[] members = [.. nodes.Where(node => placement.HasMember(node.View.Id))];
        var working = members.Where(node => node.IsWorking).Select(node => node.View.Id).Order();
        ImmutableArray<KeyAvailability.NetworkSide> sides =
        [
            .. network.GetConnectedComponents(working)
                .Where(side => !side.IsEmpty)
                .Select(side => AssessSide(side, placement)),
        ];

        var hasCutWithinSide = sides.Any(side => HasCutLink(side.Nodes, network));
        if (hasCutWithinSide || cluster.Faults.Values.Any(fault => fault.Barriers.IsEmpty))
        {
            return new(sides, RequestRisk.ActiveFault);
        }

        var isWhole = sides is [var only] && only.Nodes.Length == members.Length;
        var isRingChanging =
            placement.Next is not null || members.Any(member => member.Status?.Placement?.Next is not null);
        return (isRingChanging && !isWhole) || members.Any(MayRefuseKeys)
            ? new(sides, RequestRisk.UnsettledNode)
            : new(sides, FindWrongBelief(members, network));
    }

    private static bool HasCutLink(ImmutableArray<NodeId> side, NetworkReachability network) =>
        side.Any(sender => side.Any(receiver => network.IsCut(sender, receiver)));

    private bool MayRefuseKeys(DashboardNode member) => member.Blocker?.Kind switch
    {
        StopBlockerKind.NotOperational or StopBlockerKind.Auditing => true,
        StopBlockerKind.Rebuilding => !IsSloppy, // Its responses do not count toward a strict read.
        _ => false,
    };

    private static RequestRisk FindWrongBelief(DashboardNode[] members, NetworkReachability network)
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

    private KeyAvailability.NetworkSide AssessSide(ImmutableArray<NodeId> side, Placement placement)
    {
        var quorum = placement.Quorum.LimitTo(placement.Current.Members.Length);
        var replicas = CountReplicas(side, placement, quorum);
        var (reads, writes) = ClusterHealth.GetCoverage(quorum, IsSloppy, side.Length, replicas);
        if (reads == KeyCoverage.NotAll && IsSloppy && placement.Next is not null)
        {
            reads = KeyCoverage.All; // A key's future replica may complete the read, so failure is only a risk.
        }

        return new(side, reads, writes);
    }

    private int CountReplicas(ImmutableArray<NodeId> side, Placement placement, Quorum quorum)
    {
        if (_replicaCounts.Count > MaxCachedCounts)
        {
            _replicaCounts.Clear();
        }

        var key = (placement.Current, quorum.N, string.Join(',', side));
        if (!_replicaCounts.TryGetValue(key, out var count))
        {
            var unavailable = placement.Current.Members.Select(member => member.Id).Except(side).ToHashSet();
            count = ClusterHealth.GetMinAvailableReplicas(placement, unavailable, quorum.N);
            _replicaCounts.Add(key, count);
        }

        return count;
    }
}
