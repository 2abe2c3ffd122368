using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Benchmarks.Serving.Soak;

/// <summary>
/// Implements "serve soak", which checks that five durable nodes can run unattended. The live data stays the same size
/// and the nodes are never idle, so whatever keeps growing is a leak or maintenance that does not run.
/// </summary>
internal static class SoakBenchmark
{
    private const int NodeCount = 5;
    private const int GraceSeconds = 10;
    private const int MinSamples = 16;

    // A cluster that refuses its requests would have level resources and an intact ledger.
    private const double MaxFailureFraction = 0.01;

    /// <summary>Returns true if the resources and the latency leveled off, and the ledger is intact.</summary>
    public static async Task<bool> RunAsync(TextWriter writer, int minutes)
    {
        var folder = Directory.CreateTempSubdirectory("dynamokv-soak-");
        try
        {
            using var cluster =
                await RealCluster.StartAsync(NodeCount, folder.FullName, $"--tombstone-grace={GraceSeconds}s");
            writer.WriteLine($"{NodeCount} durable nodes for {minutes} min, grace period {GraceSeconds} s");
            var failures = new FailedRequestLog(Console.Error);
            var problems = await FindProblemsAsync(writer, cluster, minutes, failures);
            failures.WriteSummary(writer);
            writer.WriteLine(problems.Count == 0
                ? "The resources and the latency leveled off, and the ledger is intact."
                : string.Join('\n', problems));
            return problems.Count == 0;
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static async Task<List<string>> FindProblemsAsync(
        TextWriter writer, RealCluster cluster, int minutes, FailedRequestLog failures)
    {
        using SoakClient sessions = new(cluster, "session", failures), queue = new(cluster, "queue", failures);
        using SoakClient documents = new(cluster, "document", failures);
        SoakWorkload[] workloads =
            [new SessionWorkload(sessions), new QueueWorkload(queue), new DocumentWorkload(documents)];
        var sampler = new SoakSampler(writer, cluster, [sessions, queue, documents]);
        var page = new OpenClusterPage(cluster.Nodes[0]);
        using var stop = new CancellationTokenSource();
        var viewing = page.RunAsync(stop.Token);
        var serving = Task.WhenAll(workloads.Select(workload => workload.RunAsync(stop.Token)));
        try
        {
            await SampleAsync(sampler, minutes);
        }
        catch (Exception error) when (error is HttpRequestException or TaskCanceledException or IOException)
        {
            return
            [
                $"A node could not be sampled: {error.Message}",
                .. cluster.Nodes.Select(node => $"{node.Id}:\n{node.RecentOutput}"),
            ];
        }
        finally
        {
            await stop.CancelAsync();
            await serving;
        }

        sampler.WriteSummary();
        List<string> problems = [.. sampler.FindGrowth()];
        foreach (var client in workloads.Select(workload => workload.Client))
        {
            var keys = await client.VerifyAllAsync();
            writer.WriteLine($"{client.Name}: {client.Requests:N0} requests, {client.Failures:N0} failed, "
                + $"{keys:N0} keys checked at the end, {client.Problems.Count} ledger errors");
            problems.AddRange(client.Problems);
            if (client.Failures > client.Requests * MaxFailureFraction)
            {
                problems.Add($"More than {MaxFailureFraction:P0} of the {client.Name} requests failed.");
            }
        }

        writer.WriteLine($"Cluster page: {page.Updates:N0} updates");
        return await viewing is { } stall ? [.. problems, stall] : problems;
    }

    private static async Task SampleAsync(SoakSampler sampler, int minutes)
    {
        var count = Math.Max(minutes, MinSamples);
        using var timer = new PeriodicTimer(TimeSpan.FromMinutes(minutes) / count);
        sampler.WriteHeader();
        for (var taken = 0; taken < count && await timer.WaitForNextTickAsync(); taken++)
        {
            await sampler.SampleAsync();
        }
    }
}
