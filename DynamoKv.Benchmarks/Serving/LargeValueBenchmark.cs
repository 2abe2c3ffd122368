using static DynamoKv.Benchmarks.Serving.ServeBenchmarkHelpers;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>Measures puts and gets of large values when the data set exceeds a node's memory cache.</summary>
internal static class LargeValueBenchmark
{
    private static readonly (int Bytes, int Keys)[] DataSets = [(3_000, 40_000), (100_000, 1_500)];

    public static async Task RunAsync(ComparisonTable table, string folder)
    {
        foreach (var (bytes, keys) in DataSets)
        {
            using var three = await StartClusterAsync(3, folder, $"values-{bytes}", []);
            var sequence = new KeySequence(keys);
            var label = $"{bytes:N0} B, {keys:N0} keys";
            await table.MeasureRowAsync(
                $"durable: put of {label}",
                CreateSubject("three", three, LoadRequests.CreatePutFactory(sequence, bytes)));
            await table.MeasureRowAsync(
                $"durable: get of {label}",
                CreateSubject("three", three, LoadRequests.CreateGetFactory(sequence)));
        }
    }
}
