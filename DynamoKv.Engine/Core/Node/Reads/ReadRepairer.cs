using DynamoKv.Engine.Node.Handoff;
using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Reads;

/// <summary>Writes the merged versions of a read back to stale replicas (Dynamo paper, section 5).</summary>
/// <remarks>
/// A replica is stale if its response differs from the merge of all responses. The replica merges the repair with its
/// own row, so a repair never overwrites a newer write. <see cref="ReadCoordinator"/> decides when to repair.
/// </remarks>
internal sealed class ReadRepairer(NodeScope scope, LocalReplica local, HintManager hints)
{
    public void RepairReplicas(ImmutableArray<NodeId> replicas, PendingRead read)
    {
        foreach (var replica in replicas)
        {
            RepairReplica(replica, read);
        }
    }

    /// <summary>
    /// Repairs one replica. Returns true if the repair finished immediately, which is possible only for the local
    /// replica.
    /// </summary>
    private bool RepairReplica(NodeId replica, PendingRead read)
    {
        var (id, key) = (read.Operation.Id, read.Operation.Key);
        scope.Counters.ReadRepairs++;
        if (scope.Outbox.IsNotingChanges)
        {
            scope.Outbox.Trace(new TraceEvent.RepairSent(id, key, replica));
        }

        var intended = read.Operation.Replicas.IntendedOf(replica);
        if (replica != scope.Self)
        {
            scope.Outbox.Send(replica, new Message.ReadRepair(id, key, read.MergedVersions, intended));
            return false;
        }

        return intended is { } target
            ? hints.TryAccept(id, target, key, read.MergedVersions)
            : local.Merge(id, key, read.MergedVersions, StoreReason.Repaired);
    }

    /// <summary>
    /// Starts a synchronous repair that needs W acknowledgements. Up-to-date replicas count immediately, and all other
    /// replicas that were asked are sent the merged versions.
    /// </summary>
    public QuorumCounter StartSynchronousRepair(PendingRead read)
    {
        var repair = read.Operation.CreateRepairQuorumCounter();
        foreach (var replica in read.Operation.Replicas.Nodes.Except(read.Unasked))
        {
            var isUpToDate = read.IsUpToDate(replica);
            if (!isUpToDate)
            {
                isUpToDate = RepairReplica(replica, read);
            }

            if (isUpToDate)
            {
                repair.Succeed(replica);
            }
        }

        return repair;
    }
}
