namespace DynamoKv.Engine.Node.AntiEntropy;

/// <summary>Keeps one exchange from copying the ranges that a membership change transfers (docs/adr/0011).</summary>
/// <remarks>
/// Exchanges ignore the transfer rate, so they must not fill a future replica, which has a range only in the next ring.
/// Such a replica pulls the writes that it has missed once its transfers have finished. Only the initiator applies this
/// filter, so both nodes still compare the same trees.
/// </remarks>
/// <param name="placement">The pending change, or null if nothing is filtered.</param>
/// <param name="awaitsTransfers">True if this node leaves its own future ranges to its transfers.</param>
internal sealed class FutureReplicaFilter(Placement? placement, NodeId self, NodeId peer, bool awaitsTransfers)
{
    public static FutureReplicaFilter Create(NodeScope scope, ReplicaRebuild rebuild, ExchangeParameters parameters)
    {
        var isManual = parameters.CommandNumber is not null;
        var isEnabled = scope.Environment.Profile.Has(ProtocolFeatures.SinglePathTransfers);
        if (isManual || !isEnabled || scope.Placement is not { Next: not null } pending)
        {
            return new FutureReplicaFilter(placement: null, scope.Self, parameters.Peer, awaitsTransfers: false);
        }

        // The change may complete because of transfers to the member's earlier disk, so a rebuild copies everything.
        var isRebuilding = rebuild.IsActive && pending.Current.HasMember(scope.Self);
        var awaitsTransfers = !isRebuilding && !scope.Roles.HasDataForNextRing;
        return new FutureReplicaFilter(pending, scope.Self, parameters.Peer, awaitsTransfers);
    }

    /// <summary>Returns true if the exchange does not compare a range. The peer still pulls from it.</summary>
    public bool Skips(RingRange range) => awaitsTransfers && IsFutureReplica(self, range.End);

    /// <summary>Returns false if the peer must receive a key through a transfer, or pull it later.</summary>
    public bool MayPush(Key key) => placement is null || !IsFutureReplica(peer, RingPosition.OfKey(key));

    private bool IsFutureReplica(NodeId node, RingPosition position) =>
        placement?.GroupOf(position).Primaries.Contains(node) == false;
}
