using DynamoKv.Engine.Node.Coordination;

namespace DynamoKv.Engine.Node.Availability;

/// <summary>The part of a <see cref="RequestForecast"/> that follows a put past the nodes that refuse it.</summary>
/// <param name="fallbackRules">Null for a strict quorum.</param>
internal sealed class RefusedWriteForecast(
    NodeOptions options, ProtocolProfile profile, ImmutableSortedDictionary<NodeId, NodeLimits> nodes,
    FallbackRules? fallbackRules)
{
    public const NodeLimits AnyRefusal = CertainRefusal | NodeLimits.HintLimit;

    private const NodeLimits CertainRefusal = NodeLimits.FullDisk | NodeLimits.Leaving;

    // The limits that have refused the put that is being predicted.
    private NodeLimits _met;

    /// <param name="operation">A put whose reachable nodes would be enough for its quorum.</param>
    public RequestOutlook Predict(CoordinatedOperation operation, RingPosition position)
    {
        _met = NodeLimits.None;
        return Follow(AnyRefusal).All(outcome => outcome == Outlook.Succeeds) ? RequestOutlook.Success
            : Follow(CertainRefusal).All(outcome => outcome == Outlook.Fails)
                ? new(Outlook.Fails, new(LacksReplicas: false, _met & CertainRefusal))
            : RequestOutlook.Unknown(_met);

        IEnumerable<Outlook> Follow(NodeLimits refusing) => FindCoordinators(operation.Replicas, refusing)
            .Select(coordinator => Replicate(operation, position, coordinator, refusing));
    }

    // A reachable replica coordinates. Without one, or under the policy for it, the entry node does.
    private IEnumerable<NodeId> FindCoordinators(AskedReplicas asked, NodeLimits refusing)
    {
        var replicas = asked.Primaries.RemoveAll(node => !nodes.ContainsKey(node));
        var withSpace = replicas.RemoveAll(node => (nodes[node] & refusing & NodeLimits.FullDisk) != NodeLimits.None);
        var passesOn = profile.Has(ProtocolFeatures.DiskReserve) && !withSpace.IsEmpty;
        var isEntryNode = replicas.IsEmpty || options.Coordinator == CoordinatorChoice.EntryNode;
        return (passesOn ? withSpace : replicas).Concat(isEntryNode ? nodes.Keys.Except(replicas) : []);
    }

    private Outlook Replicate(
        CoordinatedOperation operation, RingPosition position, NodeId coordinator, NodeLimits refusing)
    {
        var asked = operation.Replicas;
        if (NeedsOwnCopy(asked, coordinator) && !Stores(coordinator))
        {
            return Outlook.Fails;
        }

        var (quorum, refusals) = (operation.CreateWriteQuorumCounter(), new Queue<NodeId>());
        foreach (var node in asked.Nodes.Where(nodes.ContainsKey))
        {
            Send(node);
        }

        // The two rings count separately, so it can matter whose refusal arrives first and gets the last fallback node.
        var isRace = asked.IsMoving && refusals.Count > 1 && quorum.State != QuorumState.Reached;
        var (firstSuccesses, hasVacancy) = (quorum.SucceededCount, false);
        while (refusals.TryDequeue(out var failed))
        {
            var fallback = failed == coordinator ? null : fallbackRules?.FindNextFallback(quorum.Replicas, position);
            if (fallback is { } holder && holder != coordinator)
            {
                quorum.Ask(new FallbackReplica(holder, quorum.Replicas.IntendedOf(failed) ?? failed));
                Send(holder);
            }
            else
            {
                hasVacancy = true;
            }
        }

        return isRace && hasVacancy && quorum.SucceededCount > firstSuccesses ? Outlook.Unknown
            : quorum.State == QuorumState.Reached ? Outlook.Succeeds
            : Outlook.Fails;

        void Send(NodeId node)
        {
            if (Stores(node))
            {
                quorum.Succeed(node);
            }
            else
            {
                refusals.Enqueue(node);
            }
        }

        bool Stores(NodeId node)
        {
            var limits = nodes[node] & refusing & (asked.IsOwner(node) ? NodeLimits.FullDisk : AnyRefusal);
            _met |= limits;
            return limits == NodeLimits.None;
        }
    }

    // VersionFactory never replicates a version that the coordinator had to store but could not.
    private bool NeedsOwnCopy(AskedReplicas asked, NodeId coordinator) =>
        asked.IsOwner(coordinator) || options.Coordinator != CoordinatorChoice.EntryNode
        || (asked.IntendedOf(coordinator) is not null && !profile.Has(ProtocolFeatures.SafeHints));
}
