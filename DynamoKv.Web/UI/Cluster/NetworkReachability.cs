namespace DynamoKv.Web.UI.Cluster;

/// <summary>Determines which links the active network faults cut, regardless of whether the nodes are up.</summary>
internal sealed class NetworkReachability
{
    private readonly Dictionary<NodeId, HashSet<NodeId>> _blockedReceivers = [];

    private NetworkReachability(IEnumerable<LinkBarrier> barriers)
    {
        foreach (var barrier in barriers)
        {
            foreach (var sender in barrier.Senders)
            {
                (_blockedReceivers.TryGetValue(sender, out var blocked) ? blocked : _blockedReceivers[sender] = []).UnionWith(barrier.Receivers);
            }
        }
    }

    public static NetworkReachability FromFaults(IEnumerable<FaultView> faults) => new(faults.SelectMany(fault => fault.Barriers));

    public bool IsCut(NodeId sender, NodeId receiver) => _blockedReceivers.TryGetValue(sender, out var blocked) && blocked.Contains(receiver);

    public bool IsCutBothWays(NodeId first, NodeId second) => IsCut(first, second) && IsCut(second, first);

    /// <summary>
    /// Returns the connected components of the network, ordered by their first node. More than one component means that
    /// the network is partitioned.
    /// </summary>
    public ImmutableArray<ImmutableArray<NodeId>> GetConnectedComponents(IEnumerable<NodeId> nodes)
    {
        if (_blockedReceivers.Count == 0)
        {
            return [[.. nodes]];
        }

        var groups = ImmutableArray.CreateBuilder<ImmutableArray<NodeId>>();
        var remaining = nodes.ToList();
        while (remaining.Count > 0)
        {
            List<NodeId> group = [remaining[0]];
            remaining.RemoveAt(0);
            for (var index = 0; index < group.Count; index++)
            {
                var first = group[index];
                group.AddRange(remaining.Where(second => !IsCutBothWays(first, second)));
                remaining.RemoveAll(second => !IsCutBothWays(first, second));
            }

            groups.Add([.. group.Order()]);
        }

        return groups.ToImmutable();
    }
}
