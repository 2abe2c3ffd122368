namespace DynamoKv.Engine.Node.Rollback;

/// <summary>Sends the requests for the keys that an audit checks together, and matches the responses to them.</summary>
/// <remarks>
/// A member is presumed down after ten gossip rounds of silence, and is ignored if it is also being removed. If a live
/// member leaves a page unanswered for 15 seconds, the scan continues, and the keys that need it stay undecided.
/// </remarks>
/// <param name="unresponsive">The replicas that the page does not wait for, because an earlier page timed out.</param>
internal sealed class AuditPage(
    NodeScope scope, List<AuditedKey> keys, IReadOnlySet<NodeId> unresponsive, DeterministicRandom random)
{
    public const int MaxKeys = 256;

    private const long FirstRequestNumber = 1L << 62; // Far above the numbers of client operations.

    // Bounds the wait for a replica that is alive according to gossip, but does not respond to this node.
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);

    private readonly long _firstNumber = FirstRequestNumber + (long)(random.NextUInt64() >> 3);
    private readonly Instant _startedAt = scope.Now;
    private readonly Dictionary<long, AuditedKey> _awaitedByNumber = []; // Never enumerated.

    public IReadOnlyList<AuditedKey> Keys => keys;

    public IEnumerable<AuditedKey> Undecided => keys.Where(audited => !audited.IsDecided(scope));

    /// <summary>True if no further response is expected, although some keys may be undecided.</summary>
    public bool IsFinished => HasTimedOut || !keys.Exists(AwaitsResponse);

    public bool HasTimedOut => scope.Now - _startedAt >= Timeout;

    public static bool IsAuditOperation(OperationId operation) => operation.Number >= FirstRequestNumber;

    public AuditedKey? FindAwaited(OperationId operation) => _awaitedByNumber.GetValueOrDefault(operation.Number);

    /// <summary>Records a response for an awaited key. Returns true if the page awaits no other response.</summary>
    public bool Record(Message.OfOperation response, NodeId sender)
    {
        var audited = _awaitedByNumber[response.Operation.Number];
        audited.Record(sender, response);
        if (!AwaitsResponse(audited))
        {
            _awaitedByNumber.Remove(response.Operation.Number);
        }

        return _awaitedByNumber.Count == 0;
    }

    public void SendRequests()
    {
        _awaitedByNumber.Clear();
        foreach (var (index, audited) in keys.Index().Where(entry => AwaitsResponse(entry.Item)))
        {
            var operation = new OperationId(scope.Self, _firstNumber + index);
            var get = new Message.ReplicaGet(operation, audited.Key, scope.RingEpoch)
            {
                Digest = audited.Digest,
                IsStrict = true,
            };
            _awaitedByNumber.Add(operation.Number, audited);
            foreach (var replica in audited.Pending.Where(scope.IsReachable))
            {
                scope.Outbox.Send(replica, get);
            }
        }
    }

    private bool AwaitsResponse(AuditedKey audited) =>
        !audited.IsDecided(scope) && audited.Pending.Any(IsExpectedToRespond);

    // A wrong presumption only ends the page early. Its undecided keys are asked about again.
    private bool IsExpectedToRespond(NodeId replica) =>
        !scope.IsPresumedLost(replica) && !unresponsive.Contains(replica);
}
