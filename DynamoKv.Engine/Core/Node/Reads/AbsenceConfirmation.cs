using DynamoKv.Engine.Node.AntiEntropy;

namespace DynamoKv.Engine.Node.Reads;

/// <summary>Delays a read whose R responses found nothing, if they do not prove that the key is absent.</summary>
/// <remarks>A replica that has not responded yet may hold the key, or withhold it after a disk rollback.</remarks>
internal sealed class AbsenceConfirmation(NodeScope scope, ReadFanOut fanOut, ReplicaRebuild rebuild)
{
    private static readonly TimeSpan MaxAbsenceWait = TimeSpan.FromMilliseconds(250);

    /// <summary>Asks the remaining replicas if necessary. Returns true if the read must wait for them.</summary>
    public bool TryWait(PendingRead read)
    {
        if (read.IsInconclusive)
        {
            fanOut.AskRemaining(read);
            return read.Silent.Any(scope.IsReachable);
        }

        if (read.HasAbsenceWaitEnded || !MayBeWithheld(read))
        {
            return false;
        }

        fanOut.AskRemaining(read);
        var isWaiting = read.Silent.Where(read.IsPrimary).Any(scope.IsReachable);
        if (isWaiting && !read.HasAbsenceWaitStarted)
        {
            read.HasAbsenceWaitStarted = true;
            var share = scope.Options.GetTimeout(read.Operation.Request.Options) / 4;
            var wait = share < MaxAbsenceWait ? share : MaxAbsenceWait;
            scope.Outbox.Schedule(wait, new NodeTimer.AbsenceWaitEnded(read.Operation.Id));
        }

        return isWaiting;
    }

    // A complete primary replica need not wait, because an audit accepts its report that the key is absent.
    private bool MayBeWithheld(PendingRead read) =>
        read.MayMissUndecidedKey && scope.RebuildsReplicas && !IsCompletePrimary(read);

    private bool IsCompletePrimary(PendingRead read) =>
        !rebuild.MayHaveLostWrites(read.Operation.Key, scope.RingEpoch)
        && read.Operation.Replicas.Primaries.Contains(scope.Self);
}
