namespace DynamoKv.Engine.Membership;

/// <summary>
/// Tracks the peers that a node suspects because they missed a response (Dynamo paper, section 4.8.3).
/// </summary>
/// <remarks>
/// A peer remains a suspect until a message arrives from it. A suspect is skipped for the suspicion period and then
/// retried, so that it is never excluded permanently. Only suspects are stored, so a healthy cluster pays no cost.
/// </remarks>
internal sealed class Reachability
{
    private readonly SortedDictionary<NodeId, Instant> _lastTimeoutByPeer = [];
    private readonly TimeSpan _suspicionPeriod;

    /// <summary>Creates a tracker with no suspects.</summary>
    /// <param name="suspicionPeriod">How long a suspect is skipped after its last missed response. May be zero.</param>
    public Reachability(TimeSpan suspicionPeriod)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(suspicionPeriod, TimeSpan.Zero);
        _suspicionPeriod = suspicionPeriod;
    }

    /// <summary>The sorted list of suspected peers, including peers whose suspicion period has expired.</summary>
    public ImmutableArray<NodeId> Suspects => _lastTimeoutByPeer.Count == 0 ? [] : [.. _lastTimeoutByPeer.Keys];

    /// <summary>Returns true if a peer failed to respond and has sent no message since.</summary>
    public bool IsSuspect(NodeId peer) => _lastTimeoutByPeer.Count != 0 && _lastTimeoutByPeer.ContainsKey(peer);

    /// <summary>
    /// Records a message from a peer and clears any suspicion, even if the message was sent before the missed response.
    /// Returns true if the peer was a suspect.
    /// </summary>
    public bool Heard(NodeId peer, Instant now) => _lastTimeoutByPeer.Count != 0 && _lastTimeoutByPeer.Remove(peer);

    /// <summary>
    /// Records a missed response and restarts the peer's suspicion period. Returns true if the peer was not already a
    /// suspect.
    /// </summary>
    public bool Missed(NodeId peer, Instant now)
    {
        var isNew = !_lastTimeoutByPeer.TryGetValue(peer, out var last);
        if (isNew || last < now)
        {
            _lastTimeoutByPeer[peer] = now;
        }

        return isNew;
    }

    /// <summary>
    /// Returns false if a peer recently failed to respond. The peer becomes reachable again when it sends a message or
    /// the suspicion period expires.
    /// </summary>
    public bool IsReachable(NodeId peer, Instant now) =>
        _lastTimeoutByPeer.Count == 0 || !_lastTimeoutByPeer.TryGetValue(peer, out var last) || now - last >= _suspicionPeriod;
}
