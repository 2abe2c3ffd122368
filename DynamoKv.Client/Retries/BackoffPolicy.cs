namespace DynamoKv.Client.Retries;

/// <summary>Holds a client's retry limits, and computes exponential backoff with full jitter.</summary>
internal sealed class BackoffPolicy(ClientRetryOptions options, TimeProvider time, Random random)
{
    // Enough to grow any initial delay beyond any maximum delay, without overflow.
    private const int MaxDoublings = 62;

    private readonly Lock _randomGate = new();

    public ClientRetryBudget Budget { get; } = new(options.Budget, time);

    public int MaxAttempts => options.MaxAttempts;

    public TimeSpan MaxDelay => options.MaxDelay;

    /// <summary>Returns the next wait, given the number of earlier waits and the wait the server requires.</summary>
    /// <remarks>
    /// The jitter is added to the required wait, and its range is at least as long. Otherwise, clients that a node
    /// refused together would return together.
    /// </remarks>
    public TimeSpan NextDelay(int earlierWaits, TimeSpan required)
    {
        var doubled = Math.ScaleB(options.InitialDelay.Ticks, Math.Min(earlierWaits, MaxDoublings));
        var limit = Math.Min(Math.Max(doubled, required.Ticks), (MaxDelay - required).Ticks);
        lock (_randomGate)
        {
            return required + TimeSpan.FromTicks((long)(limit * random.NextDouble()));
        }
    }

    /// <summary>Waits for at least the delay, which timers would otherwise round down to milliseconds.</summary>
    public Task WaitAsync(TimeSpan delay, CancellationToken cancellationToken) =>
        Task.Delay(TimeSpan.FromMilliseconds(Math.Ceiling(delay.TotalMilliseconds)), time, cancellationToken);
}
