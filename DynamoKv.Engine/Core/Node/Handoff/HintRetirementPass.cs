using DynamoKv.Engine.Node.Background;
using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Handoff;

/// <summary>Offers a target's oldest hints to the other replicas, and drops those that W replicas confirm.</summary>
/// <remarks>
/// A pass works through one page of hints at a time, and skips the hints that it must keep. An offer is an ordinary
/// <see cref="Message.HintDelivery"/>, so a replica of any release can confirm it.
/// </remarks>
internal sealed class HintRetirementPass(
    NodeScope scope, LocalReplica local, HintManager hints, NodeId target, Func<NodeId, bool> needsSpace)
{
    private readonly SortedDictionary<Key, HintOffer> _page = new(Utf8KeyOrder.Instance);

    // The replicas that confirmed nothing in a page. They are skipped, so that one backlog is not sent to them in vain.
    private readonly HashSet<NodeId> _unhelpfulReplicas = []; // Never enumerated.
    private readonly SortedSet<NodeId> _askedReplicas = [];
    private readonly SortedDictionary<NodeId, RecoveryWindow> _windowsByReplica = [];
    private readonly Dictionary<(NodeId Replica, Key Key), SentCopy> _sentOffers = []; // Never enumerated.
    private HintPosition? _cursor;

    /// <summary>The number of expired hints that this pass has had to keep.</summary>
    public long OverdueCount { get; private set; }

    public bool IsFinished { get; private set; }

    /// <summary>Ends the current page, and offers the next one.</summary>
    /// <returns>The time until the next call, unless every replica responds sooner.</returns>
    public TimeSpan Advance()
    {
        if (IsAwaitingResponses && _windowsByReplica.Values.Max(window => window.GetTimeLeft()) is { Ticks: > 0 } left)
        {
            return left;
        }

        EndPage();
        var positions = local.Store.HintPositionsAfter(target, _cursor, scope.Options.Handoff!.Window);
        var isFull = needsSpace(target);
        var due = positions.TakeWhile(hint => isFull || scope.IsLeaving || hints.IsExpired(hint.KeptSince)).ToList();
        IsFinished = due.Count == 0;
        if (!IsFinished && !scope.TryAdmitBackgroundWork(BackgroundWorkKind.Handoff))
        {
            return scope.Options.Admission!.RetryAfter;
        }

        var remainingBytes = scope.ScanThrottle.PageBytes;
        foreach (var position in due.TakeWhile(_ => remainingBytes > 0 && HasCapacity))
        {
            _cursor = position;
            remainingBytes -= Offer(position);
        }

        var timeout = scope.Options.RequestTimeout;
        return IsAwaitingResponses ? timeout : scope.RecoveryPolicy.GetRest(timeout);
    }

    /// <summary>Records a replica's response. Returns true if it was the last one that the page awaited.</summary>
    /// <param name="storedDigest">The digest that the replica acknowledged, or null if it refused.</param>
    public bool Record(NodeId replica, Key key, ulong? storedDigest)
    {
        var isAwaited = _page.TryGetValue(key, out var offer)
            && (storedDigest is null || storedDigest == offer.Digest)
            && offer.Awaited.Remove(replica);
        if (isAwaited && _sentOffers.Remove((replica, key), out var sent))
        {
            _windowsByReplica[replica].RecordResponse(sent);
        }

        if (isAwaited && storedDigest is not null)
        {
            offer!.Confirmed.Add(replica);
        }

        return isAwaited && !IsAwaitingResponses;
    }

    private bool IsAwaitingResponses => _page.Values.Any(offer => offer.Awaited.Count > 0);

    private bool HasCapacity => _windowsByReplica.Values.All(window => window.HasCapacity(int.MaxValue));

    // Returns the size of the hint if it was read.
    private long Offer(HintPosition position)
    {
        var isExpired = hints.IsExpired(position.KeptSince);
        var replicas = FindAvailableReplicas(position.Key);
        if (scope.Recovery.IsWithheld(position.Key) || !IsWriteQuorum(replicas, position.Key))
        {
            OverdueCount += isExpired ? 1 : 0;
            return 0;
        }

        if (hints.ReadOrDropDamaged(target, position.Key) is not { } hint)
        {
            return 0;
        }

        var reason = isExpired || scope.IsLeaving ? HintLoss.Expired : HintLoss.Overflow;
        var offer = new HintOffer(hint.Versions.Digest, reason);
        _page.Add(hint.Key, offer);
        foreach (var replica in replicas)
        {
            if (replica != scope.Self)
            {
                offer.Awaited.Add(replica);
                _askedReplicas.Add(replica);
                _sentOffers[(replica, hint.Key)] = GetWindow(replica).RecordSent(hint.DiskBytes);
                scope.Outbox.Send(replica, new Message.HintDelivery(hint.Key, hint.Versions));
            }
            else if (local.Merge(null, hint.Key, hint.Versions, StoreReason.HandedOff))
            {
                offer.Confirmed.Add(replica);
            }
        }

        return hint.Bytes;
    }

    private RecoveryWindow GetWindow(NodeId replica) => _windowsByReplica.GetValueOrDefault(replica)
        ?? (_windowsByReplica[replica] = new RecoveryWindow(scope, replica, scope.Options.RequestTimeout));

    // The target is left out, because it receives its hints through ordinary delivery.
    private List<NodeId> FindAvailableReplicas(Key key)
    {
        var group = scope.GetReplicaGroup(key);
        return
        [
            .. group.Primaries.Union(group.Next).Where(replica =>
                replica != target && scope.IsReachable(replica) && !_unhelpfulReplicas.Contains(replica)),
        ];
    }

    private void EndPage()
    {
        foreach (var (key, offer) in _page)
        {
            DropIfConfirmed(key, offer);
            _askedReplicas.ExceptWith(offer.Confirmed);
        }

        _unhelpfulReplicas.UnionWith(_askedReplicas);
        _askedReplicas.Clear();
        _page.Clear();
        _sentOffers.Clear();
        foreach (var window in _windowsByReplica.Values.Where(window => window.MessagesInFlight > 0))
        {
            window.RecordTimeout();
        }
    }

    private void DropIfConfirmed(Key key, HintOffer offer)
    {
        if (local.Store.ReadHint(target, key) is not { } hint)
        {
            return; // The hint was delivered or redirected during the offer.
        }

        if (!IsWriteQuorum(offer.Confirmed, key))
        {
            OverdueCount += hints.IsExpired(hint.KeptSince) ? 1 : 0;
        }
        else if (hint.Versions.Digest == offer.Digest)
        {
            hints.Drop(hint, offer.Reason);
        }
    }

    private bool IsWriteQuorum(List<NodeId> nodes, Key key) =>
        scope.Placement is { } placement && HintOffer.IsWriteQuorum(nodes, scope.GetReplicaGroup(key), placement);
}
