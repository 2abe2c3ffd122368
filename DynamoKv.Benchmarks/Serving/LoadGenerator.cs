using System.Diagnostics;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>Generates load on a local server over many connections, each with one request in flight.</summary>
internal sealed class LoadGenerator(int port, LoadRequestFactory requestFactory)
{
    private const int MaxPreloadAttempts = 60; // A new node on a busy machine can time out repeatedly.

    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan PreloadRequestTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan PreloadRetryDelay = TimeSpan.FromMilliseconds(250);

    private long _requestNumber = Stopwatch.GetTimestamp(); // Ensures that each round writes different values.

    /// <summary>The number of connections and the number of operations in each request.</summary>
    public Workload Workload { get; init; } = Workload.Puts;

    public ResponseReader ReadResponse { get; init; } = HttpResponses.ReadSingle;

    /// <summary>
    /// The warm-up period before each round, during which only failures are counted. It excludes connection setup and
    /// the burst of requests that follows.
    /// </summary>
    public TimeSpan RampUpDuration { get; init; }

    /// <summary>Sends requests for the specified duration.</summary>
    /// <param name="perSecond">The maximum request rate, or null for no limit.</param>
    /// <param name="until">Ends the round early when it finishes. The requests in flight still count.</param>
    public async Task<LoadRoundResult> RunAsync(TimeSpan duration, double? perSecond = null, Task? until = null)
    {
        var (watch, count) = (Stopwatch.StartNew(), Workload.Connections);
        var tallies = await Task.WhenAll(Enumerable.Range(0, count).Select(index => Task.Run(async () =>
        {
            var tally = new RoundTally(RampUpDuration, RampUpDuration + duration, Workload.OperationsPerRequest);
            await RunWorkerAsync(watch, tally, perSecond / count, (double)index / count, until);
            return tally;
        })));
        var measured = until is { IsCompleted: true } ? watch.Elapsed - RampUpDuration : duration;
        return new LoadRoundResult(
            (long)Math.Round(tallies.Sum(tally => tally.Succeeded)), tallies.Sum(tally => tally.Failed),
            measured.TotalSeconds, [.. tallies.SelectMany(tally => tally.LatenciesMicroseconds).Order()]);
    }

    /// <summary>Sends the first operations of the sequence, and repeats each request until it succeeds.</summary>
    /// <exception cref="InvalidOperationException">A request failed in every attempt.</exception>
    public Task PreloadAsync(int operations)
    {
        var next = -1L;
        return Task.WhenAll(Enumerable.Range(0, Workload.Connections).Select(_ => Task.Run(async () =>
        {
            using var connection = new LoadConnection(port, ReadResponse);
            while (Interlocked.Increment(ref next) is var number && number * Workload.OperationsPerRequest < operations)
            {
                await SendUntilSuccessfulAsync(connection, requestFactory(number));
            }
        })));
    }

    private async Task SendUntilSuccessfulAsync(LoadConnection connection, ReadOnlyMemory<byte> request)
    {
        for (var attempt = 0; attempt < MaxPreloadAttempts; attempt++)
        {
            if (await connection.SendAsync(request, PreloadRequestTimeout) == Workload.OperationsPerRequest)
            {
                return;
            }

            await Task.Delay(PreloadRetryDelay);
        }

        throw new InvalidOperationException(
            $"Could not load the keys. A request to port {port} failed {MaxPreloadAttempts} times.");
    }

    /// <summary>Sends requests on one connection until the round ends.</summary>
    /// <param name="phase">This worker's offset within the request interval, which prevents bursts.</param>
    private async Task RunWorkerAsync(Stopwatch watch, RoundTally tally, double? perSecond, double phase, Task? until)
    {
        using var connection = new LoadConnection(port, ReadResponse);
        for (var next = phase; watch.Elapsed < tally.End && until is not { IsCompleted: true }; next++)
        {
            // Schedule by elapsed time. Timers use whole milliseconds, so a period of 4.9 ms would send about 20% too
            // many requests.
            if ((1e3 * next / perSecond) - watch.Elapsed.TotalMilliseconds is > 0 and var early)
            {
                await Task.Delay((int)Math.Ceiling(early));
            }

            var request = requestFactory(Interlocked.Increment(ref _requestNumber));
            var sentAt = watch.Elapsed;
            var succeeded = await connection.SendAsync(request, RequestTimeout);
            tally.Add(sentAt, watch.Elapsed, succeeded);
        }
    }
}
