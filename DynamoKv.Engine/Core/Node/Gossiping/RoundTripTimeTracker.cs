namespace DynamoKv.Engine.Node.Gossiping;

/// <summary>Measures the round-trip time to each peer from existing gossip traffic. Not thread-safe.</summary>
internal sealed class RoundTripTimeTracker
{
    private const int SamplesPerPeer = 4;

    private readonly Dictionary<NodeId, Instant?> _requestSentAt = [];
    private readonly Dictionary<NodeId, List<TimeSpan>> _roundTripTimes = [];

    /// <summary>Returns the latest round-trip time to a peer, or null if none was measured.</summary>
    public TimeSpan? GetLatest(NodeId peer) => _roundTripTimes.GetValueOrDefault(peer)?[^1];

    /// <summary>Returns the shortest of the last few round trips, which waited least in the link's queue.</summary>
    public TimeSpan? GetShortest(NodeId peer) => _roundTripTimes.GetValueOrDefault(peer)?.Min();

    /// <summary>
    /// Records when a request was sent. Overlapping requests are not timed, because their responses are
    /// indistinguishable.
    /// </summary>
    public void RecordRequest(NodeId peer, Instant now) => _requestSentAt[peer] = _requestSentAt.ContainsKey(peer) ? null : now;

    public void RecordResponse(NodeId peer, Instant now)
    {
        if (_requestSentAt.Remove(peer, out var pendingSentAt) && pendingSentAt is { } sentAt)
        {
            var samples = _roundTripTimes.GetValueOrDefault(peer) ?? (_roundTripTimes[peer] = new(SamplesPerPeer));
            if (samples.Count == SamplesPerPeer)
            {
                samples.RemoveAt(0);
            }

            samples.Add(now - sentAt);
        }
    }
}
