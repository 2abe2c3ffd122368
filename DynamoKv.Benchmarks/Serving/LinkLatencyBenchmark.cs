using DynamoKv.Benchmarks.Processes;
using static DynamoKv.Benchmarks.Serving.ServeBenchmarkHelpers;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>Measures batches on three durable nodes when every message between nodes takes 100 ms.</summary>
internal static class LinkLatencyBenchmark
{
    private const string Row = "durable: batches with 100 ms between nodes";
    private const string FaultId = "link-latency";
    private const int KeyCount = 1_000_000;

    // A fault lasts at most 10 minutes, so it is renewed before each interval.
    private static readonly TimeSpan MaxInterval = TimeSpan.FromMinutes(9);

    // Offers more lines than a node starts at once, so that the node's limit decides the rate.
    private static readonly Workload Batches = Workload.Batches with { Connections = 16 };

    public static async Task RunAsync(ComparisonTable table, ServeOptions options, string folder)
    {
        using var cluster = await StartAsync(RealNode.DefaultAssemblyPath, "latency");
        var subject = CreateDelayedSubject("this build", cluster);
        if (options.OtherBuilds.Count == 0)
        {
            await table.MeasureRowAsync(Row, subject);
        }

        foreach (var (index, build) in options.OtherBuilds.Index())
        {
            using var other = await StartAsync(build, $"latency-{index}");
            await table.MeasureRowAsync(
                $"{Row} vs. {build}", subject, CreateDelayedSubject("other build", other), NoRegressionGoal);
        }

        Task<RealCluster> StartAsync(string program, string name) =>
            StartBuildAsync(program, 3, Path.Combine(folder, name), "--enable-chaos");
    }

    private static BenchmarkSubject CreateDelayedSubject(string name, RealCluster cluster)
    {
        var requests = LoadRequests.CreateBatchFactory(new KeySequence(KeyCount), Batches.OperationsPerRequest);
        var load = new LoadGenerator(GetFirstNodePort(cluster), requests)
        {
            Workload = Batches,
            ReadResponse = HttpResponses.ReadBatch,
        };
        return new BenchmarkSubject(name, cluster.Nodes, async duration =>
        {
            var results = new List<LoadRoundResult>();
            for (var left = duration; left > TimeSpan.Zero; left -= MaxInterval)
            {
                await Task.WhenAll(cluster.Nodes.Select(RenewFaultAsync));
                results.Add(await load.RunAsync(left < MaxInterval ? left : MaxInterval));
            }

            return LoadRoundResult.Sum(results);
        });
    }

    // Each node delays only the messages that it sends, so that no message is delayed twice.
    private static async Task RenewFaultAsync(RealNode node)
    {
        using var client = new HttpClient { BaseAddress = node.ClientAddress };
        using var healed = await client.DeleteAsync($"/api/v1/faults/{FaultId}");
        using var injected = await client.PostAsJsonAsync(
            "/api/v1/faults", new { id = FaultId, @for = "600s", link = new { from = node.Id, delay = "100ms" } });
        if (!injected.IsSuccessStatusCode)
        {
            throw new InvalidOperationException(
                $"Could not delay the links of {node.Id}: {await injected.Content.ReadAsStringAsync()}");
        }
    }
}
