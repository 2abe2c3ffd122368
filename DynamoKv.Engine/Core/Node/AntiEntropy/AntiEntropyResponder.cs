using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.AntiEntropy;

/// <summary>Responds to a peer's anti-entropy requests.</summary>
/// <remarks>
/// No state is kept between requests, so requests can be repeated and a failed peer leaves nothing to clean up.
/// </remarks>
internal sealed class AntiEntropyResponder(
    NodeScope scope, LocalReplica local, MerkleForestManager trees, AntiEntropyOptions options)
{
    /// <summary>The number of rows from peers that were rejected because the disk was full.</summary>
    public long RejectedRowCount { get; private set; }

    /// <summary>Responds to an anti-entropy request, after a rest if this node's clients need the time.</summary>
    /// <param name="routineRefusal">The reason to refuse an exchange that was not started manually, if any.</param>
    public void Handle(Message.OfExchange request, NodeId sender, ExchangeRefusal? routineRefusal)
    {
        if (request.Exchange.Source != sender || TryRefuse(request, routineRefusal))
        {
            return;
        }

        // Offered rows never wait, because reaping relies on no row being in transit for long.
        var (merged, rejectedBefore) = (0, RejectedRowCount);
        if (request is Message.SwapVersions swap)
        {
            merged = swap.Offered.Count(row => MergeFromPeer(row.Key, row.Versions));
            request = swap with { Offered = [] };
        }

        var due = new NodeTimer.ExchangeResponseDue(request, merged, (int)(RejectedRowCount - rejectedBefore));
        var rest = scope.Pacer.GetRest(options.AnswerWithin / 4);
        if (rest > TimeSpan.Zero)
        {
            scope.Outbox.Schedule(rest, due);
        }
        else
        {
            Respond(due);
        }
    }

    /// <summary>Responds after a rest, during which the trees may have been replaced.</summary>
    public void Handle(NodeTimer.ExchangeResponseDue due)
    {
        if (!TryRefuse(due.Request, routineRefusal: null))
        {
            Respond(due);
        }
    }

    private bool TryRefuse(Message.OfExchange request, ExchangeRefusal? routineRefusal)
    {
        var peer = request.Exchange.Source;
        if (GetRejectionReason(request.Terms, trees.GetView(peer), routineRefusal) is not { } reason)
        {
            return false;
        }

        scope.Outbox.Send(peer, new Message.ExchangeRefused(request.Exchange, request.Step, reason));
        return true;
    }

    private ExchangeRefusal? GetRejectionReason(ExchangeTerms terms, MerkleView? view, ExchangeRefusal? routine) =>
        routine is not null && !terms.IsByHand ? routine
        : terms.RingEpoch != scope.RingEpoch || view is null || view.Shape != terms.Shape ? ExchangeRefusal.OtherRing
        : !trees.IsReady || !scope.Recovery.CanShareRanges ? ExchangeRefusal.Building
        : null;

    private void Respond(NodeTimer.ExchangeResponseDue due)
    {
        var peer = due.Request.Exchange.Source;
        var view = trees.GetView(peer)!;
        Message response = due.Request switch
        {
            Message.CompareHashes compare => new Message.HashesCompared(
                compare.Exchange, compare.Step, MerkleDescent.Answer(view, compare.Nodes)),
            Message.ListKeys list => ListLeafKeys(list, view),
            Message.SwapVersions swap =>
                new Message.VersionsSwapped(swap.Exchange, swap.Step, ReadRows(swap.Wanted), due.Merged)
                {
                    Rejected = due.Rejected,
                },
        };
        scope.Outbox.Send(peer, response);
    }

    // A listing reads no rows and keys are short, so it has the full size even under load, and needs no byte limit.
    private Message.KeysListed ListLeafKeys(Message.ListKeys request, MerkleView view)
    {
        var maxKeys = options.ExplicitBatchKeys ?? scope.Pacer.IdleLimits.Keys;
        var keys = ImmutableArray.CreateBuilder<KeyDigest>();
        for (var index = 0; index < request.Leaves.Length; index++)
        {
            var remaining = maxKeys - keys.Count;
            var leafKeys = view.KeysOf(request.Leaves[index], index == 0 ? request.After : null);
            keys.AddRange(leafKeys.Take(remaining));
            if (leafKeys.Count > remaining)
            {
                Key? reached = remaining == 0 ? null : keys[^1].Key;
                return new Message.KeysListed(request.Exchange, request.Step, keys.ToImmutable(), index, reached);
            }
        }

        return new Message.KeysListed(
            request.Exchange, request.Step, keys.ToImmutable(), request.Leaves.Length, Reached: null);
    }

    // The initiator recognizes a full response by this page size, and requests the remaining keys again.
    private ImmutableArray<KeyVersions> ReadRows(ImmutableArray<Key> wanted)
    {
        var rows = ImmutableArray.CreateBuilder<KeyVersions>(wanted.Length);
        var remaining = scope.ScanThrottle.PageBytes;
        foreach (var key in wanted)
        {
            if (remaining > 0 && local.Read(key) is { IsEmpty: false } stored)
            {
                rows.Add(new KeyVersions(key, stored));
                remaining -= RowWeight.FromVersions(key, stored).Bytes;
            }
        }

        return rows.DrainToImmutable();
    }

    /// <summary>Merges a peer's versions if this node replicates the key. Returns true if the row changed.</summary>
    public bool MergeFromPeer(Key key, SiblingSet versions)
    {
        if (trees.Forest.IndexOf(scope.GetRingPosition(key)) < 0)
        {
            return false;
        }

        var before = trees.Forest.Version;
        RejectedRowCount += local.Merge(null, key, versions, StoreReason.Exchanged) ? 0 : 1;
        return trees.Forest.Version != before;
    }
}
