using System.Net.Sockets;
using System.Text.Json;

namespace DynamoKv.Benchmarks.Processes;

/// <summary>Inspects the replicas of a key through the REST API.</summary>
internal static class ReplicaApiInspector
{
    private static readonly HttpClient Http = new() { Timeout = TimeSpan.FromSeconds(10) };

    /// <summary>Waits until all replicas of a key hold the same versions. Returns false on timeout.</summary>
    public static async Task<bool> WaitForConvergenceAsync(RealCluster cluster, string key, TimeSpan timeout)
    {
        using var timeoutSource = new CancellationTokenSource(timeout);
        using var pollTimer = new PeriodicTimer(TimeSpan.FromMilliseconds(500));
        while (!timeoutSource.IsCancellationRequested)
        {
            if (await AreReplicasEqualAsync(BuildReplicasUri(cluster, key)))
            {
                return true;
            }

            await pollTimer.WaitForNextTickAsync(CancellationToken.None);
        }

        return false;
    }

    /// <summary>Returns the JSON response that lists the contents of each replica.</summary>
    public static async Task<string> GetReplicasJsonAsync(RealCluster cluster, string key) =>
        await Http.GetStringAsync(BuildReplicasUri(cluster, key));

    private static Uri BuildReplicasUri(RealCluster cluster, string key) =>
        new(cluster.Nodes[0].ClientAddress, $"/api/v1/keys/{Uri.EscapeDataString(key)}/replicas");

    private static async Task<bool> AreReplicasEqualAsync(Uri address)
    {
        try
        {
            var body = await Http.GetFromJsonAsync<JsonElement>(address);
            var replicaDots = body.GetProperty("replicas").EnumerateArray().Where(replica => !IsHint(replica)).Select(FormatDots).ToList();
            return replicaDots.Count > 0 && replicaDots.TrueForAll(dots => dots == replicaDots[0]);
        }
        catch (Exception exception) when (exception is HttpRequestException or SocketException or TaskCanceledException or JsonException or KeyNotFoundException)
        {
            return false;
        }
    }

    private static bool IsHint(JsonElement replica) => replica.TryGetProperty("hint_for", out var target) && target.ValueKind == JsonValueKind.String;

    private static string FormatDots(JsonElement replica) =>
        string.Join(' ', replica.GetProperty("siblings").EnumerateArray().Select(sibling => sibling.GetProperty("dot").GetString()).Order(StringComparer.Ordinal));
}
