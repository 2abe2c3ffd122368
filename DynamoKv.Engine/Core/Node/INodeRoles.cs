namespace DynamoKv.Engine.Node;

/// <summary>The calls between roles that depend on each other. <see cref="DynamoNode"/> routes them.</summary>
internal interface INodeRoles
{
    /// <summary>True once this node has all the data that it will own after the pending membership change.</summary>
    bool HasDataForNextRing { get; }

    /// <inheritdoc cref="Transfers.TransferRole.HasSentAllRanges"/>
    bool HasSentAllRanges { get; }

    /// <inheritdoc cref="Transfers.OrphanedRowHandoff.IsDone"/>
    bool HasHandedOffOrphans { get; }

    /// <summary>False while this node's ring may be only the list of founders that its new disk started with.</summary>
    bool HasConfirmedRing { get; }

    /// <summary>The transfers of the pending membership change, or null if there is none.</summary>
    Transfers.TransferPlan? TransferPlan { get; }

    /// <summary>The time of the newest delete that this node or a peer has reaped, or null if there is none.</summary>
    Instant? ReapedUntil { get; }

    /// <inheritdoc cref="MembershipChanges.DepartureGate.MaySkip"/>
    bool MaySkip(NodeId member);

    /// <summary>Requests the latest membership from a peer, unless gossip is disabled.</summary>
    void RequestMembership(NodeId peer);

    /// <summary>Reports that a membership change has started, progressed or completed.</summary>
    void OnPlacementChanged();

    /// <summary>Reports that a peer that was suspected or down is reachable again.</summary>
    void OnPeerRecovered(NodeId peer);

    /// <summary>Reports that a peer has restarted, even if it was never suspected.</summary>
    void OnPeerRestarted(NodeId peer);

    void OnHintStored(Hint hint);

    /// <summary>Reports that this node has merged a hint that was delivered to it.</summary>
    void OnHintReceived(Message.HintDelivery delivery, NodeId holder);

    /// <summary>Reports that the disk is an old copy.</summary>
    /// <exception cref="StoreFullException">The disk is full.</exception>
    void OnRolledBack();

    /// <summary>Reports that the node no longer withholds its rows.</summary>
    void OnRollbackAudited();
}
