using DynamoKv.Engine.Simulation;
using DynamoKv.Web.UI.Views.Nodes;

namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>A network action offered in the topology view. An unavailable action is shown as disabled.</summary>
/// <param name="DisabledReason">The reason that the action is unavailable, or null if it is available.</param>
/// <param name="Actions">The scenario actions to apply, in order.</param>
public sealed record TopologyAction(string Name, string Tooltip, string? DisabledReason, ImmutableArray<ScenarioAction> Actions)
{
    /// <summary>The nodes beyond the partition line after the action, or null if the action moves no node.</summary>
    public ImmutableHashSet<NodeId>? FarSideNodes { get; init; }

    public static ImmutableArray<TopologyAction> ForLink(TopologyLink link, ClusterSnapshot snapshot, bool isLive)
    {
        var (one, other) = (link.First, link.Second);
        var faults = snapshot.Faults.Values.Where(fault => AffectsLink(fault, one, other)).ToArray();
        var delay = Latency.Constant(NodeToolbarActions.LinkDelay);
        return
        [
            new(
                TopologyText.CutButton, TextTemplate.Format(TopologyText.CutHint, one, other), link.State == TopologyLinkState.Cut ? TopologyText.IsCut : null,
                [new PartitionAction(FaultActionFactory.CreateUniqueName(snapshot, "cut"), [[one], [other]])]),
            new(
                TextTemplate.Format(TopologyText.SlowButton, NodeToolbarActions.LinkDelay.TotalMilliseconds), TextTemplate.Format(TopologyText.SlowHint, one, other),
                isLive ? TopologyText.SlowLive : link.State == TopologyLinkState.Cut ? TopologyText.SlowCut : link.State == TopologyLinkState.Slow ? TopologyText.IsSlow : null,
                [
                    new LinkAction(FaultActionFactory.CreateUniqueName(snapshot, "slow"), one, other, delay, 0, 0),
                    new LinkAction(FaultActionFactory.CreateUniqueName(snapshot, "slow-back"), other, one, delay, 0, 0),
                ]),
            new(
                TopologyText.HealButton,
                faults.Length == 0 ? TopologyText.HealHint : TextTemplate.Format(TopologyText.HealsFaults, string.Join("; ", faults.Select(fault => fault.Description))),
                faults.Length == 0 ? TopologyText.NoFaults : null, [.. faults.Select(fault => new HealAction(fault.Id))]),
        ];
    }

    public static TopologyAction CreateMoveAction(NodeId node, ImmutableHashSet<NodeId> farSide, ClusterSnapshot snapshot)
    {
        var isBack = farSide.Contains(node);
        var newFarSide = isBack ? farSide.Remove(node) : farSide.Add(node);
        return new(
            isBack ? TopologyText.MoveBack : TopologyText.MoveAcross, TextTemplate.Format(isBack ? TopologyText.MoveBackHint : TopologyText.MoveAcrossHint, node),
            snapshot.Nodes.Count < 2 ? NodeToolText.NoOtherNodes : null, BuildPartitionActions(snapshot, newFarSide, node))
        {
            FarSideNodes = newFarSide,
        };
    }

    /// <summary>
    /// Builds the actions that connect a node only to the nodes on its new side. Faults that separate the node from
    /// that whole side are healed. Individually cut links stay cut unless they would leave the node isolated.
    /// </summary>
    private static ImmutableArray<ScenarioAction> BuildPartitionActions(ClusterSnapshot snapshot, ImmutableHashSet<NodeId> farSide, NodeId node)
    {
        var (nearNodes, farNodes) = (snapshot.Nodes.Keys.Where(one => !farSide.Contains(one)).ToImmutableArray(), snapshot.Nodes.Keys.Where(farSide.Contains).ToImmutableArray());
        var sameSide = (farSide.Contains(node) ? farNodes : nearNodes).Remove(node);
        var faultsToHeal =
                snapshot.Faults.Values.Where(
                    fault =>
                        !sameSide.IsEmpty && NetworkReachability.FromFaults([fault]) is var cuts
                            && sameSide.All(peer => cuts.IsCutBothWays(node, peer)))
            .ToArray();
        var remaining = NetworkReachability.FromFaults(snapshot.Faults.Values.Except(faultsToHeal));
        if (!sameSide.IsEmpty && sameSide.All(peer => remaining.IsCutBothWays(node, peer)))
        {
            faultsToHeal = [.. snapshot.Faults.Values.Where(fault => sameSide.Any(peer => NetworkReachability.FromFaults([fault]).IsCutBothWays(node, peer)))];
            remaining = NetworkReachability.FromFaults(snapshot.Faults.Values.Except(faultsToHeal));
        }

        var isPartitioned = nearNodes.IsEmpty || farNodes.IsEmpty || nearNodes.All(one => farNodes.All(other => remaining.IsCutBothWays(one, other)));
        ScenarioAction[] first = isPartitioned ? [] : [new PartitionAction(FaultActionFactory.CreateUniqueName(snapshot, "partition"), [nearNodes, farNodes])];
        // Partition before healing, so the network is never fully connected.
        return [.. first, .. faultsToHeal.Select(fault => new HealAction(fault.Id))];
    }

    private static bool AffectsLink(FaultView fault, NodeId one, NodeId other) =>
        fault.Barriers.Any(barrier => barrier.IsBetween(one, other) || barrier.IsBetween(other, one))
        || (fault.Link is { } link && (link.IsBetween(one, other) || link.IsBetween(other, one)));
}
