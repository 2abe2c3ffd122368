using DynamoKv.Engine.Node.Background;
using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.AntiEntropy;

/// <summary>Responds to a peer's anti-entropy requests.</summary>
/// <remarks>
/// No response depends on an earlier one, so requests can be repeated and a failed peer leaves nothing to clean up.
/// </remarks>
internal sealed class AntiEntropyResponder(
    NodeScope scope, LocalReplica local, MerkleForestManager trees, AntiEntropyOptions options)
{
    // The latest request for rows that each peer has been sent a response to. Never enumerated.
    private readonly Dictionary<NodeId, (ExchangeId Exchange, int Step)> _latestSwapsByPeer = [];

    /// <summary>The number of rows from peers that were rejected because the disk was full.</summary>
    public long RejectedRowCount { get; private set; }

    /// <summary>Responds to an anti-entropy request, after a rest if this node's clients need the time.</summary>
    /// <param name="routineRefusal">The reason to refuse an exchange that was not started manually, if any.</param>
    public void Handle(Message.OfExchange request, NodeId sender, ExchangeRefusal? routineRefusal)
    {
        if (request.Exchange.Source != sender || TryRefuse(request, routineRefusal) || IsResponseQueued(request))
        {
            return;
        }

        // Offered rows never wait, because reaping relies on no row being in transit for long.
        var (merged, rejectedBefore) = (0, RejectedRowCount);
        var rest = scope.RecoveryPolicy.GetRest(options.AnswerWithin);
        if (request is Message.SwapVersions { Offered.IsEmpty: false } swap)
        {
            merged = swap.Offered.Count(row => MergeFromPeer(row.Key, row.Versions));
            rest = RecoveryResponder.GetDelay(scope.RecoveryPolicy, options.AnswerWithin);
            request = swap with { Offered = [] };
        }

        var due = new NodeTimer.ExchangeResponseDue(request, merged, (int)(RejectedRowCount - rejectedBefore));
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

    // A second response would only queue behind the first. If the first is lost after all, the peer asks again.
    private bool IsResponseQueued(Message.OfExchange request) => scope.RecoveryPolicy.AdaptsToLinks
        && _latestSwapsByPeer.TryGetValue(request.Exchange.Source, out var latest)
        && latest.Exchange == request.Exchange && request.Step <= latest.Step
        && scope.GetLinkDelay(request.Exchange.Source) >= options.AnswerWithin / 2;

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
            Message.SwapVersions swap => ReadRows(swap) with { Merged = due.Merged, Rejected = due.Rejected },
        };
        scope.Outbox.Send(peer, response);
    }

    // A listing reads no rows, so it has the full size even under load.
    private Message.KeysListed ListLeafKeys(Message.ListKeys request, MerkleView view)
    {
        var maxKeys = options.ExplicitBatchKeys ?? scope.RecoveryPolicy.IdleLimits.Keys;
        var remainingBytes = request.ByteLimit > 0 ? request.ByteLimit : long.MaxValue;
        var keys = ImmutableArray.CreateBuilder<KeyDigest>();
        for (var index = 0; index < request.Leaves.Length; index++)
        {
            Key? reached = null;
            foreach (var entry in view.KeysOf(request.Leaves[index], index == 0 ? request.After : null))
            {
                if (keys.Count == maxKeys || remainingBytes <= 0)
                {
                    return new Message.KeysListed(request.Exchange, request.Step, keys.ToImmutable(), index, reached);
                }

                keys.Add(entry);
                reached = entry.Key;
                remainingBytes -= ExchangeMessageSize.GetByteCount(entry);
            }
        }

        return new Message.KeysListed(
            request.Exchange, request.Step, keys.ToImmutable(), request.Leaves.Length, Reached: null);
    }

    // The initiator requests the remaining keys again. If it states no limit, it expects exactly the page size.
    private Message.VersionsSwapped ReadRows(Message.SwapVersions request)
    {
        var rows = ImmutableArray.CreateBuilder<KeyVersions>();
        var hasLimit = request.ByteLimit > 0;
        var remaining = Math.Min(hasLimit ? request.ByteLimit : long.MaxValue, scope.ScanThrottle.PageBytes);
        var served = 0;
        for (; served < request.Wanted.Length && remaining > 0; served++)
        {
            var key = request.Wanted[served];
            if (local.Read(key) is { IsEmpty: false } stored)
            {
                rows.Add(new KeyVersions(key, stored));
                remaining -= RowWeight.FromVersions(key, stored).Bytes;
            }
        }

        var latest = _latestSwapsByPeer.GetValueOrDefault(request.Exchange.Source);
        if (latest.Exchange != request.Exchange || latest.Step < request.Step)
        {
            _latestSwapsByPeer[request.Exchange.Source] = (request.Exchange, request.Step);
        }

        return new Message.VersionsSwapped(request.Exchange, request.Step, rows.DrainToImmutable(), Merged: 0)
        {
            Served = hasLimit ? served : 0,
        };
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
