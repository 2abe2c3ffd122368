using DynamoKv.Engine.Node.Reaping;
using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Transfers;

/// <summary>Accepts orphaned rows from nodes that have the same membership epoch.</summary>
internal sealed class OrphanedRowReceiver(NodeScope scope, LocalReplica local)
{
    private readonly ResurrectionGuard _resurrectionGuard = new(scope, local);

    public void Handle(Message.StrayCheck check, NodeId sender)
    {
        if (!IsCurrentStableEpoch(check.Epoch))
        {
            return;
        }

        var held = check.Keys.Where(key => local.Read(key.Key)?.Digest == key.Digest).ToImmutableArray();
        var wanted = check.Keys.Except(held).Select(key => key.Key);
        scope.Outbox.Send(sender, new Message.StrayChecked(check.Epoch, held, [.. wanted]));
    }

    public void Handle(Message.StrayRows rows, NodeId sender)
    {
        if (!IsCurrentStableEpoch(rows.Epoch))
        {
            return;
        }

        // A node that never left the cluster took part in every reaping vote, so its rows cannot resurrect a deleted
        // key.
        var isContinuousMember = scope.Placement!.HasMember(sender) && !scope.Placement.RejoinedMembers.Contains(sender);
        var merged = rows.Rows
            .Where(row => isContinuousMember
                ? local.Merge(null, row.Key, row.Versions, StoreReason.Transferred)
                : _resurrectionGuard.TryAccept(row.Key, row.Versions, StoreReason.Transferred))
            .Select(row => new StrayKey(row.Key, row.Versions.Digest));
        scope.Outbox.Send(sender, new Message.StrayRowsMerged(rows.Epoch, [.. merged]));
    }

    private bool IsCurrentStableEpoch(long epoch) =>
        scope.Placement is { Next: null } placement && placement.Epoch == epoch;
}
