using System.Diagnostics;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Benchmarks.Serving.Overload;
using DynamoKv.Client;

namespace DynamoKv.Benchmarks.Serving.Cpu;

/// <summary>
/// Runs rounds on the cluster of one build and size, and owns that cluster. One client with every node's address serves
/// all rounds, so it keeps its connections and its table of replicas, as it does in an application.
/// </summary>
internal sealed class CpuCluster(string build, RealCluster cluster) : IDisposable
{
    private readonly DynamoKvClient _client = new([.. cluster.Nodes.Select(node => node.ClientAddress)]);
    private readonly Dictionary<ClusterLoad, ClusterLoadGenerator> _generators = [];
    private long _requestNumber;

    public string Build => build;

    public RealCluster Cluster => cluster;

    /// <summary>Applies the load, waits for every response, and adds up the CPU time of the nodes.</summary>
    /// <param name="perNode">The requests in flight, divided by the number of nodes.</param>
    public async Task<LoadRoundResult> RunRoundAsync(CpuWorkload workload, int perNode, TimeSpan duration)
    {
        var connections = perNode * cluster.Nodes.Count;
        var getUsage = StartMeasuring();

        // Raw connections last for one round, so the measurement starts again when they are open.
        var round = workload.SendThroughClientAsync is { } sendAsync
            ? await RunCallersAsync(sendAsync, connections, duration)
            : (await GetGenerator(workload.Load).RunAsync(connections, duration, () => getUsage = StartMeasuring()))
                .Round;
        return round with { CpuSeconds = getUsage().CpuSeconds };
    }

    public void Dispose()
    {
        _client.Dispose();
        cluster.Dispose();
    }

    private Func<ProcessCpuUsage> StartMeasuring() =>
        ProcessCpuUsage.StartMeasuring([.. cluster.Nodes.Select(node => node.ProcessId)]);

    // A generator continues its sequence of keys from round to round.
    private ClusterLoadGenerator GetGenerator(ClusterLoad load) =>
        _generators.TryGetValue(load, out var known) ? known : _generators[load] = new(cluster, load);

    private async Task<LoadRoundResult> RunCallersAsync(
        Func<DynamoKvClient, long, Task<bool>> sendAsync, int callers, TimeSpan duration)
    {
        var watch = Stopwatch.StartNew();
        return LoadRoundResult.Combine(
            await Task.WhenAll(Enumerable.Range(0, callers).Select(_ => Task.Run(CallUntilEndAsync))));

        async Task<LoadRoundResult> CallUntilEndAsync()
        {
            var (sent, succeeded) = (0L, 0L);
            do
            {
                sent++;
                succeeded += await TrySendAsync(sendAsync) ? 1 : 0;
            }
            while (watch.Elapsed < duration);

            return new LoadRoundResult(succeeded, sent - succeeded, watch.Elapsed.TotalSeconds, []);
        }
    }

    private async Task<bool> TrySendAsync(Func<DynamoKvClient, long, Task<bool>> sendAsync)
    {
        try
        {
            return await sendAsync(_client, Interlocked.Increment(ref _requestNumber));
        }
        catch (DynamoKvException)
        {
            return false;
        }
    }
}
