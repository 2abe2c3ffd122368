using System.Diagnostics;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Benchmarks.Serving;
using DynamoKv.Client;

namespace DynamoKv.Benchmarks.ClientCost;

/// <summary>Compares each feature of the client with the requests that it must send, in alternating rounds.</summary>
public sealed class ClientBenchmark(TextWriter writer, ClientBenchmarkOptions options)
{
    private const int NodeCount = 3;
    private const int MaxFirstWrites = 30;

    private static readonly TimeSpan WarmUpStep = TimeSpan.FromMilliseconds(50);

    /// <summary>Starts one cluster per scheme in a folder, and writes a table.</summary>
    public async Task RunAsync(string folder)
    {
        writer.WriteLine($"{BenchmarkReport.DescribeMachine()}; medians of {options.Rounds} alternating rounds of "
            + $"{options.RoundDuration.TotalMilliseconds} ms");
        writer.WriteLine();
        writer.WriteLine("| Feature | Scheme | Bytes | Callers | Client calls/s | Reference calls/s | Ratio | Range |");
        writer.WriteLine("|---|---|---|---|---|---|---|---|");
        foreach (var scheme in options.Schemes)
        {
            var data = Path.Combine(folder, scheme);
            using var credentials = scheme == Uri.UriSchemeHttps ? new ClusterCredentials(data + "-secrets") : null;
            using var cluster = await RealCluster.Create(NodeCount, data, credentials, []).StartAsync();
            await MeasureAsync(scheme, cluster, credentials);
        }
    }

    private static DynamoKvClient CreateClient(RealCluster cluster, ClusterCredentials? credentials)
    {
        var settings = new DynamoKvClientOptions { Token = credentials?.Token };
        foreach (var node in cluster.Nodes)
        {
            settings.Nodes.Add(node.ClientAddress);
        }

        if (credentials is not null)
        {
            settings.TrustedRoots.Add(credentials.Certificate);
        }

        return new DynamoKvClient(settings);
    }

    /// <summary>Writes to all replicas through each node, because a new node's first writes can time out.</summary>
    private static async Task WaitForReplicasAsync(DynamoKvClient client)
    {
        var everyReplica = new WriteOptions { WriteQuorum = NodeCount, QuorumTimeout = TimeSpan.FromSeconds(5) };
        for (var (sent, applied) = (0, 0); applied < NodeCount; sent++)
        {
            var response = await client.PutAsync(KeyContext.Blind($"first.{sent}"), "ready", everyReplica);
            applied = response.Outcome == WriteOutcome.Applied ? applied + 1
                : sent < MaxFirstWrites ? 0
                : throw new InvalidOperationException($"The new cluster does not apply writes: {response}");
        }
    }

    /// <summary>Returns the calls per second of both sides. Odd rounds reverse their order.</summary>
    private static async Task<(double Client, double Reference)> RunRoundAsync(
        CallPair[] callers, TimeSpan duration, int round)
    {
        var rates = new double[2];
        foreach (var side in PairedRounds.GetOrder([0, 1], round))
        {
            rates[side] = await MeasureRateAsync(
                callers.Select(caller => side == 0 ? caller.Client : caller.Reference), duration);
        }

        return (rates[0], rates[1]);
    }

    private static async Task<double> MeasureRateAsync(IEnumerable<Func<Task>> calls, TimeSpan duration)
    {
        var watch = Stopwatch.StartNew();
        var counts = await Task.WhenAll(calls.Select(call => Task.Run(async () =>
        {
            var count = 0;
            do
            {
                await call();
                count++;
            }
            while (watch.Elapsed < duration);

            return count;
        })));
        return counts.Sum() / watch.Elapsed.TotalSeconds;
    }

    private async Task MeasureAsync(string scheme, RealCluster cluster, ClusterCredentials? credentials)
    {
        using var client = CreateClient(cluster, credentials);
        using var otherClient = CreateClient(cluster, credentials);
        using var bare = new BareClient(cluster, credentials);
        await WaitForReplicasAsync(client);
        var values = options.Sizes.ToDictionary(bytes => bytes, bytes => new SampleValues(bytes));
        var workloads = new List<(string Label, CallPair[] Callers)>();
        foreach (var (feature, bytes) in options.Workloads)
        {
            var callers = Enumerable.Range(0, options.Callers.Max()).Select(index => feature.PrepareAsync(
                new FeatureCaller(client, otherClient, bare, values[bytes], $"{feature.Name}.{bytes}.{index}")));
            workloads.Add(($"| {feature.Name} | {scheme} | {bytes:N0}", await Task.WhenAll(callers)));
        }

        var watch = Stopwatch.StartNew();
        for (var step = 0; watch.Elapsed < options.WarmUp; step++)
        {
            await RunRoundAsync(workloads[step % workloads.Count].Callers, WarmUpStep, round: 0);
        }

        foreach (var (label, callers) in workloads)
        {
            foreach (var count in options.Callers)
            {
                await MeasureRowAsync(label, callers[..count]);
            }
        }
    }

    private async Task MeasureRowAsync(string label, CallPair[] callers)
    {
        // This round opens the connections, and absorbs the background work of the previous row.
        await RunRoundAsync(callers, options.RoundDuration / 2, round: 0);
        var rounds = new List<(double Client, double Reference)>();
        while (rounds.Count < options.Rounds)
        {
            rounds.Add(await RunRoundAsync(callers, options.RoundDuration, rounds.Count));
        }

        var ratios = rounds.ConvertAll(round => round.Client / round.Reference);
        writer.WriteLine($"{label} | {callers.Length} "
            + $"| {PairedRounds.GetMedian(rounds.Select(round => round.Client)):N0} "
            + $"| {PairedRounds.GetMedian(rounds.Select(round => round.Reference)):N0} "
            + $"| {PairedRounds.GetMedian(ratios):0.00} | {ratios.Min():0.00} to {ratios.Max():0.00} |");
    }
}
