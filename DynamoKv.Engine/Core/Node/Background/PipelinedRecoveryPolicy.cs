namespace DynamoKv.Engine.Node.Background;

/// <summary>Recovers as fast as the clients and the rate limit allow, as real nodes do (docs/adr/0076).</summary>
/// <remarks>
/// Recovery work earns a rest in proportion to the clients' load. Received recovery messages use up the rate
/// limit, and the node then delays its next requests and acknowledgements.
/// </remarks>
internal sealed class PipelinedRecoveryPolicy(NodeScope scope) : IRecoveryPolicy
{
    // Recovery always gets the remaining share, so it also finishes on a saturated node.
    private const double MaxLoad = 0.9;

    // Timers are not more precise. Shorter rests add up until they are taken.
    private static readonly TimeSpan MinRest = TimeSpan.FromMilliseconds(1);
    private static readonly TimeSpan MaxRest = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan SamplePeriod = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan LoadMemory = TimeSpan.FromMilliseconds(500);

    // Unused time counts for this long, so that round trips do not keep recovery below its rate limit.
    private static readonly TimeSpan RateLimitMemory = TimeSpan.FromMilliseconds(250);

    private WorkTimes? _latest;
    private (Instant At, TimeSpan Clients) _sample;
    private Instant? _lastClientAt; // Null if the node has had no clients lately.
    private double _load;
    private Instant _restUntil;
    private Instant _transferringUntil;
    private Instant _withinRateLimitAt;

    public CopyLimits IdleLimits => scope.Environment.Profile.CopyLimits;

    public CopyLimits Limits => _lastClientAt is null ? IdleLimits : IdleLimits.UnderLoad(_load);

    public bool AdaptsToLinks => true;

    public bool PullsBeforePushing => true;

    public bool ContinuesAtOnce => true;

    public long? MaxBytesPerSecond => scope.Options.RecoveryBytesPerSecond;

    public TimeSpan RateLimitDelay => GetTimeUntil(_withinRateLimitAt);

    public void RecordReceived(Message message)
    {
        if (MaxBytesPerSecond is { } rate
            && message is Message.OfAntiEntropy or Message.OfTransfer or Message.OfHandoff)
        {
            var earliest = scope.Now + -RateLimitMemory;
            var start = _withinRateLimitAt > earliest ? _withinRateLimitAt : earliest;
            _withinRateLimitAt = start + TimeSpan.FromSeconds((double)MessageSize.Of(message) / rate);
        }
    }

    public void RecordUnlimitedTransfer() => _transferringUntil = scope.Now + MaxRest;

    public TimeSpan GetRest(TimeSpan timeout) => GetRestUpTo(timeout / 4);

    public TimeSpan GetExchangePause(int requestNumber, AntiEntropyOptions options) => RateLimitDelay;

    // A restarted node cannot catch up without its trees. Later builds leave the time to the change's transfers.
    public TimeSpan GetBuildPause(bool isFirstBuild, AntiEntropyOptions options) =>
        isFirstBuild ? GetRestUpTo(options.BuildEvery)
        : scope.Now < _transferringUntil ? MaxRest
        : options.BuildEvery;

    public void Observe()
    {
        if (scope.Environment.GetWorkTimes?.Invoke() is not { } times)
        {
            return;
        }

        // This clock stops during recovery work. Otherwise, recovery that crowds out the clients would see no load.
        var now = scope.Now + -times.Recovery;
        if (_latest is { } before)
        {
            _lastClientAt = times.Clients > before.Clients ? now : _lastClientAt;
            UpdateLoad(now, times.Clients);
            AddRest(times.Recovery - before.Recovery);
        }
        else
        {
            _sample = (now, times.Clients);
        }

        _latest = times;
    }

    private TimeSpan GetTimeUntil(Instant end) => end - scope.Now is var time && time >= MinRest ? time : TimeSpan.Zero;

    private TimeSpan GetRestUpTo(TimeSpan max) => GetTimeUntil(_restUntil) is var rest && rest < max ? rest : max;

    private void UpdateLoad(Instant now, TimeSpan clientTime)
    {
        var period = now - _sample.At;
        if (period < SamplePeriod)
        {
            return;
        }

        var measured = Math.Min(1, (clientTime - _sample.Clients) / period);
        _sample = (now, clientTime);
        _lastClientAt = _lastClientAt is { } last && now - last < LoadMemory ? last : null;

        // The load rises at once and falls slowly, so that a pause of the clients does not start a burst.
        var decayed = _load * (1 - Math.Min(1, period / LoadMemory));
        _load = _lastClientAt is null ? 0 : Math.Max(measured, decayed);
    }

    private void AddRest(TimeSpan work)
    {
        if (work > TimeSpan.Zero && _load > 0)
        {
            var load = Math.Min(_load, MaxLoad);
            var owed = (_restUntil > scope.Now ? _restUntil - scope.Now : TimeSpan.Zero) + (work * load / (1 - load));
            _restUntil = scope.Now + (owed < MaxRest ? owed : MaxRest);
        }
    }
}
