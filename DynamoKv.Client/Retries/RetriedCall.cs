namespace DynamoKv.Client.Retries;

/// <summary>A request for <see cref="RetryRunner"/>.</summary>
/// <param name="Name">The name of the operation in traces.</param>
/// <param name="SendAsync">Makes one attempt on a node.</param>
internal readonly record struct RetriedCall<T>(string Name, Func<Uri, CancellationToken, Task<T>> SendAsync)
{
    /// <summary>The key of a single get or write, by which the request is routed. Null for other requests.</summary>
    public string? Key { get; init; }

    public bool IsWrite => OnTimeout is not null;

    /// <summary>
    /// Converts an attempt timeout to an unknown outcome. Every request that writes must set it, because the runner
    /// otherwise retries after a timeout.
    /// </summary>
    public Func<DynamoKvException, T>? OnTimeout { get; init; }

    /// <summary>Returns the error that made a result's outcome unknown, or null if the outcome is known.</summary>
    public Func<T, DynamoKvException?>? FindUnknownCause { get; init; }

    /// <summary>Set only for a single get, which may leave a frozen node before its attempt times out.</summary>
    public ReadProgress? Read { get; init; }

    /// <summary>The number of operations, if the request is a batch.</summary>
    public int? BatchSize { get; init; }
}
