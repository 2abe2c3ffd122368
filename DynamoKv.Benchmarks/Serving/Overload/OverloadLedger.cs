using System.Collections.Concurrent;
using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Benchmarks.Serving.Overload;

/// <summary>
/// Overloads a cluster with single puts and batches, writes each key once, and then checks that every acknowledged
/// write is stored and that no refused write is.
/// </summary>
/// <param name="cluster">A healthy cluster with three replicas per key.</param>
/// <param name="prefix">A prefix that no stored key has. It must not need escaping in a URL or in JSON.</param>
public sealed class OverloadLedger(RealCluster cluster, string prefix)
{
    public const string Name = "ledger";

    private static readonly int PutsPerBatch = Workload.Batches.OperationsPerRequest;
    private static readonly TimeSpan MaxHandoffWait = TimeSpan.FromSeconds(30);

    private readonly ConcurrentDictionary<string, WriteVerdict> _writes = new(StringComparer.Ordinal);

    private enum WriteVerdict
    {
        Unknown,
        Acknowledged,
        Refused,
    }

    public int PutConnections { get; init; } = 3_000;

    public int BatchConnections { get; init; } = 30;

    /// <summary>The timeout of the single puts, which is short so that some of them expire in the queue.</summary>
    public int TimeoutMilliseconds { get; init; } = 200;

    /// <summary>Writes for the duration, and reads every key. Call it only once.</summary>
    public async Task<LedgerReport> RunAsync(TimeSpan duration)
    {
        var puts = new ClusterLoad(Name, () => BuildPut) { OnReply = RecordPut };
        var batches = new ClusterLoad(Name, () => BuildBatch)
        {
            OperationsPerRequest = PutsPerBatch,
            OnReply = RecordBatch,
        };

        // The batches start once the puts have connected, which would be slow under load.
        Task batching = Task.CompletedTask;
        await new ClusterLoadGenerator(cluster, puts).RunAsync(
            PutConnections, duration,
            () => batching = new ClusterLoadGenerator(cluster, batches).RunAsync(BatchConnections, duration));
        await batching;

        // A get does not see a write that exists only as a hint.
        await ClusterMetrics.WaitForHandoffAsync(cluster, MaxHandoffWait);
        var stored = await LedgerReader.ReadAsync(cluster, _writes.Keys);
        var keys = _writes.ToLookup(write => write.Value, write => write.Key);
        return new LedgerReport(
            keys[WriteVerdict.Acknowledged].Count(), keys[WriteVerdict.Acknowledged].Count(IsLost),
            keys[WriteVerdict.Refused].Count(), keys[WriteVerdict.Refused].Count(stored.ContainsKey),
            keys[WriteVerdict.Unknown].Count(), keys[WriteVerdict.Unknown].Count(stored.ContainsKey));

        // Siblings can only be copies of the one write, which two coordinators have stored.
        bool IsLost(string key) => !stored.TryGetValue(key, out var line) || (line.Status == 200 && line.Value != key);
    }

    private string FormatPutKey(long number) => $"{prefix}-put-{number}";

    private string FormatBatchKey(long number, int line) => $"{prefix}-batch-{number}-{line}";

    // The value of each key is the key itself.
    private ReadOnlyMemory<byte> BuildPut(long number)
    {
        var key = FormatPutKey(number);
        _writes[key] = WriteVerdict.Unknown;
        return LoadRequests.BuildJsonRequest(
            $"PUT {LoadRequests.FormatPath(key)}?timeout_ms={TimeoutMilliseconds}", $"{{\"value\":\"{key}\"}}");
    }

    private ReadOnlyMemory<byte> BuildBatch(long number)
    {
        var keys = Enumerable.Range(0, PutsPerBatch).Select(line => FormatBatchKey(number, line)).ToList();
        keys.ForEach(key => _writes[key] = WriteVerdict.Unknown);
        return LoadRequests.BuildBatch(
            "", keys.Select(key => $"{{\"op\":\"put\",\"key\":\"{key}\",\"value\":\"{key}\"}}\n"));
    }

    private void RecordPut(long number, HttpReply reply) => _writes[FormatPutKey(number)] =
        reply.Status == 200 ? WriteVerdict.Acknowledged
        : IsRefusal(reply) ? WriteVerdict.Refused : WriteVerdict.Unknown;

    private void RecordBatch(long number, HttpReply reply)
    {
        if (IsRefusal(reply))
        {
            for (var line = 0; line < PutsPerBatch; line++)
            {
                _writes[FormatBatchKey(number, line)] = WriteVerdict.Refused;
            }
        }

        foreach (var line in reply.Status == 200 ? LedgerLine.ParseAll(reply.Body) : [])
        {
            if (line.Key is { } key && (line.Status == 200 || line.IsRefusal))
            {
                _writes[key] = line.IsRefusal ? WriteVerdict.Refused : WriteVerdict.Acknowledged;
            }
        }
    }

    private static bool IsRefusal(HttpReply reply) =>
        reply is { Status: 503, RetryAfter: not null } && LedgerLine.ParseAll(reply.Body) is [{ IsRefusal: true }];
}
