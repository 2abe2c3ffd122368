using DynamoKv.Engine.Simulation;
using DynamoKv.Web.UI.Views.Nodes;

namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>A network action offered in the topology view. An unavailable action is shown as disabled.</summary>
/// <param name="DisabledReason">The reason that the action is unavailable, or null if it is available.</param>
/// <param name="Actions">The scenario actions to apply, in order.</param>
public sealed record TopologyAction(string Name, string Tooltip, string? DisabledReason, ImmutableArray<ScenarioAction> Actions)
{
    /// <summary>The nodes on the second of two sides after the action, or null if the action moves no node.</summary>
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

    /// <param name="target">The index of the new side. The index after the last side starts another side.</param>
    public static TopologyAction CreateMoveAction(
        NodeId node, ImmutableArray<ImmutableArray<NodeId>> sides, int target, ClusterSnapshot snapshot)
    {
        var moved = sides.Add([]).Select((side, index) => index == target ? side.Add(node).Sort() : side.Remove(node))
            .ToArray();
        var (name, hint) = sides.Length > 2 ? (TopologyText.MoveTo, TopologyText.MoveToHint)
            : target == 0 ? (TopologyText.MoveBack, TopologyText.MoveBackHint)
            : (TopologyText.MoveAcross, TopologyText.MoveAcrossHint);
        return new(
            TextTemplate.Format(name, target + 1), TextTemplate.Format(hint, node, target + 1),
            snapshot.Nodes.Count < 2 ? NodeToolText.NoOtherNodes : null,
            BuildPartitionActions(snapshot, [.. moved.Where(side => !side.IsEmpty)], node))
        {
            FarSideNodes = sides.Length > 2 ? null : moved[1].ToImmutableHashSet(),
        };
    }

    /// <summary>Creates the action that heals every fault that blocks messages between two sides.</summary>
    public static TopologyAction CreateHealAction(
        ImmutableArray<ImmutableArray<NodeId>> sides, ClusterSnapshot snapshot)
    {
        bool Separates(LinkBarrier barrier) =>
            sides.Any(side => barrier.Senders.Any(side.Contains) && !barrier.Receivers.All(side.Contains));
        var faults = snapshot.Faults.Values.Where(fault => fault.Barriers.Any(Separates));
        return new(
            TopologyText.HealButton, TopologyText.HealPartition, null,
            [.. faults.Select(fault => new HealAction(fault.Id))]);
    }

    /// <summary>
    /// Builds the actions that connect a node only to the nodes on its new side. Faults that separate the node from
    /// that whole side are healed. Individually cut links stay cut unless they would leave the node isolated.
    /// </summary>
    private static ImmutableArray<ScenarioAction> BuildPartitionActions(
        ClusterSnapshot snapshot, ImmutableArray<ImmutableArray<NodeId>> sides, NodeId node)
    {
        var sameSide = sides.First(side => side.Contains(node)).Remove(node);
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

        var isPartitioned = sides.Index().All(side => sides.Skip(side.Index + 1).SelectMany(others => others)
            .All(other => side.Item.All(one => remaining.IsCutBothWays(one, other))));
        ScenarioAction[] first = isPartitioned ? []
            : [new PartitionAction(FaultActionFactory.CreateUniqueName(snapshot, "partition"), sides)];
        // Partition before healing, so the network is never fully connected.
        return [.. first, .. faultsToHeal.Select(fault => new HealAction(fault.Id))];
    }

    private static bool AffectsLink(FaultView fault, NodeId one, NodeId other) =>
        fault.Barriers.Any(barrier => barrier.IsBetween(one, other) || barrier.IsBetween(other, one))
        || (fault.Link is { } link && (link.IsBetween(one, other) || link.IsBetween(other, one)));
}
