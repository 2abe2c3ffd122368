using static DynamoKv.Benchmarks.Serving.ServeBenchmarkHelpers;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>Compares requests as applications send them with unescaped requests without options.</summary>
internal static class RequestFormBenchmark
{
    // Long enough that no value expires during the benchmark.
    private const string TimeToLive = "ttl_seconds=86400";

    private static readonly RatioGoal EscapedGoal = new(0.97, 0.9);
    private static readonly RatioGoal OptionsGoal = new(0.93, 0.85);

    public static async Task RunAsync(ComparisonTable table, string folder)
    {
        using var cluster = await StartClusterAsync(3, folder, "forms", []);
        await PreloadAsync(cluster);
        var plainGets = Create("GET", "plain", FormatPlainPath);
        await CompareAsync("GET", "escaped key", "", plainGets, EscapedGoal);
        await CompareAsync("GET", "sloppy=false", "?sloppy=false", plainGets, OptionsGoal);
        var plainPuts = Create("PUT", "plain", FormatPlainPath);
        await CompareAsync("PUT", "escaped key", "", plainPuts, EscapedGoal);
        await CompareAsync("PUT", "TTL", $"?{TimeToLive}", plainPuts, OptionsGoal);
        await CompareAsync("PUT", "TTL and sloppy=false", $"?{TimeToLive}&sloppy=false", plainPuts, OptionsGoal);

        Task CompareAsync(string method, string name, string query, BenchmarkSubject plain, RatioGoal goal) =>
            table.MeasureRowAsync(
                $"{method} with {name}", Create(method, name, key => LoadRequests.FormatPath(key) + query), plain, goal);

        BenchmarkSubject Create(string method, string name, Func<string, string> formatTarget)
        {
            // The targets are formatted in advance, because the load generator shares its cores with the nodes.
            var keys = LoadRequests.HotKeys;
            string[] targets = [.. Enumerable.Range(0, keys.Count).Select(LoadRequests.FormatKey).Select(formatTarget)];
            return CreateSubject(name, cluster, number => method == "GET"
                ? LoadRequests.BuildBareGet(targets[keys.GetIndex(number)])
                : LoadRequests.BuildJsonRequest(
                    $"PUT {targets[keys.GetIndex(number)]}", $"{{\"value\":\"{LoadRequests.FormatValue(number)}\"}}"));
        }
    }

    private static string FormatPlainPath(string key) => "/api/v1/data/" + key;
}
