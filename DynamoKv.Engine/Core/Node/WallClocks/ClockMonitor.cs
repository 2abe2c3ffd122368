namespace DynamoKv.Engine.Node.WallClocks;

/// <summary>
/// Decides whether the wall clock is reliable enough to remove data, by comparing it with the monotonic clock and with
/// the clocks of peers (docs/adr/0016). Without samples from peers or a jump, the clock is trusted.
/// </summary>
/// <param name="isPeerUp">Reports whether a peer is sending heartbeats.</param>
internal sealed class ClockMonitor(Func<NodeId, bool> isPeerUp)
{
    /// <summary>The largest tolerated offset between members, and the largest tolerated forward jump.</summary>
    public static readonly TimeSpan MaxSkew = TimeSpan.FromSeconds(30);

    /// <summary>A smaller change of the wall clock is treated as noise from reading two clocks.</summary>
    private static readonly TimeSpan MinJump = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan SampleWindow = TimeSpan.FromSeconds(2);

    private readonly SortedDictionary<NodeId, Samples> _samplesByPeer = [];
    private TimeSpan _wallClockLead;
    private Instant _now, _wallTime;
    private Instant? _jumpedForwardAt;

    /// <summary>Adds the sender's wall time to a message from which peers sample its clock.</summary>
    public static Message AddWallTime(Message message, Instant wallTime) => message switch
    {
        Message.OfMembership gossip => gossip with { SenderWallTime = wallTime },
        Message.OfReaping reaping => reaping with { SenderWallTime = wallTime },
        _ => message,
    };

    /// <summary>Records the time of the current step on both clocks.</summary>
    public void Advance(Instant now, Instant wallTime)
    {
        (_now, _wallTime) = (now, wallTime);
        var jump = wallTime - now - _wallClockLead;
        if (jump.Duration() > MinJump)
        {
            _wallClockLead += jump;
            _jumpedForwardAt = jump > MaxSkew ? now : _jumpedForwardAt;
            _samplesByPeer.Clear(); // The offsets were relative to the clock before the jump.
        }
    }

    /// <summary>Converts a monotonic time for display. The result changes only when the wall clock jumps.</summary>
    public Instant ToWallTime(Instant monotonicTime) => monotonicTime + _wallClockLead;

    /// <summary>Records the wall time at which a peer sent a message. Zero means that the peer sent no time.</summary>
    public void RecordPeerTime(NodeId peer, Instant sentAt)
    {
        if (sentAt == Instant.Zero)
        {
            _samplesByPeer.Remove(peer); // The peer does not report its time.
            return;
        }

        var offset = sentAt - _wallTime;
        _samplesByPeer[peer] = _samplesByPeer.TryGetValue(peer, out var samples)
            ? samples.Add(offset, _now)
            : new Samples(_now, offset, offset);
    }

    /// <summary>
    /// Returns true if no peer's clock is skewed, and the wall clock has not jumped forward within the period. After a
    /// jump, data looks older than it is, so an age limit must first pass on the monotonic clock.
    /// </summary>
    public bool IsReliableFor(TimeSpan period) =>
        !(_now - _jumpedForwardAt < period) && !_samplesByPeer.Keys.Any(peer => Measure(peer).IsSkewed());

    /// <summary>Returns the clocks of the given members and of every other peer that has a current sample.</summary>
    public ImmutableArray<PeerClock> MeasureAll(IEnumerable<NodeId> members) =>
        [.. members.Union(_samplesByPeer.Keys.Where(peer => GetOffset(peer) is not null)).Order().Select(Measure)];

    private static TimeSpan Max(TimeSpan left, TimeSpan right) => left > right ? left : right;

    private PeerClock Measure(NodeId peer) => new(peer, GetOffset(peer));

    // A recent sample counts even before the failure detector considers its sender up.
    private TimeSpan? GetOffset(NodeId peer) =>
        _samplesByPeer.TryGetValue(peer, out var samples)
        && (isPeerUp(peer) || _now - samples.WindowStart <= 2 * SampleWindow)
            ? Max(samples.Current, samples.Previous)
            : null;

    // A delay only makes a peer's clock look earlier, so the largest offset of the last two windows is the best. The
    // window advances only when a message arrives, so the backlog after a pause does not look like skew.
    private readonly record struct Samples(Instant WindowStart, TimeSpan Current, TimeSpan Previous)
    {
        public Samples Add(TimeSpan offset, Instant now) =>
            now - WindowStart < SampleWindow ? this with { Current = Max(Current, offset) } : new(now, offset, Current);
    }
}
