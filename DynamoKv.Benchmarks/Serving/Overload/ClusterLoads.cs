using System.Buffers;
using System.Buffers.Text;
using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Benchmarks.Serving.Overload;

/// <summary>
/// The workloads of the overload benchmark. Gets have their own keys, so puts add no siblings. Keys in URLs need no
/// escaping, because builds before 0.11.0 serve escaped keys more slowly, which could hide a regression.
/// </summary>
internal static class ClusterLoads
{
    private const int LargeValueBytes = 1_000_000;
    private const int SmallValueBytes = 100;

    private static readonly KeySequence WrittenKeys = new(1_000_000, IsRandom: true);
    private static readonly KeySequence SmallReadKeys = new(2_000);
    private static readonly KeySequence LargeReadKeys = new(100);
    private static readonly KeySequence LargeWrittenKeys = new(1_000); // Limits the disk use to 1 GB per copy.

    public static ClusterLoad Batches { get; } = new(
        "batches", () => LoadRequests.CreateBatchFactory(WrittenKeys, Workload.Batches.OperationsPerRequest))
    {
        OperationsPerRequest = Workload.Batches.OperationsPerRequest,
    };

    public static ClusterLoad Puts { get; } = new("puts", () => BuildPut) { InitialConnections = 40 };

    public static ClusterLoad Gets { get; } = new("gets", () => CreateGetFactory("small", SmallReadKeys, ""))
    {
        InitialConnections = 20,
        PrepareAsync = cluster => PreloadAsync(cluster, "small", SmallReadKeys, SmallValueBytes, connections: 32),
    };

    public static ClusterLoad LargeGets { get; } =
        new("large-gets", () => CreateGetFactory("large", LargeReadKeys, "?raw=true"))
        {
            PrepareAsync = cluster => PreloadAsync(cluster, "large", LargeReadKeys, LargeValueBytes, connections: 2),
        };

    public static ClusterLoad LargePuts { get; } =
        new("large-puts", () => CreateReusingPutFactory("written", LargeWrittenKeys, LargeValueBytes));

    /// <summary>Large puts are last, because they leave the most background work.</summary>
    public static IReadOnlyList<ClusterLoad> All { get; } = [Batches, Puts, Gets, LargeGets, LargePuts];

    /// <summary>Returns the key that <see cref="Puts"/> writes for a sequence number.</summary>
    public static string FormatPutKey(long number) => FormatKey("put", WrittenKeys, number);

    /// <summary>Returns the key that <see cref="Gets"/> reads for a sequence number.</summary>
    public static string FormatGetKey(long number) => FormatKey("small", SmallReadKeys, number);

    private static string FormatKey(string prefix, KeySequence keys, long number) =>
        $"{prefix}-{keys.GetIndex(number):D8}";

    private static ReadOnlyMemory<byte> BuildPut(long number) => LoadRequests.BuildJsonRequest(
        "PUT " + LoadRequests.FormatPath(FormatPutKey(number)),
        $"{{\"value\":\"{LoadRequests.FormatValue(number)}\"}}");

    private static LoadRequestFactory CreateGetFactory(string prefix, KeySequence keys, string query) =>
        number => LoadRequests.BuildBareGet(LoadRequests.FormatPath(FormatKey(prefix, keys, number)) + query);

    // Overwrites one buffer, because allocating a megabyte per request would take CPU time from the nodes.
    private static LoadRequestFactory CreateReusingPutFactory(string prefix, KeySequence keys, int bytes)
    {
        var start = "PUT " + LoadRequests.FormatPath($"{prefix}-");
        var request = LoadRequests.BuildRequest($"{start}{0:D8}", "text/plain", new string('.', bytes));
        return number =>
        {
            var index = keys.GetIndex(number);
            Utf8Formatter.TryFormat(index, request.AsSpan(start.Length), out _, new StandardFormat('D', 8));
            Utf8Formatter.TryFormat(number, request.AsSpan(^bytes), out _, new StandardFormat('x', 16));
            return request;
        };
    }

    private static Task PreloadAsync(RealCluster cluster, string prefix, KeySequence keys, int bytes, int connections)
    {
        var port = ServeBenchmarkHelpers.GetFirstNodePort(cluster);
        var generator = new LoadGenerator(port, number => CreateReusingPutFactory(prefix, keys, bytes)(number))
        {
            Workload = Workload.Puts with { Connections = connections },
        };
        return generator.PreloadAsync(keys.Count);
    }
}
