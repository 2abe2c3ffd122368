using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using DynamoKv.Engine.Checking.Histories;

namespace DynamoKv.Benchmarks.Processes;

/// <summary>
/// A client that writes, reads and deletes its own keys on random live nodes and records the results. After a failed
/// request it briefly avoids that node, because a node that is shutting down fails fast and would otherwise attract
/// most requests.
/// </summary>
internal sealed class ChaosClient(RealCluster cluster, string name, DeterministicRandom random, DotUniquenessChecker dots, ChaosHistoryRecorder history) : IDisposable
{
    private const int KeyCount = 8;
    private const int MaxSiblings = 3;
    private const string ContextHeader = "X-Dynamo-Context";

    // Values are padded to these lengths because the store handles rows differently by size.
    private static readonly int[] ValueLengths = [0, 0, 0, 1_500, 0, 0, 6_000];
    private static readonly TimeSpan FailureBackoff = TimeSpan.FromMilliseconds(100);

    private readonly HttpClient _http = new() { Timeout = TimeSpan.FromSeconds(10) };
    private readonly Dictionary<RealNode, long> _lastFailureTimes = []; // Stopwatch timestamps.
    private long _writeCount;

    public IReadOnlyList<ExpectedKeyState> KeyStates { get; } =
        [.. Enumerable.Range(1, KeyCount).Select(key => new ExpectedKeyState(string.Create(CultureInfo.InvariantCulture, $"{name}/{key}")))];

    public ChaosClientMetrics Metrics { get; } = new();

    public async Task RunAsync(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            if (GetCandidateNodes() is not { Length: > 0 } up)
            {
                await Task.Yield();
                continue;
            }

            var (keyState, node) = (KeyStates[random.NextInt32(KeyCount)], up[random.NextInt32(up.Length)]);
            Metrics.RecordRequestStart();
            var watch = Stopwatch.StartNew();
            var isCompleted = await SendRandomRequestAsync(keyState, BuildKeyUri(node.ClientAddress, keyState.Key));
            Metrics.RecordRequestEnd(watch.Elapsed, isCompleted);
            if (!isCompleted)
            {
                _lastFailureTimes[node] = Stopwatch.GetTimestamp();
            }
        }
    }

    // Returns the live nodes that have not failed recently, or all live nodes if none qualify.
    private RealNode[] GetCandidateNodes()
    {
        var up = cluster.Nodes.Where(node => node.IsUp).ToArray();
        var candidates = up.Where(node => !_lastFailureTimes.TryGetValue(node, out var at) || Stopwatch.GetElapsedTime(at) > FailureBackoff).ToArray();
        return candidates.Length > 0 ? candidates : up;
    }

    /// <summary>
    /// Reads a key and retries until the read succeeds, because a node may briefly consider its peers down after a
    /// fault. On timeout, returns null values and the last error.
    /// </summary>
    public async Task<(IReadOnlyList<string>? Shown, string Refusal)> ReadWithRetryAsync(Uri node, string key, TimeSpan timeout)
    {
        using var pollTimer = new PeriodicTimer(TimeSpan.FromMilliseconds(200));
        var watch = Stopwatch.StartNew();
        while (true)
        {
            var (values, error) = await ReadAsync(node, key);
            if (values is not null || watch.Elapsed > timeout)
            {
                return (values, error);
            }

            await pollTimer.WaitForNextTickAsync();
        }
    }

    private async Task<(IReadOnlyList<string>? Shown, string Refusal)> ReadAsync(Uri node, string key)
    {
        // Verification reads run concurrently, so they are not part of a client session.
        var row = history.BeginOperation("judge", HistoryKind.Read, key) with { Process = null };
        try
        {
            using var response = await _http.GetAsync(BuildKeyUri(node, key));
            return response.StatusCode switch
            {
                HttpStatusCode.NotFound or HttpStatusCode.OK or HttpStatusCode.MultipleChoices => ((await RecordReadResponseAsync(row, response)).Values, ""),
                var status => (null, $"{(int)status} {await response.Content.ReadAsStringAsync()}"),
            };
        }
        catch (Exception exception) when (IsTransportFailure(exception))
        {
            return (null, exception.Message);
        }
    }

    public void Dispose() => _http.Dispose();

    private Task<bool> SendRandomRequestAsync(ExpectedKeyState keyState, Uri address) => random.NextInt32(10) switch
    {
        < 6 => WriteAsync(keyState, address),
        6 => DeleteAsync(keyState, address),
        _ => ReadAndRecordAsync(keyState, address),
    };

    private async Task<bool> WriteAsync(ExpectedKeyState keyState, Uri address)
    {
        var value = string.Create(CultureInfo.InvariantCulture, $"{name}-{++_writeCount}");
        var padded = value.PadRight(ValueLengths[_writeCount % ValueLengths.Length]);
        using var request = new HttpRequestMessage(HttpMethod.Put, address) { Content = JsonContent.Create(new { value = padded, context = keyState.Context }) };
        return await SendMutationAsync(request, keyState, value, history.BeginOperation(name, HistoryKind.Write, keyState.Key, value, keyState.Context));
    }

    private async Task<bool> DeleteAsync(ExpectedKeyState keyState, Uri address)
    {
        if (keyState.Context is null)
        {
            return await ReadAndRecordAsync(keyState, address);
        }

        using var request = new HttpRequestMessage(HttpMethod.Delete, address);
        request.Headers.Add(ContextHeader, keyState.Context);
        return await SendMutationAsync(request, keyState, value: null, history.BeginOperation(name, HistoryKind.Delete, keyState.Key, value: null, keyState.Context));
    }

    private async Task<bool> SendMutationAsync(HttpRequestMessage request, ExpectedKeyState keyState, string? value, HistoryRow row)
    {
        try
        {
            using var response = await _http.SendAsync(request);
            if (response.StatusCode == HttpStatusCode.OK)
            {
                var body = await response.Content.ReadFromJsonAsync<JsonElement>();
                var context = body.GetProperty("context").GetString();
                keyState.RecordAcknowledgedWrite(value, context, contextIncludesWrite: keyState.Context is null || NormalizeContext(context) != NormalizeContext(keyState.Context));
                history.RecordWrite(row, body.GetProperty("dot").GetString()!);
                return true;
            }

            if (response.StatusCode == HttpStatusCode.NotFound)
            {
                await RecordReadResponseAsync(row, response);
                return true;
            }
        }
        catch (Exception exception) when (IsTransportFailure(exception))
        {
            // A connection error leaves the outcome unknown, like any other failure.
        }

        keyState.RecordUnknownOutcome(value);
        history.RecordUnknownOutcome(row);
        return false;
    }

    private async Task<bool> ReadAndRecordAsync(ExpectedKeyState keyState, Uri address)
    {
        var row = history.BeginOperation(name, HistoryKind.Read, keyState.Key);
        try
        {
            using var response = await _http.GetAsync(address);
            if (response.StatusCode is not (HttpStatusCode.OK or HttpStatusCode.MultipleChoices or HttpStatusCode.NotFound))
            {
                return false;
            }

            var (values, context) = await RecordReadResponseAsync(row, response);
            if (values.Count > MaxSiblings)
            {
                keyState.AdoptReadContext(context, values);
            }

            return true;
        }
        catch (Exception exception) when (IsTransportFailure(exception))
        {
            return false;
        }
    }

    // Records a read response in the history and returns the values that are not tombstones.
    private async Task<(List<string> Values, string? Context)> RecordReadResponseAsync(HistoryRow row, HttpResponseMessage response)
    {
        var body = await response.Content.ReadFromJsonAsync<JsonElement>();
        var context = body.TryGetProperty("context", out var text) ? text.GetString() : null;
        var siblings = new List<(string? Value, string Dot)>();
        if (response.StatusCode != HttpStatusCode.NotFound)
        {
            foreach (var sibling in body.GetProperty("siblings").EnumerateArray())
            {
                siblings.Add((sibling.GetProperty("deleted").GetBoolean() ? null : sibling.GetProperty("value").GetString()!.TrimEnd(), sibling.GetProperty("dot").GetString()!));
            }
        }

        history.RecordRead(row, siblings, context);
        foreach (var (value, dot) in siblings.Where(sibling => sibling.Value is not null))
        {
            dots.Record(dot, value!);
        }

        return ([.. siblings.Select(sibling => sibling.Value).OfType<string>()], context);
    }

    private static Uri BuildKeyUri(Uri node, string key) => new(node, "/api/v1/data/" + Uri.EscapeDataString(key));

    // Real clients treat contexts as opaque. This test decodes them to learn whether a context includes the client's
    // own write, which is needed to detect false siblings.
    private static string? NormalizeContext(string? context) => CausalContext.TryDecode(context, out var known, out _) ? (known with { FastestReplica = null }).Encode() : null;

    private static bool IsTransportFailure(Exception exception) =>
        exception is HttpRequestException or SocketException or TaskCanceledException or IOException or JsonException;
}
