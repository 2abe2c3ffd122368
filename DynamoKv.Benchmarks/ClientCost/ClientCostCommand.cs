using DynamoKv.Benchmarks.Processes;
using DynamoKv.Benchmarks.Serving;
using DynamoKv.Client;

namespace DynamoKv.Benchmarks.ClientCost;

/// <summary>Implements "client", which compares the CPU time of DynamoKvClient and a bare HttpClient.</summary>
internal static class ClientCostCommand
{
    private const string Key = "benchmark";
    private const int ValueBytes = 100;
    private const int MeasuredRounds = 3;

    private static readonly TimeSpan RoundDuration = TimeSpan.FromSeconds(30);

    /// <summary>Returns 0 on success, 1 if the node or a request fails, or 2 for invalid arguments.</summary>
    public static async Task<int> RunAsync(string[] arguments)
    {
        if (arguments is not ([_] or [_, "json"]))
        {
            await Console.Error.WriteLineAsync("The client command takes no argument, or 'json'.");
            return 2;
        }

        var folder = Directory.CreateTempSubdirectory("dynamokv-client-");
        try
        {
            string[] settings =
                [.. ServeBenchmarkHelpers.InMemorySettings, .. ServeBenchmarkHelpers.SingleReplicaSettings];
            using var cluster = await RealCluster.StartAsync(1, folder.FullName, settings);
            var node = cluster.Nodes[0].ClientAddress;
            await (arguments is [_] ? CompareOperationsAsync(node) : JsonCheckCost.CompareAsync(node));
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
            + $"{CpuComparison.Concurrency} requests in flight, medians of {MeasuredRounds} alternating rounds");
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
        var comparison = new CpuComparison(_ => operation(client), _ => request.SendAsync(http));
        await comparison.PrintRowAsync(name, MeasuredRounds, RoundDuration, target: 1.3);
    }
}
