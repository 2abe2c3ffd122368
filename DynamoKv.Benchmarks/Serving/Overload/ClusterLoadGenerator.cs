using System.Diagnostics;
using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Benchmarks.Serving.Overload;

/// <summary>
/// Generates closed-loop load on all nodes of a cluster. Each connection has one request in flight, and pauses only
/// after a Retry-After header, for one to two times its delay, as the .NET client does.
/// </summary>
internal sealed class ClusterLoadGenerator(RealCluster cluster, ClusterLoad load)
{
    // A burst that overflows a node's listen backlog would stall for seconds.
    private static readonly ParallelOptions Connecting = new() { MaxDegreeOfParallelism = 64 };

    private long _requestNumber;

    /// <summary>Opens the connections, starts requests for the duration, and waits for every response.</summary>
    /// <param name="onStart">Called when all connections are open.</param>
    public async Task<ClusterLoadResult> RunAsync(int connectionCount, TimeSpan duration, Action? onStart = null)
    {
        var connections = Enumerable.Range(0, connectionCount).Select(CreateConnection).ToList();
        try
        {
            await Parallel.ForEachAsync(connections, Connecting, (connection, _) => connection.OpenAsync());
            onStart?.Invoke();
            var watch = Stopwatch.StartNew();
            await Task.WhenAll(connections.Select(one => Task.Run(() => SendUntilAsync(one, watch, duration))));
            return ClusterLoadResult.Of(connections, duration);
        }
        finally
        {
            connections.ForEach(connection => connection.Dispose());
        }
    }

    /// <summary>Sends one request per interval on a new connection, even if earlier ones are still in flight.</summary>
    public async Task<ClusterLoadResult> RunAtFixedRateAsync(TimeSpan interval, Task until)
    {
        var (watch, requests) = (Stopwatch.StartNew(), new List<Task<ClusterLoadConnection>>());
        using var timer = new PeriodicTimer(interval);
        do
        {
            requests.Add(SendOnceAsync(requests.Count));
        }
        while (await timer.WaitForNextTickAsync() && !until.IsCompleted);

        return ClusterLoadResult.Of(await Task.WhenAll(requests), watch.Elapsed);

        async Task<ClusterLoadConnection> SendOnceAsync(int index)
        {
            using var connection = CreateConnection(index);
            await connection.SendAsync(Interlocked.Increment(ref _requestNumber), watch);
            return connection;
        }
    }

    private ClusterLoadConnection CreateConnection(int index) =>
        new(cluster.Nodes[index % cluster.Nodes.Count].ClientAddress.Port, load);

    private async Task SendUntilAsync(ClusterLoadConnection connection, Stopwatch watch, TimeSpan end)
    {
        while (watch.Elapsed < end)
        {
            var number = Interlocked.Increment(ref _requestNumber);
            if (await connection.SendAsync(number, watch) is not { } wait)
            {
                continue;
            }

            var delay = wait * (1 + new DeterministicRandom((ulong)number).NextDouble());
            if (watch.Elapsed + delay >= end)
            {
                return;
            }

            await Task.Delay(delay);
        }
    }
}
