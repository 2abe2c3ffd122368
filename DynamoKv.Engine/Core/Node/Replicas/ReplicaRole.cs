using DynamoKv.Engine.Node.AntiEntropy;
using DynamoKv.Engine.Node.Handoff;
using DynamoKv.Engine.Node.Rollback;

namespace DynamoKv.Engine.Node.Replicas;

/// <summary>Handles read, write and repair requests from coordinators.</summary>
/// <remarks>
/// A write is acknowledged in the same step, which is safe because the host releases responses only after the commit.
/// </remarks>
internal sealed class ReplicaRole(
    NodeScope scope, LocalReplica local, HintManager hints, HintedHandoffRole handoff, ReplicaRebuild rebuild)
{
    // Null if the disk was already known to be incomplete when the node started.
    private (ReapHorizon? Horizon, Placement? Placement)? _diskAtStart;

    /// <param name="horizon">The reap horizon on the disk, before any gossip.</param>
    public void OnStarted(ReapHorizon? horizon) =>
        _diskAtStart = rebuild.IsActive || scope.Recovery.IsAuditing ? null : (horizon, scope.Placement);

    public void Handle(Message.ReplicaPut message, NodeId sender)
    {
        scope.Outbox.Send(sender, StoreOrReject(message, sender) is { } reason
            ? new Message.ReplicaPutRefused(message.Operation, reason)
            : new Message.ReplicaPutAcknowledged(message.Operation));
    }

    public void Handle(Message.BulkPut message, NodeId sender)
    {
        ImmutableArray<RefusedRow> refused = IsSenderRingStale(message.RingEpoch, sender)
            ? [.. message.Rows.Select(row => row.Refuse(RefusalReason.StaleRing))]
            : StoreBulkRows(message);
        scope.Outbox.Send(sender, new Message.BulkPutAnswered(message.Operation, refused));
    }

    public void Handle(Message.ReplicaGet message, NodeId sender) => scope.Outbox.Send(sender, IsSenderRingStale(message.RingEpoch, sender)
        ? new Message.ReplicaGetRefused(message.Operation, RefusalReason.StaleRing)
        : CreateReadResponse(message));

    private Message CreateReadResponse(Message.ReplicaGet get)
    {
        if (scope.Recovery.IsWithheld(get.Key) || (get.IsStrict && rebuild.MayHaveLostWrites(get.Key, get.RingEpoch)))
        {
            return new Message.ReplicaGetRefused(get.Operation, RefusalReason.Rebuilding)
            {
                IsWithheld = scope.Recovery.IsWithheld(get.Key),
                Evidence = AuditPage.IsAuditOperation(get.Operation) ? CreateEvidence(get) : null,
            };
        }

        if (local.HasDigest(get.Key, get.Digest) && local.Store.HintsOf(get.Key).Count == 0)
        {
            return new Message.ReplicaGetMatched(get.Operation, get.Digest);
        }

        return local.Read(get.Key) is { } stored
            ? new Message.ReplicaGetAnswered(get.Operation, hints.MergeWithHints(stored, get.Key))
            : new Message.ReplicaGetRefused(get.Operation, RefusalReason.RowDamaged);
    }

    private AuditEvidence? CreateEvidence(Message.ReplicaGet get)
    {
        if (local.Read(get.Key) is not { } row)
        {
            return null;
        }

        var versions = hints.MergeWithHints(row, get.Key);
        var horizon = GetDiskHorizon(get.Key);
        return versions.Digest == get.Digest ? new(Versions: null, DiskHorizon: null) : new(versions, horizon);
    }

    // A missing row says nothing about a key that belonged elsewhere, or that this node has since handed off.
    private ReapHorizon? GetDiskHorizon(Key key) =>
        _diskAtStart is { } disk && IsPrimary(disk.Placement, key) && IsPrimary(scope.Placement, key)
            ? disk.Horizon
            : null;

    private bool IsPrimary(Placement? placement, Key key) =>
        placement?.GroupOf(scope.GetRingPosition(key)).Primaries.Contains(scope.Self) == true;

    // A coordinator with an outdated membership might not contact the key's current replicas.
    private bool IsSenderRingStale(long epoch, NodeId sender)
    {
        if (epoch > scope.RingEpoch)
        {
            scope.Roles.RequestMembership(sender);
        }

        return epoch < scope.RingEpoch;
    }

    private ImmutableArray<RefusedRow> StoreBulkRows(Message.BulkPut bulk)
    {
        ImmutableArray<RefusedRow> refused = [];
        foreach (ref readonly var row in bulk.Rows.AsSpan())
        {
            var operation = row.GetOperation(bulk.Operation);
            scope.RingCatalog.Positions.SetLastLookup(row.Key, row.Position);
            var isStored = bulk.IntendedFor is { } intended
                ? hints.TryAccept(operation, intended, row.Key, row.Versions)
                : local.Merge(operation, row.Key, row.Versions, StoreReason.Replicated, replaces: row.Replaces);
            if (!isStored)
            {
                refused = refused.Add(row.Refuse(RefusalReason.DiskFull));
            }
        }

        return refused;
    }

    private RefusalReason? StoreOrReject(Message.ReplicaPut message, NodeId sender)
    {
        if (IsSenderRingStale(message.RingEpoch, sender))
        {
            return RefusalReason.StaleRing;
        }

        var isStored = message.IntendedFor is { } target
            ? handoff.TryStoreHint(message, target)
            : local.Merge(message.Operation, message.Key, message.Versions, StoreReason.Replicated, message.IsDurable, message.Replaces);
        return isStored ? null : RefusalReason.DiskFull;
    }

    public void Handle(Message.ReadRepair message, NodeId sender)
    {
        // Send no response if the versions cannot be stored. Read repair is best effort, and a synchronous repair
        // without a quorum times out.
        var isStored = message.IntendedFor is { } target
            ? hints.TryAccept(message.Operation, target, message.Key, message.Versions)
            : local.Merge(message.Operation, message.Key, message.Versions, StoreReason.Repaired);
        if (isStored)
        {
            scope.Outbox.Send(sender, new Message.ReadRepairAcknowledged(message.Operation));
        }
    }
}
