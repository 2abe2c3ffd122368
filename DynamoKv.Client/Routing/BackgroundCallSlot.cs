namespace DynamoKv.Client.Routing;

/// <summary>
/// Admits a call that the client makes for itself, which a request starts but never waits for. Thread-safe.
/// </summary>
/// <remarks>
/// At most one call starts per period, and it cancels the previous one. There is therefore one call at a time, and a
/// call that hangs needs no timer, which would keep a simulation running. Disposal cancels the last call.
/// </remarks>
internal sealed class BackgroundCallSlot(TimeSpan period, TimeProvider time) : IDisposable
{
    private readonly Lock _gate = new();

    // A source without a timer holds no resources, and disposing of it would race with its call.
    private CancellationTokenSource? _latest;
    private long _startedAt;
    private bool _isDisposed;

    /// <summary>Returns true if the caller is to start a call now, which must observe the token.</summary>
    public bool TryStart(out CancellationToken cancellationToken)
    {
        CancellationTokenSource? previous;
        lock (_gate)
        {
            if (_isDisposed || (_latest is not null && time.GetElapsedTime(_startedAt) < period))
            {
                cancellationToken = default;
                return false;
            }

            (previous, _latest, _startedAt) = (_latest, new CancellationTokenSource(), time.GetTimestamp());
            cancellationToken = _latest.Token;
        }

        previous?.Cancel();
        return true;
    }

    public void Dispose()
    {
        lock (_gate)
        {
            _isDisposed = true;
        }

        _latest?.Cancel();
    }
}
