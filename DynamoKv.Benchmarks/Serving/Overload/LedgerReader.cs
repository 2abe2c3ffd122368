using System.Collections.Concurrent;
using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Benchmarks.Serving.Overload;

/// <summary>Reads keys in batches from all three of their primary replicas.</summary>
internal static class LedgerReader
{
    private const int KeysPerBatch = 200;
    private const int MaxAttempts = 30;

    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    /// <summary>Returns the response line of each key that exists.</summary>
    /// <exception cref="InvalidOperationException">A key could not be read in any attempt.</exception>
    public static async Task<IReadOnlyDictionary<string, LedgerLine>> ReadAsync(
        RealCluster cluster, IEnumerable<string> keys)
    {
        var batches = new ConcurrentQueue<string[]>(keys.Chunk(KeysPerBatch));
        var found = new ConcurrentDictionary<string, LedgerLine>(StringComparer.Ordinal);
        await Task.WhenAll(cluster.Nodes.Select(async node =>
        {
            while (batches.TryDequeue(out var batch))
            {
                await ReadBatchAsync(node, [.. batch], found);
            }
        }));
        return found;
    }

    private static async Task ReadBatchAsync(
        RealNode node, HashSet<string> unread, ConcurrentDictionary<string, LedgerLine> found)
    {
        using var connection = new LoadConnection(node.ClientAddress.Port, Read);
        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            var lines = unread.Select(key => $"{{\"op\":\"get\",\"key\":\"{key}\"}}\n");
            await connection.SendAsync(LoadRequests.BuildBatch("?r=3&pr=3", lines), RequestTimeout);
            if (unread.Count == 0)
            {
                return;
            }

            await Task.Delay(RetryDelay);
        }

        throw new InvalidOperationException(
            $"Could not check the ledger. {node.Id} failed to read '{unread.First()}' {MaxAttempts} times.");

        int? Read(Span<byte> received)
        {
            if (!HttpResponses.TryRead(received, out var reply))
            {
                return null;
            }

            foreach (var line in reply.Status == 200 ? LedgerLine.ParseAll(reply.Body) : [])
            {
                if (line is { Key: { } key, Status: 200 or 300 or 404 } && unread.Remove(key) && line.Status != 404)
                {
                    found[key] = line;
                }
            }

            return 0;
        }
    }
}
