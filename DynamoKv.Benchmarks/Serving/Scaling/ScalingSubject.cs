using System.Diagnostics;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Benchmarks.Serving.Overload;
using DynamoKv.Client;

namespace DynamoKv.Benchmarks.Serving.Scaling;

/// <summary>
/// Runs rounds on the clusters of one build and layout. Each cluster has one client for all rounds, which keeps its
/// connections and its table of replicas, as it does in an application.
/// </summary>
internal sealed class ScalingSubject(string build, IReadOnlyList<RealCluster> clusters) : IDisposable
{
    private readonly DynamoKvClient[] _clients =
        [.. clusters.Select(cluster => new DynamoKvClient([.. cluster.Nodes.Select(node => node.ClientAddress)]))];

    private readonly Dictionary<ClusterLoad, ClusterLoadGenerator> _generators = [];
    private long _requestNumber;

    public string Build => build;

    public ScalingLayout Layout => new(clusters.Count, clusters[0].Nodes.Count);

    /// <summary>The nodes of all clusters.</summary>
    public RealCluster Group { get; } = RealCluster.Combine(clusters);

    public bool Runs(ScalingWorkload workload) => workload.RunsOnSplit || !Layout.IsSplit;

    public Task PrepareAsync(ClusterLoad load) => Task.WhenAll(clusters.Select(load.PrepareAsync));

    /// <summary>Applies the load to all clusters at once, and waits for every response.</summary>
    public async Task<LoadRoundResult> RunRoundAsync(ScalingWorkload workload, TimeSpan duration)
    {
        var connections = (workload.PerNode * Layout.Nodes) ?? 1;
        return workload.SendThroughClientAsync is { } sendAsync
            ? await RunCallersAsync(sendAsync, connections, duration)
            : (await GetGenerator(workload.Load).RunAsync(connections, duration)).Round;
    }

    public void Dispose()
    {
        Array.ForEach(_clients, client => client.Dispose());
        Group.Dispose();
    }

    // A generator continues its sequence of keys from round to round.
    private ClusterLoadGenerator GetGenerator(ClusterLoad load) =>
        _generators.TryGetValue(load, out var known) ? known : _generators[load] = new(Group, load);

    private async Task<LoadRoundResult> RunCallersAsync(
        Func<DynamoKvClient, long, Task<bool>> sendAsync, int callers, TimeSpan duration)
    {
        var watch = Stopwatch.StartNew();
        return LoadRoundResult.Combine(await Task.WhenAll(Enumerable.Range(0, callers).Select(
            index => Task.Run(() => CallUntilEndAsync(_clients[index % _clients.Length])))));

        async Task<LoadRoundResult> CallUntilEndAsync(DynamoKvClient client)
        {
            var (succeeded, latencies) = (0L, new List<int>());
            do
            {
                var sentAt = watch.Elapsed;
                succeeded += await TrySendAsync(sendAsync, client) ? 1 : 0;
                latencies.Add((int)(watch.Elapsed - sentAt).TotalMicroseconds);
            }
            while (watch.Elapsed < duration);

            return new LoadRoundResult(
                succeeded, latencies.Count - succeeded, watch.Elapsed.TotalSeconds, [.. latencies.Order()]);
        }
    }

    private async Task<bool> TrySendAsync(Func<DynamoKvClient, long, Task<bool>> sendAsync, DynamoKvClient client)
    {
        try
        {
            return await sendAsync(client, Interlocked.Increment(ref _requestNumber));
        }
        catch (DynamoKvException)
        {
            return false;
        }
    }
}
