using System.Collections.Concurrent;
using System.Diagnostics;
using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Benchmarks.Serving.Soak;

/// <summary>
/// Sends the requests of one soak workload through random nodes, times them, and checks reads against the ledger. It
/// uses strict quorums, so every read must return the last acknowledged write.
/// </summary>
internal sealed class SoakClient(RealCluster cluster, string name, FailedRequestLog failures) : IDisposable
{
    private const string StrictQuorum = "?sloppy=false";
    private const int MaxProblems = 20;
    private const int MaxFinalAttempts = 10;

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly LedgerClient _client = new();
    private readonly ConcurrentQueue<TimeSpan> _latencies = new();
    private readonly List<string> _problems = [];

    public string Name => name;

    public DeterministicRandom Random { get; } = new DeterministicRandom(1).Stream(name);

    public KeyLedger Ledger => _client.Ledger;

    /// <summary>The first contradictions of the ledger.</summary>
    public IReadOnlyList<string> Problems => _problems;

    public long Requests { get; private set; }

    public long Failures { get; private set; }

    public string GetKey(long number) => $"{name}:{number}";

    /// <summary>Writes a random value whose length is one of the given lengths.</summary>
    public Task<LedgerReply> PutAsync(string key, int[] lengths, string? context = null, TimeSpan? ttl = null)
    {
        var value = RandomValues.Create(Random, lengths[Random.NextInt32(lengths.Length)]);
        var query = ttl is null ? StrictQuorum : $"{StrictQuorum}&ttl_seconds={ttl.Value.TotalSeconds:0}";
        return MeasureAsync("put", key, node => _client.PutAsync(node, key, value, query, context));
    }

    public Task<LedgerReply> DeleteAsync(string key, string? context) =>
        MeasureAsync("delete", key, node => _client.DeleteAsync(node, key, StrictQuorum, context));

    /// <summary>Reads a key, and checks the result unless the key may have expired by then.</summary>
    public async Task<LedgerReply> ReadAsync(string key, Func<bool>? mayHaveExpired = null)
    {
        var reply = await MeasureAsync("get", key, node => _client.GetAsync(node, key, StrictQuorum));
        if (reply.IsRead && mayHaveExpired?.Invoke() != true && Ledger.FindViolation(key, reply.Values) is { } problem)
        {
            Report(problem);
        }

        return reply;
    }

    /// <summary>Checks every key that the ledger or the cluster has, and returns the number of those keys.</summary>
    public async Task<int> VerifyAllAsync()
    {
        IReadOnlyList<string>? listed = null;
        await RetryAsync($"list the keys of {name}", async () =>
            (listed = await _client.ListAsync(PickNode(), $"{name}:")) is not null);
        string[] keys = [.. Ledger.Keys.Union(listed ?? [])];
        foreach (var key in keys)
        {
            await RetryAsync($"read '{key}'", async () => (await ReadAsync(key)).IsRead);
        }

        return keys.Length;
    }

    /// <summary>Returns the latencies since the previous call, in ascending order.</summary>
    public List<TimeSpan> TakeLatencies()
    {
        var latencies = new List<TimeSpan>();
        while (_latencies.TryDequeue(out var latency))
        {
            latencies.Add(latency);
        }

        latencies.Sort();
        return latencies;
    }

    public void Dispose() => _client.Dispose();

    private async Task RetryAsync(string action, Func<Task<bool>> tryAction)
    {
        for (var attempt = 0; attempt < MaxFinalAttempts; attempt++)
        {
            if (await tryAction())
            {
                return;
            }

            await Task.Delay(TimeSpan.FromSeconds(1));
        }

        Report($"The final check could not {action} in {MaxFinalAttempts} attempts.");
    }

    private async Task<LedgerReply> MeasureAsync(string operation, string key, Func<RealNode, Task<LedgerReply>> send)
    {
        var (node, sentAt) = (PickNode(), _clock.Elapsed);
        var reply = await send(node);
        var latency = _clock.Elapsed - sentAt;
        _latencies.Enqueue(latency);
        Requests++;
        if (reply.Status is not (200 or 300 or 404))
        {
            Failures++;
            failures.Add(new FailedRequest(name, operation, key, node.Id, sentAt, latency, reply));
        }

        return reply;
    }

    private RealNode PickNode() => cluster.Nodes[Random.NextInt32(cluster.Nodes.Count)];

    private void Report(string problem)
    {
        if (_problems.Count < MaxProblems)
        {
            _problems.Add(problem);
            Console.Error.WriteLine(problem);
        }
    }
}
