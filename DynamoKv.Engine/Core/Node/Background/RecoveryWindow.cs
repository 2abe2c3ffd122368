// The flow control that all kinds of recovery share.
namespace DynamoKv.Engine.Node.Background;

/// <summary>A message that a <see cref="RecoveryWindow"/> counts as in flight.</summary>
/// <param name="Bytes">The expected size of the message and its response.</param>
/// <param name="BytesInFlight">The bytes in flight when it was sent, including its own.</param>
/// <param name="WindowBytes">The size of the window when it was sent.</param>
/// <param name="Generation">The number of times that the window had written off its messages.</param>
internal readonly record struct SentCopy(Instant At, long Bytes, long BytesInFlight, long WindowBytes, int Generation);

/// <summary>The flow control for rows that an exchange, a transfer or hints copy to or from one peer.</summary>
/// <remarks>
/// <para>
/// The window holds what the link can carry within a target delay. It starts small, doubles while responses are
/// prompt, and shrinks in proportion when they are late. Windows that share a link see the same queue, so together
/// they add no more delay than one would (docs/adr/0076).
/// </para>
/// <para>
/// One timeout covers all messages, and every response restarts it. When it expires, the window writes them off, allows
/// a single small message, and doubles the timeout. With the plain policy, neither the size nor the timeout changes.
/// </para>
/// </remarks>
/// <param name="minTimeout">The timeout on a link whose responses are prompt.</param>
internal sealed class RecoveryWindow(NodeScope scope, NodeId peer, TimeSpan minTimeout)
{
    /// <summary>The first and smallest size, which takes 33 ms at 2 Mbit/s.</summary>
    public const long MinBytes = 8 << 10;

    // Several messages share the window, so that the link is busy while one of them is stored.
    private const int MessagesPerWindow = 4;
    private const int MaxDoublings = 4;
    private const double TargetShareOfRequestTimeout = 0.1, TargetPerIdleRoundTrip = 1.5;

    private long _bytes = MinBytes;
    private int _generation;
    private int _doublings;
    private bool _isProbing;
    private bool _hasRested;
    private TimeSpan? _idleRoundTrip;
    private TimeSpan _slowRoundTrip;
    private Instant? _lastSentAt, _lastResponseAt;
    private Instant _waitingSince, _pausedUntil;

    public int MessagesInFlight { get; private set; }

    public long BytesInFlight { get; private set; }

    public bool IsResting { get; private set; }

    /// <summary>An additional limit on the window's size.</summary>
    public long MaxBytes { get; init; } = long.MaxValue;

    /// <summary>The bytes in flight at which no further message is sent.</summary>
    public long Bytes => Math.Min(Policy.AdaptsToLinks ? _bytes : long.MaxValue, Policy.Limits.WindowBytes);

    /// <summary>The size that the link allows for one message.</summary>
    public long LinkMessageBytes => Policy.AdaptsToLinks ? _bytes / MessagesPerWindow : long.MaxValue;

    /// <summary>The size of the keys and values at which a message is full. Its first row may have any size.</summary>
    public long MessageBytes => Math.Min(LinkMessageBytes, Math.Min(Policy.Limits.Bytes, scope.ScanThrottle.PageBytes));

    public TimeSpan Timeout => Max(minTimeout, 2 * _slowRoundTrip) * (1 << _doublings);

    /// <summary>True if the messages in flight are presumably not lost, even if the peer seemed down.</summary>
    public bool IsDelivering => Policy.AdaptsToLinks && MessagesInFlight > 0
        && (IsHeldByLink || scope.Now - _lastResponseAt < minTimeout);

    private IRecoveryPolicy Policy => scope.RecoveryPolicy;

    // A long link needs more than the usual target to be filled at all.
    private TimeSpan TargetDelay => Max(
        scope.Options.RequestTimeout * TargetShareOfRequestTimeout,
        _idleRoundTrip.GetValueOrDefault() * TargetPerIdleRoundTrip);

    // A message enters the link only after its commit, so it is younger there than it is here.
    private bool IsHeldByLink =>
        scope.GetLinkDelay(peer) is var delay && delay > TimeSpan.Zero && 2 * delay >= scope.Now - _lastSentAt;

    /// <summary>Returns true if another message may be sent. The first one may have any size.</summary>
    public bool HasCapacity(int maxMessages) =>
        MessagesInFlight == 0 || (!_isProbing && MessagesInFlight < maxMessages && BytesInFlight < Bytes);

    /// <summary>Returns false if a message has been written off.</summary>
    public bool IsInFlight(SentCopy sent) => sent.Generation == _generation;

    public SentCopy RecordSent(long bytes)
    {
        if (MessagesInFlight == 0)
        {
            RestartIfIdle();
            _waitingSince = scope.Now;
        }

        (_lastSentAt, _hasRested) = (scope.Now, false);
        MessagesInFlight++;
        BytesInFlight += bytes;
        return new SentCopy(scope.Now, bytes, BytesInFlight, _bytes, _generation);
    }

    /// <summary>Records the response to a message. Call it at most once per message.</summary>
    /// <param name="actualBytes">The size of the message and its response, if it was only an estimate.</param>
    public void RecordResponse(SentCopy sent, long? actualBytes = null)
    {
        RecordLateResponse();
        if (!IsInFlight(sent))
        {
            return;
        }

        MessagesInFlight--;
        BytesInFlight -= sent.Bytes;
        CoreInvariant.Assert(MessagesInFlight >= 0, "a message must leave its window only once", peer);

        // The response to a probe may belong to an earlier copy, so it says nothing about the link.
        if (Policy.AdaptsToLinks && !_isProbing)
        {
            Adapt(sent, actualBytes ?? sent.Bytes, scope.Now - sent.At);
        }

        _isProbing = false;
    }

    /// <summary>Records a response to a message that is no longer in flight. The link is still moving.</summary>
    public void RecordLateResponse() => (_waitingSince, _lastResponseAt) = (scope.Now, scope.Now);

    /// <summary>Returns when to check the messages in flight again, or zero if they count as lost.</summary>
    /// <remarks>A fixed timeout is left to the caller's own timer, so the result is then always zero.</remarks>
    public TimeSpan GetTimeLeft()
    {
        if (!Policy.AdaptsToLinks || MessagesInFlight == 0)
        {
            return TimeSpan.Zero;
        }

        // A copy would only queue behind the original, which gets a whole timeout after the next check.
        _waitingSince = IsHeldByLink ? scope.Now + Timeout : _waitingSince;
        return Min(Timeout, Max(TimeSpan.Zero, _waitingSince + Timeout - scope.Now));
    }

    /// <summary>Writes off the messages in flight after a timeout. The caller sends them again.</summary>
    public void RecordTimeout()
    {
        var doublings = Math.Min(_doublings + 1, MaxDoublings);
        Clear();
        if (Policy.AdaptsToLinks)
        {
            (_doublings, _isProbing, _lastSentAt) = (doublings, true, scope.Now);
        }
    }

    /// <summary>Writes off the messages in flight, and ends any backoff or rest.</summary>
    public void Clear()
    {
        _bytes = MessagesInFlight > 0 ? MinBytes : _bytes;
        _generation++;
        (MessagesInFlight, BytesInFlight, _doublings) = (0, 0, 0);
        (_isProbing, IsResting, _hasRested) = (false, false, false);
    }

    /// <summary>Returns true if the next message waits for a timer, which calls <see cref="EndRest"/>.</summary>
    /// <remarks>A message waits for only one rest, so other work cannot starve it by earning further ones.</remarks>
    public bool TryRest(NodeTimer timer, TimeSpan atLeast = default)
    {
        if (IsResting || _hasRested)
        {
            return IsResting;
        }

        var pause = Policy.AdaptsToLinks ? _pausedUntil - scope.Now : TimeSpan.Zero;
        var rest = Max(Max(atLeast, pause), Policy.GetRest(minTimeout));
        IsResting = rest > TimeSpan.Zero;
        if (IsResting)
        {
            scope.Outbox.Schedule(rest, timer);
        }

        return IsResting;
    }

    public void EndRest() => (_hasRested, IsResting) = (IsResting, false);

    private static TimeSpan Max(TimeSpan left, TimeSpan right) => left > right ? left : right;

    private static TimeSpan Min(TimeSpan left, TimeSpan right) => left < right ? left : right;

    // The link may have changed meanwhile. Gossip has measured it without this window's own queue.
    private void RestartIfIdle()
    {
        if (!(scope.Now - _lastSentAt <= Timeout || scope.Now - _lastResponseAt <= Timeout))
        {
            (_bytes, _doublings, _slowRoundTrip) = (MinBytes, 0, TimeSpan.Zero);
            _idleRoundTrip = scope.RoundTrips.GetShortest(peer);
        }
    }

    private void Adapt(SentCopy sent, long actualBytes, TimeSpan roundTrip)
    {
        _doublings = 0;
        _slowRoundTrip = Max(roundTrip, _slowRoundTrip * 0.875);
        UpdateIdleRoundTrip(sent, roundTrip);
        var factor = TargetDelay / Max(roundTrip, TimeSpan.FromMicroseconds(1));
        var carried = sent.BytesInFlight * Math.Min(1, (actualBytes + 1.0) / (sent.Bytes + 1));

        // A full message counts as a full window, because a path may have no second one to send.
        var used = Math.Max(carried, Math.Min(sent.WindowBytes, actualBytes * MessagesPerWindow));
        var bytes = factor >= 1
            ? Math.Max(_bytes, Math.Min(carried * factor, 2 * used))
            : Math.Min(_bytes, sent.WindowBytes * factor);
        _bytes = Math.Max(MinBytes, Math.Min((long)bytes, Math.Min(MaxBytes, Policy.Limits.WindowBytes)));
        if (factor < 1 && MessagesInFlight == 0 && actualBytes > MinBytes && sent.BytesInFlight == sent.Bytes)
        {
            PauseAfterLargeRow(roundTrip - TargetDelay);
        }
    }

    // If even the smallest window is late, the latency may have risen. Other senders' queues look the same, so the
    // estimate follows gossip only up to a fraction of the request timeout.
    private void UpdateIdleRoundTrip(SentCopy sent, TimeSpan roundTrip)
    {
        var isSmall = sent.BytesInFlight <= 2 * MinBytes;
        if (roundTrip < _idleRoundTrip || (_idleRoundTrip is null && isSmall))
        {
            _idleRoundTrip = roundTrip;
        }
        else if (isSmall && _bytes == MinBytes && roundTrip > TargetDelay
            && scope.RoundTrips.GetShortest(peer) is { } gossip)
        {
            _idleRoundTrip = Max(_idleRoundTrip.GetValueOrDefault(), Min(gossip, scope.Options.RequestTimeout / 4));
        }
    }

    // A row cannot be split, so several senders shorten their shared queue by pausing, each for a random time.
    private void PauseAfterLargeRow(TimeSpan excess) =>
        _pausedUntil = scope.Now + (Min(excess, minTimeout / 2) * (2 * scope.RecoveryRandom.NextDouble()));
}
