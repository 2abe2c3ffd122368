using DynamoKv.Engine.Node.Coordination;

namespace DynamoKv.Engine.Node.Background;

/// <summary>Throttles background work to keep p99 foreground latency below a threshold.</summary>
/// <remarks>
/// Handoff, anti-entropy and transfers request work slices from this feedback controller (Dynamo paper, section 6.5).
/// </remarks>
internal sealed class BackgroundAdmissionController(NodeScope scope, AdmissionOptions options)
{
    private readonly SlidingLatencyWindow _foregroundLatencies = new(options.Window);
    private readonly BackgroundRateLimiter _rateLimiter = new(options);
    private Instant _nextAdjustmentAt;
    private bool _isThrottled;
    private long _grantedCount;
    private long _deniedCount;

    public void RecordCompletedOperation(CoordinatedOperation operation, ClientResponse response)
    {
        if (response is not (ClientResponse.Refused or ClientResponse.Overloaded))
        {
            _foregroundLatencies.Add(scope.Now - operation.StartedAt, scope.Now);
        }
    }

    public bool TryAdmit(BackgroundWorkKind kind)
    {
        if (scope.Now >= _nextAdjustmentAt)
        {
            AdjustRate();
        }

        var isAdmitted = _rateLimiter.TryAcquire(kind, scope.Now);
        _grantedCount += isAdmitted ? 1 : 0;
        _deniedCount += isAdmitted ? 0 : 1;
        return isAdmitted;
    }

    public AdmissionSnapshot Snapshot() =>
        new(_foregroundLatencies.GetP99(scope.Now), _rateLimiter.SlicesPerSecond, _grantedCount, _deniedCount);

    private void AdjustRate()
    {
        _nextAdjustmentAt = scope.Now + options.AdjustEvery;
        var p99 = _foregroundLatencies.GetP99(scope.Now);
        var isSlow = p99 > options.P99Threshold;
        var hasChanged = isSlow ? _rateLimiter.TryDecreaseRate() : _rateLimiter.TryIncreaseRate();
        var isOrWasSlow = isSlow || _isThrottled;
        if (hasChanged && isOrWasSlow)
        {
            scope.Outbox.Trace(
                new TraceEvent.BackgroundPaced(p99, options.P99Threshold, _rateLimiter.SlicesPerSecond));
        }

        _isThrottled = isSlow;
    }
}
