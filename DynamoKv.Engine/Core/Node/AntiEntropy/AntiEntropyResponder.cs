using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.AntiEntropy;

/// <summary>Responds to a peer's anti-entropy requests.</summary>
/// <remarks>
/// No state is kept between requests, so requests can be repeated and a failed peer leaves nothing to clean up.
/// </remarks>
internal sealed class AntiEntropyResponder(NodeScope scope, LocalReplica local, MerkleForestManager trees, AntiEntropyOptions options)
{
    /// <summary>The number of rows from peers that were rejected because the disk was full.</summary>
    public long RejectedRowCount { get; private set; }

    /// <summary>Responds to an anti-entropy request.</summary>
    /// <param name="isPaused">True to accept only manually started exchanges.</param>
    public void Handle(Message.OfExchange request, NodeId sender, bool isPaused)
    {
        if (request.Exchange.Source != sender)
        {
            return;
        }

        var view = trees.GetView(sender);
        Message response = GetRejectionReason(request.Terms, view, isPaused) is { } reason
            ? new Message.ExchangeRefused(request.Exchange, request.Step, reason)
            : CreateResponse(request, view!);
        scope.Outbox.Send(sender, response);
    }

    private ExchangeRefusal? GetRejectionReason(ExchangeTerms terms, MerkleView? view, bool isPaused) =>
        isPaused && !terms.IsByHand ? ExchangeRefusal.Paused
        : terms.RingEpoch != scope.RingEpoch || view is null || view.Shape != terms.Shape ? ExchangeRefusal.OtherRing
        : !trees.IsReady || !scope.Recovery.CanShareRanges ? ExchangeRefusal.Building
        : null;

    private Message.OfAntiEntropy CreateResponse(Message.OfExchange request, MerkleView view) => request switch
    {
        Message.CompareHashes compare => new Message.HashesCompared(
            compare.Exchange, compare.Step, MerkleDescent.Answer(view, compare.Nodes)),
        Message.ListKeys list => ListLeafKeys(list, view),
        Message.SwapVersions swap => MergeAndFetchVersions(swap),
    };

    private Message.KeysListed ListLeafKeys(Message.ListKeys request, MerkleView view)
    {
        var keys = ImmutableArray.CreateBuilder<KeyDigest>();
        for (var index = 0; index < request.Leaves.Length; index++)
        {
            var remaining = options.BatchKeys - keys.Count;
            var leafKeys = view.KeysOf(request.Leaves[index], index == 0 ? request.After : null);
            keys.AddRange(leafKeys.Take(remaining));
            if (leafKeys.Count > remaining)
            {
                Key? reached = remaining == 0 ? null : keys[^1].Key;
                return new Message.KeysListed(request.Exchange, request.Step, keys.ToImmutable(), index, reached);
            }
        }

        return new Message.KeysListed(request.Exchange, request.Step, keys.ToImmutable(), request.Leaves.Length, Reached: null);
    }

    private Message.VersionsSwapped MergeAndFetchVersions(Message.SwapVersions request)
    {
        var (merged, rejectedBefore) = (0, RejectedRowCount);
        foreach (var (key, versions) in request.Offered)
        {
            merged += MergeFromPeer(key, versions) ? 1 : 0;
        }

        var rows = ImmutableArray.CreateBuilder<KeyVersions>();
        var remaining = scope.ScanThrottle.PageBytes; // If the response is full, the initiator requests the remaining keys again.
        foreach (var key in request.Wanted)
        {
            if (remaining > 0 && local.Read(key) is { IsEmpty: false } stored)
            {
                rows.Add(new KeyVersions(key, stored));
                remaining -= RowWeight.FromVersions(key, stored).Bytes;
            }
        }

        return new Message.VersionsSwapped(request.Exchange, request.Step, rows.ToImmutable(), merged)
        {
            Rejected = (int)(RejectedRowCount - rejectedBefore),
        };
    }

    /// <summary>Merges a peer's versions if this node replicates the key. Returns true if the row changed.</summary>
    public bool MergeFromPeer(Key key, Versioning.SiblingSet versions)
    {
        if (trees.Forest.IndexOf(RingPosition.OfKey(key)) < 0)
        {
            return false;
        }

        var before = trees.Forest.Version;
        RejectedRowCount += local.Merge(null, key, versions, StoreReason.Exchanged) ? 0 : 1;
        return trees.Forest.Version != before;
    }
}
