using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Handoff;

/// <summary>Readdresses the hints for a node that has left the cluster to each key's current replicas.</summary>
internal sealed class HintRedirector(NodeScope scope, LocalReplica local, HintManager hints)
{
    /// <summary>Redirects one batch of a former member's hints, and schedules the next batch.</summary>
    public void Redirect(NodeId formerMember)
    {
        var batchSize = scope.Options.Handoff!.Window;
        var keys = local.Store.HintKeysFor(formerMember, batchSize);
        var (redirected, remainingBytes) = (0, scope.ScanThrottle.PageBytes);
        for (var index = 0; index < keys.Count && remainingBytes > 0; index++)
        {
            var hint = hints.ReadOrDropDamaged(formerMember, keys[index]);
            if (hint is null)
            {
                continue;
            }

            var isDiskFull = !TryRedirect(hint);
            if (isDiskFull)
            {
                return;
            }

            redirected++;
            remainingBytes -= hint.Bytes;
        }

        var mayHaveMore = keys.Count >= batchSize || remainingBytes <= 0;
        if (redirected > 0 && mayHaveMore)
        {
            // Yield so that queued inputs run first.
            var rest = scope.RecoveryPolicy.GetRest(scope.Options.RequestTimeout);
            scope.Outbox.Schedule(rest, new NodeTimer.HintsMayFlow(formerMember));
        }
    }

    // Returns false, and keeps the hint, if the disk is full.
    private bool TryRedirect(Hint hint)
    {
        // A leaving replica may have transferred its rows already, so the future replicas need the hint too.
        var group = scope.GetReplicaGroup(hint.Key);
        var owners = hints.Policy.AwaitsLeavingMembers ? [.. group.Primaries.Union(group.Next)] : group.Primaries;
        foreach (var owner in owners)
        {
            var isStored = owner == scope.Self
                ? local.Merge(null, hint.Key, hint.Versions, StoreReason.HandedOff)
                : hints.TryStore(null, owner, hint.Key, hint.Versions);
            if (!isStored)
            {
                return false;
            }
        }

        hints.Remove(hint);
        scope.Outbox.Trace(new TraceEvent.HintRedirected(hint.Target, hint.Key, owners));
        return true;
    }
}
