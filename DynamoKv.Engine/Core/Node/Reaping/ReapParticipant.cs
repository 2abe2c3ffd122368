using DynamoKv.Engine.Node.Replicas;
using DynamoKv.Engine.Node.Rollback;

namespace DynamoKv.Engine.Node.Reaping;

/// <summary>Votes on proposals to reap tombstones, and removes the agreed rows and hints.</summary>
internal sealed class ReapParticipant(NodeScope scope, LocalReplica local, ReapHorizonTracker horizon)
{
    private readonly SortedDictionary<NodeId, (long Round, Instant At)> _lastVoteByProposer = [];

    /// <summary>This node's <see cref="ReapWatermark"/>.</summary>
    public Instant? ReapedUntil { get; private set; }

    public void OnStarted() => ReapedUntil = ReapWatermark.Read(local.Store);

    /// <summary>Returns this node's vote on a peer's proposal.</summary>
    public Message.ReapAnswered HandleProposal(Message.ReapProposed proposed, NodeId sender)
    {
        var agreed = proposed.Epoch == scope.RingEpoch && scope.Options.Reaping is not null
            ? Vote(proposed.Keys, proposed.Horizon)
            : [.. Enumerable.Repeat(false, proposed.Keys.Length)];
        _lastVoteByProposer[sender] = (proposed.Round, scope.Now);
        return new Message.ReapAnswered(proposed.Round, agreed);
    }

    public ImmutableArray<bool> Vote(ImmutableArray<ReapedKey> keys, ReapHorizon? proposer = null)
    {
        if (scope.IsReapingSuspended || scope.Recovery.IsAuditing)
        {
            return [.. keys.Select(_ => false)];
        }

        // Flush first: if a tombstone is only in the write buffer, the disk still holds the older value.
        var isAllOnDisk = local.Flush();
        var rows = keys.Select(key => isAllOnDisk ? local.Read(key.Key) : null).ToList();
        var isRecorded = horizon.TryRecordVote(rows.Where((row, index) => row?.Digest == keys[index].Digest)!, proposer);
        return [.. keys.Select((key, index) => isRecorded && CanReap(key, rows[index]))];
    }

    // Acts only if this incarnation voted recently, because the data may have changed while the decision was in
    // transit.
    public void HandleDecision(Message.ReapAgreed agreed, NodeId sender)
    {
        if (scope.Options.Reaping is { } options
            && _lastVoteByProposer.Remove(sender, out var vote)
            && vote.Round == agreed.Round
            && scope.Now - vote.At <= options.Every)
        {
            Remove(agreed.Keys);
        }
    }

    /// <summary>Removes the rows and hints that still match the agreed digests.</summary>
    public void Remove(ImmutableArray<ReapedKey> keys)
    {
        if (scope.IsReapingSuspended)
        {
            return; // The clock became unreliable after this node voted.
        }

        foreach (var (key, digest) in keys)
        {
            if (local.Read(key) is { IsEmpty: false } stored && stored.Digest == digest
                && !stored.AsOf(scope.WallTime).HasLiveValue)
            {
                if (!TryAdvanceReapWatermark(stored))
                {
                    return; // The tombstones remain until disk space is available.
                }

                local.Remove(key, stored, RemoveReason.Reaped);
            }

            foreach (var hint in local.Store.HintsOf(key))
            {
                if (hint.Versions.Digest == digest)
                {
                    local.Store.RemoveHint(hint.Target, key);
                    scope.Counters.HintsDropped++;
                    scope.Outbox.Trace(new TraceEvent.HintDropped(hint.Target, key, HintLoss.Reaped));
                }
            }
        }
    }

    // Records when reaped keys were deleted, so that a restore can detect backups that may contain them. Expired values
    // need no record, because they carry their expiration time.
    private bool TryAdvanceReapWatermark(SiblingSet stored)
    {
        try
        {
            foreach (var sibling in stored.Siblings)
            {
                if (sibling.IsTombstone && !(ReapedUntil >= sibling.WrittenAt))
                {
                    ReapWatermark.Advance(local.Store, sibling.WrittenAt);
                    ReapedUntil = sibling.WrittenAt;
                }
            }

            return true;
        }
        catch (StoreFullException)
        {
            return false;
        }
    }

    // A replica must hold exactly the proposed versions. A replica with no row may not have received the delete yet.
    private bool CanReap(ReapedKey proposed, SiblingSet? stored)
    {
        if (stored is null)
        {
            return false; // The row is damaged, so its contents are unknown.
        }

        foreach (var hint in local.Store.HintsOf(proposed.Key))
        {
            if (hint.Versions.Digest != proposed.Digest)
            {
                return false;
            }
        }

        return stored.IsEmpty ? !IsReplica(proposed.Key) : stored.Digest == proposed.Digest;
    }

    private bool IsReplica(Key key) => scope.GetReplicaGroup(key).Contains(scope.Self);
}
