using System.Diagnostics;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Benchmarks.Serving;
using DynamoKv.Client;

namespace DynamoKv.Benchmarks.ClientCost;

/// <summary>Implements "client", which compares the CPU time of DynamoKvClient and a bare HttpClient.</summary>
internal static class ClientCostCommand
{
    private const string Key = "benchmark";
    private const int ValueBytes = 100;
    private const int WarmUpRounds = 1;
    private const int MeasuredRounds = 3;

    // With a single request in flight, idle thread pool threads spin, and that CPU time would hide the difference.
    private const int Concurrency = 16;

    private static readonly TimeSpan RoundDuration = TimeSpan.FromSeconds(30);

    /// <summary>Returns 0 on success, 1 if the node or a request fails, or 2 for invalid arguments.</summary>
    public static async Task<int> RunAsync(string[] arguments)
    {
        if (arguments.Length > 1)
        {
            await Console.Error.WriteLineAsync("The client command takes no arguments.");
            return 2;
        }

        var folder = Directory.CreateTempSubdirectory("dynamokv-client-");
        try
        {
            string[] settings =
                [.. ServeBenchmarkHelpers.InMemorySettings, .. ServeBenchmarkHelpers.SingleReplicaSettings];
            using var cluster = await RealCluster.StartAsync(1, folder.FullName, settings);
            await CompareOperationsAsync(cluster.Nodes[0].ClientAddress);
            return 0;
        }
        catch (Exception error) when (error is DynamoKvException or HttpRequestException or InvalidOperationException)
        {
            await Console.Error.WriteLineAsync(error.Message);
            return 1;
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static async Task CompareOperationsAsync(Uri node)
    {
        Console.WriteLine($"{BenchmarkReport.DescribeMachine()}; values of {ValueBytes} bytes, "
            + $"{Concurrency} requests in flight, medians of {MeasuredRounds} alternating rounds");
        Console.WriteLine();
        Console.WriteLine("| CPU time per request | DynamoKvClient | Bare HttpClient | Ratio | Range | Target |");
        Console.WriteLine("|---|---|---|---|---|---|");

        var value = BinaryData.FromString(new string('v', ValueBytes));
        await CompareAsync("put", node, async client =>
        {
            var response = await client.PutAsync(KeyContext.Blind(Key), value);
            if (response.Outcome != WriteOutcome.Applied)
            {
                throw new InvalidOperationException($"A put was not applied: {response}");
            }
        });
        await CompareAsync("get", node, async client =>
        {
            if (await client.GetAsync(Key) is not { Siblings: [{ Value.Length: ValueBytes }] })
            {
                throw new InvalidOperationException("A get did not return the value that was put.");
            }
        });
    }

    private static async Task CompareAsync(string name, Uri node, Func<DynamoKvClient, Task> operation)
    {
        var request = await ReplayableRequest.RecordAsync(node, operation);
        using var client = new DynamoKvClient(node);
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false, UseCookies = false });
        var (clientTimes, bareTimes) = (new List<double>(), new List<double>());
        (Func<Task> Send, List<double> Times)[] subjects =
            [(() => operation(client), clientTimes), (() => request.SendAsync(http), bareTimes)];
        for (var round = 0; round < WarmUpRounds + MeasuredRounds; round++)
        {
            foreach (var (send, times) in PairedRounds.GetOrder(subjects, round))
            {
                var microseconds = await MeasureCpuPerRequestAsync(send);
                if (round >= WarmUpRounds)
                {
                    times.Add(microseconds);
                }
            }
        }

        var ratios = clientTimes.Zip(bareTimes, (clientTime, bareTime) => clientTime / bareTime).ToList();
        Console.WriteLine(
            $"| {name} | {PairedRounds.GetMedian(clientTimes):0.0} us | {PairedRounds.GetMedian(bareTimes):0.0} us "
            + $"| {PairedRounds.GetMedian(ratios):0.00} | {ratios.Min():0.00} to {ratios.Max():0.00} | <= 1.3 |");
    }

    /// <summary>Returns the CPU time of this process, which excludes the node, in microseconds per request.</summary>
    private static async Task<double> MeasureCpuPerRequestAsync(Func<Task> send)
    {
        var (watch, before) = (Stopwatch.StartNew(), Environment.CpuUsage.TotalTime);
        var counts = await Task.WhenAll(Enumerable.Range(0, Concurrency).Select(async _ =>
        {
            var count = 0;
            for (; watch.Elapsed < RoundDuration; count++)
            {
                await send();
            }

            return count;
        }));
        return (Environment.CpuUsage.TotalTime - before).TotalMicroseconds / counts.Sum();
    }
}
