using System.Buffers;
using System.Text.Json;

namespace DynamoKv.Benchmarks.Serving.Bulk;

/// <summary>Sends the keys of a data set to one node in batches, and checks the status of every line.</summary>
internal sealed class BatchClient(Uri node, BulkDataSet data)
{
    private const int MaxBatchBytes = 1_000_000;
    private const int MaxAttempts = 20; // A new node on a busy machine can time out repeatedly.

    private static readonly HttpClient Http = new();
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(250);
    private static readonly ParallelOptions Connections =
        new() { MaxDegreeOfParallelism = Workload.Batches.Connections };

    public int BatchSize { get; } = Math.Min(MaxBatchBytes / data.ValueBytes, Workload.Batches.OperationsPerRequest);

    public Task PutAsync(IEnumerable<int> indexes) => SendAsync("put", indexes);

    public Task GetAsync(IEnumerable<int> indexes) => SendAsync("get", indexes);

    public Task DeleteAsync(IEnumerable<int> indexes) => SendAsync("delete", indexes);

    /// <summary>Fails unless each key has its value and no other.</summary>
    public Task RequireValuesAsync(IEnumerable<int> indexes) => SendAsync("get", indexes, (batch, response) =>
    {
        var values = Encoding.UTF8.GetString(response).TrimEnd().Split('\n').Select(line => JsonElement.Parse(line))
            .ToDictionary(line => line.GetProperty("key").GetString()!, line => line.GetProperty("value"));
        foreach (var index in batch.Where(one => !values[data.GetKey(one)].ValueEquals(data.GetValue(one))))
        {
            throw new InvalidOperationException($"The key {data.GetKey(index)} has the wrong value.");
        }
    });

    /// <summary>Returns the first page of the live keys.</summary>
    public async Task<List<string>> ListAsync(int limit)
    {
        var page = JsonElement.Parse(await Http.GetStringAsync(new Uri(node, $"/api/v1/keys?limit={limit}")));
        return [.. page.GetProperty("keys").EnumerateArray().Select(key => key.GetString()!)];
    }

    private Task SendAsync(string operation, IEnumerable<int> indexes, Action<int[], byte[]>? check = null) =>
        Parallel.ForEachAsync(indexes.Chunk(BatchSize), Connections, async (batch, _) =>
        {
            var response = await SendUntilSuccessfulAsync(operation, batch);
            check?.Invoke(batch, response);
        });

    private async Task<byte[]> SendUntilSuccessfulAsync(string operation, int[] batch)
    {
        var lines = FormatLines(operation, batch);
        for (var attempt = 1; ; attempt++)
        {
            using var content = new ReadOnlyMemoryContent(lines);
            content.Headers.ContentType = new("application/x-ndjson");
            using var response = await Http.PostAsync(new Uri(node, "/api/v1/data:batch"), content);
            var body = await response.Content.ReadAsByteArrayAsync();

            // A repeated delete does not find the keys that an earlier attempt deleted.
            var deleted = operation == "delete" && attempt > 1 ? body.AsSpan().Count("\"status\":404"u8) : 0;
            var failed = batch.Length - body.AsSpan().Count("\"status\":200"u8) - deleted;
            if (failed == 0)
            {
                return body;
            }

            if (attempt == MaxAttempts)
            {
                throw new InvalidOperationException($"After {MaxAttempts} attempts, {failed} of the {batch.Length} "
                    + $"{operation}s in the batch that starts with {data.GetKey(batch[0])} still failed.");
            }

            await Task.Delay(RetryDelay);
        }
    }

    private ReadOnlyMemory<byte> FormatLines(string operation, int[] batch)
    {
        var lines = new ArrayBufferWriter<byte>();
        foreach (var index in batch)
        {
            Encoding.ASCII.GetBytes($"{{\"op\":\"{operation}\",\"key\":\"{data.GetKey(index)}", lines);
            if (operation == "put")
            {
                lines.Write("\",\"value\":\""u8);
                lines.Write(data.GetValue(index));
            }

            lines.Write("\"}\n"u8);
        }

        return lines.WrittenMemory;
    }
}
