using DynamoKv.Benchmarks.Serving.Overload;
using DynamoKv.Client;

namespace DynamoKv.Benchmarks.Serving.Cpu;

/// <summary>A workload of the "serve cpu" benchmark.</summary>
/// <param name="Load">The name, the keys to prepare, and the raw HTTP requests.</param>
/// <param name="PeakPerNode">The connections per node that saturate a cluster on a small machine.</param>
internal sealed record CpuWorkload(ClusterLoad Load, int PeakPerNode)
{
    public const int SinglePeakPerNode = 240;
    public const int BatchPeakPerNode = 12;
    public const int ModeratePerNode = 30;

    /// <summary>Batches are last, because they leave the most background work.</summary>
    public static IReadOnlyList<CpuWorkload> All { get; } =
    [
        new(ClusterLoads.Puts, SinglePeakPerNode),
        new(ClusterLoads.Gets, SinglePeakPerNode),
        new(ClusterLoads.Puts, SinglePeakPerNode) { SendThroughClientAsync = PutAsync },
        new(ClusterLoads.Gets, SinglePeakPerNode) { SendThroughClientAsync = GetAsync },
        new(ClusterLoads.Batches, BatchPeakPerNode),
    ];

    /// <summary>The name in the --workloads option.</summary>
    public string Name => SendThroughClientAsync is null ? Load.Name : $"client-{Load.Name}";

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
}
