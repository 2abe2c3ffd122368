using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Latencies;

namespace DynamoKv.Engine.Simulation.Runtime.Workloads;

/// <summary>
/// Decides whether and when a client with the "timeouts" policy retries. Uses its own random stream, so retry settings
/// do not affect the workload or the network.
/// </summary>
internal sealed class RetryPolicy(ClientRetry retry, DeterministicRandom random)
{
    public const double MaxTokens = 10;

    private double _tokens = retry.Budget > 0 ? MaxTokens : 0;

    /// <summary>Adds retry tokens to the bucket. Called once for each new operation.</summary>
    public void AddTokens() => _tokens = Math.Min(MaxTokens, _tokens + retry.Budget);

    /// <summary>Returns the delay before a request that got no response is retried, or null if it is not.</summary>
    /// <param name="attempt">The one-based number of the attempt that failed.</param>
    public TimeSpan? GetDelayAfterLoss(int attempt)
    {
        if (attempt > retry.Max || (retry.Budget < 1 && _tokens < 1))
        {
            return null;
        }

        _tokens -= retry.Budget < 1 ? 1 : 0;
        if (retry.Backoff == TimeSpan.Zero)
        {
            return TimeSpan.Zero;
        }

        var backoff = Math.Min(retry.Backoff.TotalMicroseconds * Math.Pow(2, attempt - 1), retry.LongestBackoff.TotalMicroseconds);
        return LatencySampling.FromMicroseconds(retry.Jitter > 0 ? backoff * (1 - (retry.Jitter * random.NextDouble())) : backoff);
    }
}
