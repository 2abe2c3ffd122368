using DynamoKv.Benchmarks.Processes;
using DynamoKv.Benchmarks.Serving.Overload;
using DynamoKv.Client;

namespace DynamoKv.Benchmarks.Serving.Scaling;

/// <summary>A workload of the "serve scaling" benchmark.</summary>
/// <param name="Name">The name in the --workloads option.</param>
/// <param name="Load">The keys to prepare, and the raw HTTP requests.</param>
/// <param name="PerNode">The connections per node, or null for one caller in total.</param>
internal sealed record ScalingWorkload(string Name, ClusterLoad Load, int? PerNode)
{
    private const int MediumValueBytes = 100_000;

    private static readonly KeySequence MediumReadKeys = new(50);
    private static readonly KeySequence MediumWrittenKeys = new(10_000);

    private static readonly ClusterLoad MediumPuts =
        new("100kb-puts", () => CreateMediumPutFactory("written-", MediumWrittenKeys));

    private static readonly ClusterLoad MediumGets = new("100kb-gets", () => BuildMediumGet)
    {
        PrepareAsync = PreloadMediumAsync,
    };

    /// <summary>Batches and large puts are last, because they leave the most background work.</summary>
    public static IReadOnlyList<ScalingWorkload> All { get; } =
    [
        new("puts", ClusterLoads.Puts, 30) { RunsOnSplit = true },
        new("gets", ClusterLoads.Gets, 30) { RunsOnSplit = true },
        new("client-puts", ClusterLoads.Puts, 30) { RunsOnSplit = true, SendThroughClientAsync = PutAsync },
        new("client-gets", ClusterLoads.Gets, 30) { RunsOnSplit = true, SendThroughClientAsync = GetAsync },
        new("one-caller-puts", ClusterLoads.Puts, null),
        new("one-caller-gets", ClusterLoads.Gets, null),
        new("batches", ClusterLoads.Batches, 4),
        new("peak-batches", ClusterLoads.Batches, 12) { RunsOnSplit = true },
        new(MediumGets.Name, MediumGets, 4),
        new("1mb-gets", ClusterLoads.LargeGets, 1),
        new(MediumPuts.Name, MediumPuts, 4),
        new("1mb-puts", ClusterLoads.LargePuts, 1),
    ];

    /// <summary>True if the workload also compares one cluster with several smaller ones.</summary>
    public bool RunsOnSplit { get; private init; }

    /// <summary>
    /// Sends the request with a sequence number through the .NET client, and returns true if it succeeded. Null if the
    /// workload sends raw requests, as a program without that client does.
    /// </summary>
    public Func<DynamoKvClient, long, Task<bool>>? SendThroughClientAsync { get; private init; }

    private static async Task<bool> PutAsync(DynamoKvClient client, long number)
    {
        var context = KeyContext.Blind(ClusterLoads.FormatPutKey(number));
        return (await client.PutAsync(context, LoadRequests.FormatValue(number))).Outcome == WriteOutcome.Applied;
    }

    private static async Task<bool> GetAsync(DynamoKvClient client, long number) =>
        (await client.GetAsync(ClusterLoads.FormatGetKey(number))).Exists;

    private static ReadOnlyMemory<byte> BuildMediumGet(long number) => LoadRequests.BuildBareGet(
        $"{LoadRequests.FormatPath("read-")}{LoadRequests.FormatKey(MediumReadKeys.GetIndex(number))}?raw=true");

    // Overwrites one buffer, because allocating each request would take CPU time from the nodes.
    private static LoadRequestFactory CreateMediumPutFactory(string prefix, KeySequence keys)
    {
        var template = new PutTemplate((key, value) => Encoding.ASCII.GetString(LoadRequests.BuildRequest(
            $"PUT {LoadRequests.FormatPath(prefix)}{key}", "text/plain", value.PadRight(MediumValueBytes, '.'))));
        var request = new byte[template.Length];
        return number =>
        {
            template.Fill(request, number, keys);
            return request;
        };
    }

    private static Task PreloadMediumAsync(RealCluster cluster)
    {
        var port = ServeBenchmarkHelpers.GetFirstNodePort(cluster);
        var generator = new LoadGenerator(port, CreateMediumPutFactory("read-", MediumReadKeys))
        {
            Workload = Workload.Puts with { Connections = 1 },
        };
        return generator.PreloadAsync(MediumReadKeys.Count);
    }
}
