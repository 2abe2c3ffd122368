namespace DynamoKv.Engine.Node.Background;

/// <summary>Limits anti-entropy, transfers and hint delivery to the time that clients leave (docs/adr/0076).</summary>
/// <remarks>
/// Recovery work earns a rest in proportion to the clients' load. A role takes one rest before its next message, and
/// then continues even if other work has earned a further rest, so no role can starve another.
/// </remarks>
internal sealed class RecoveryPacer(NodeScope scope)
{
    /// <summary>The longest rest. It is well below the timeouts of the peers that wait for this node.</summary>
    public static readonly TimeSpan MaxRest = TimeSpan.FromMilliseconds(250);

    // Recovery always gets the remaining share, so it also finishes on a saturated node.
    private const double MaxLoad = 0.9;

    // Timers are not more precise. Shorter rests add up until they are taken.
    private static readonly TimeSpan MinRest = TimeSpan.FromMilliseconds(1);
    private static readonly TimeSpan SamplePeriod = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan LoadMemory = TimeSpan.FromMilliseconds(500);

    private WorkTimes? _latest;
    private (Instant At, TimeSpan Clients) _sample;
    private Instant? _lastClientAt; // Null if the node has had no clients lately.
    private double _load;
    private Instant _restUntil;
    private Instant _transferringUntil;

    /// <summary>False in the plain profile, in which small messages are sent one at a time.</summary>
    public bool IsEnabled { get; } = scope.Environment.Profile.Has(ProtocolFeatures.PipelinedRecovery);

    /// <summary>The limits that apply while the node has no clients.</summary>
    public CopyLimits IdleLimits => IsEnabled ? scope.Environment.Profile.CopyLimits : CopyLimits.Plain;

    /// <summary>The limits for the next message.</summary>
    public CopyLimits Limits => _lastClientAt is null ? IdleLimits : IdleLimits.UnderLoad(_load);

    /// <summary>True while this node sends a transfer as fast as it can, so that other scans should yield.</summary>
    public bool IsTransferring => IsEnabled && scope.Now < _transferringUntil;

    public void RecordUnlimitedTransfer() => _transferringUntil = scope.Now + MaxRest;

    /// <summary>Returns how long to wait before the next message, or zero to send it now.</summary>
    /// <param name="max">The longest wait that the caller can afford.</param>
    public TimeSpan GetRest(TimeSpan max)
    {
        var rest = _restUntil - scope.Now;
        return rest < MinRest ? TimeSpan.Zero : rest < max ? rest : max;
    }

    /// <summary>Reads the host's measurements. Call before each step.</summary>
    public void Observe()
    {
        if (!IsEnabled || scope.Environment.GetWorkTimes?.Invoke() is not { } times)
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
