namespace DynamoKv.Benchmarks.Serving;

/// <summary>Counts the operations of one connection during a round.</summary>
/// <param name="start">The end of the ramp-up, before which only failures are counted.</param>
/// <param name="end">The end of the round.</param>
/// <param name="operationsPerRequest">The number of operations in each request.</param>
public sealed class RoundTally(TimeSpan start, TimeSpan end, int operationsPerRequest)
{
    private readonly List<int> _latencies = [];

    public TimeSpan End => end;

    public double Succeeded { get; private set; }

    public long Failed { get; private set; }

    /// <summary>The latency of each request that succeeded completely within the round.</summary>
    public IReadOnlyList<int> LatenciesMicroseconds => _latencies;

    /// <summary>
    /// Adds a request. One that outlasts the round counts in proportion to its time within the round, instead of
    /// extending the round. Otherwise, Valkey's last WAITAOF, which can stall for a second once the load has stopped,
    /// would lower its rate.
    /// </summary>
    public void Add(TimeSpan sentAt, TimeSpan answeredAt, int succeeded)
    {
        Failed += operationsPerRequest - succeeded;
        if (sentAt < start || sentAt >= end)
        {
            return;
        }

        Succeeded += answeredAt <= end ? succeeded : succeeded * ((end - sentAt) / (answeredAt - sentAt));
        if (answeredAt <= end && succeeded == operationsPerRequest)
        {
            _latencies.Add((int)(answeredAt - sentAt).TotalMicroseconds);
        }
    }
}
