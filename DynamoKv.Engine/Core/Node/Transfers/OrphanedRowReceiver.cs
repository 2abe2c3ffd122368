using DynamoKv.Engine.Node.Reaping;
using DynamoKv.Engine.Node.Replicas;
using DynamoKv.Engine.Node.Rollback;

namespace DynamoKv.Engine.Node.Transfers;

/// <summary>Accepts orphaned rows from nodes that have the same membership epoch.</summary>
/// <remarks>During a membership change, only a leaving member sends them (<see cref="OrphanedRowHandoff"/>).</remarks>
internal sealed class OrphanedRowReceiver(NodeScope scope, LocalReplica local)
{
    private readonly ResurrectionGuard _resurrectionGuard = new(scope, local);

    public void Handle(Message.StrayCheck check, NodeId sender)
    {
        if (!Accepts(check.Epoch))
        {
            return;
        }

        var held = check.Keys.Where(IsHeld).ToImmutableArray();
        var wanted = check.Keys.Except(held).Select(key => key.Key);
        scope.Outbox.Send(sender, new Message.StrayChecked(check.Epoch, held, [.. wanted]));
    }

    public void Handle(Message.StrayRows rows, NodeId sender)
    {
        if (!Accepts(rows.Epoch))
        {
            return;
        }

        var isTrusted = OrphanedRowTrust.IsTrusted(sender, rows.Epoch, scope.Placement!, scope.AuditsRejoins);
        var merged = rows.Rows
            .Where(row => isTrusted
                ? local.Merge(null, row.Key, row.Versions, StoreReason.Transferred)
                : _resurrectionGuard.TryAccept(row.Key, row.Versions, StoreReason.Transferred))
            .Select(row => new OrphanedKey(row.Key, row.Versions.Digest));
        scope.RecoveryResponder.Respond(sender, new Message.StrayRowsMerged(rows.Epoch, [.. merged])
        {
            Rejected = isTrusted || !IsChanging ? [] : FindRejected(rows.Rows),
        });
    }

    private bool IsChanging => scope.Placement?.Next is not null;

    private bool Accepts(long epoch) =>
        scope.Placement?.Epoch == epoch && (!IsChanging || scope.HandsOffOrphansOnLeave);

    // A leaving member's disk may be discarded next, so a row that is only in the write buffer must be sent again.
    private bool IsHeld(OrphanedKey key) =>
        local.Read(key.Key)?.Digest == key.Digest && !(IsChanging && local.Buffer.TryRead(key.Key, out _));

    // A row that did not fit on the disk is not listed, so its sender keeps trying.
    private ImmutableArray<OrphanedKey> FindRejected(ImmutableArray<TransferRow> rows) =>
    [
        .. from row in rows
           where _resurrectionGuard.Rejects(row.Key, row.Versions)
           select new OrphanedKey(row.Key, row.Versions.Digest),
    ];
}
