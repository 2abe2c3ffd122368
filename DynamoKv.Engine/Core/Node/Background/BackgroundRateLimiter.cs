namespace DynamoKv.Engine.Node.Background;

/// <summary>A token bucket for background work, with additive increase and multiplicative decrease.</summary>
/// <remarks>
/// Unused tokens accumulate for at most one retry interval. Kinds of work that were denied get the next slices in
/// order, so a kind waits for at most one slice of each other kind, however often the others try.
/// </remarks>
internal sealed class BackgroundRateLimiter(AdmissionOptions options)
{
    // A kind is in at most one of these collections, and at most once.
    private readonly List<BackgroundWorkKind> _waiting = [];
    private readonly HashSet<BackgroundWorkKind> _reserved = [];
    private double _availableSlices = 1;
    private Instant _lastRefillAt;

    public double SlicesPerSecond { get; private set; } = options.MinSlicesPerSecond;

    /// <summary>Halves the rate. Returns false if the rate is already at the minimum.</summary>
    public bool TryDecreaseRate() => TryChangeRate(Math.Max(options.MinSlicesPerSecond, SlicesPerSecond / 2));

    /// <summary>Raises the rate by one step. Returns false if the rate is already at the maximum.</summary>
    public bool TryIncreaseRate() => TryChangeRate(Math.Min(options.MaxSlicesPerSecond, SlicesPerSecond + options.Increase));

    public bool TryAcquire(BackgroundWorkKind kind, Instant now)
    {
        var capacity = Math.Max(1, SlicesPerSecond * options.RetryAfter.TotalSeconds);
        _availableSlices = Math.Min(capacity, _availableSlices + (SlicesPerSecond * (now - _lastRefillAt).TotalSeconds));
        _lastRefillAt = now;
        if (!_reserved.Contains(kind) && !_waiting.Contains(kind))
        {
            _waiting.Add(kind);
        }

        // A slice is reserved until its kind tries again, so a kind that never does cannot block the others.
        while (_availableSlices >= 1 && !_reserved.Contains(kind))
        {
            _availableSlices--;
            _reserved.Add(_waiting[0]);
            _waiting.RemoveAt(0);
        }

        return _reserved.Remove(kind);
    }

    private bool TryChangeRate(double rate)
    {
        var isChanged = rate != SlicesPerSecond;
        SlicesPerSecond = rate;
        return isChanged;
    }
}
