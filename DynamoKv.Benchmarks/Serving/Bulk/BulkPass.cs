using System.Diagnostics;
using System.Net;
using System.Text.Json;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Benchmarks.Serving.Overload;

namespace DynamoKv.Benchmarks.Serving.Bulk;

/// <summary>
/// Writes a data set to three durable nodes, and then times each operation once and checks its result. Commands run as
/// processes, so their times include their start. The checks are not timed.
/// </summary>
/// <param name="program">The build that runs the nodes and the commands.</param>
/// <param name="data">The keys and values.</param>
/// <param name="folder">An empty folder for the nodes' data and the backups.</param>
/// <param name="report">Receives each time once its result has been checked, starting with the write.</param>
public sealed class BulkPass(string program, BulkDataSet data, string folder, Action<BulkOperation, TimeSpan> report)
{
    private const int NodeCount = 3;
    private const int SampledValues = 200;

    private static readonly TimeSpan MaxHandoffWait = TimeSpan.FromSeconds(60);

    public IReadOnlyList<BulkOperation> Operations { get; init; } = BulkOperation.All;

    /// <summary>How long each new cluster serves batches and listings of other keys before anything is timed.</summary>
    public required TimeSpan WarmUp { get; init; }

    private string BackupFolder => Path.Combine(folder, "backup");

    /// <exception cref="InvalidOperationException">An operation failed, or its result is wrong.</exception>
    public async Task RunAsync()
    {
        using (var cluster = await StartWarmClusterAsync("original"))
        {
            var (node, start) = (cluster.Nodes[0].ClientAddress, FormatNow());
            var client = new BatchClient(node, data);
            await TimeAsync(BulkOperation.Write, () => client.PutAsync(data.Indexes), () => SettleAsync(cluster));
            await TimeAsync(BulkOperation.Gets, () => client.GetAsync(data.Indexes), () => RequireSampleAsync(node));
            await TimeListingAsync(BulkOperation.Keys, node);
            await TimeListingAsync(BulkOperation.ChangedKeys, node, $"--changed-from={start}");
            await TimeExportAsync(node);
            await TimeAsync(
                BulkOperation.Backup,
                () => RunCommandAsync("backup", $"--url={node}", "--all", $"--out={BackupFolder}"),
                () => RunCommandAsync("backup", $"--check={BackupFolder}"));
            await TimeUndoAsync(node);
            await TimeDeletesAsync(cluster);
        }

        // The restore needs a cluster without the tombstones of the deletes.
        if (IsSelected(BulkOperation.Restore))
        {
            using var cluster = await StartWarmClusterAsync("new");
            await TimeRestoreAsync(cluster);
        }
    }

    // Every cluster gets the same warm-up, so that neither the write nor the restore pays for a cold start.
    private async Task<RealCluster> StartWarmClusterAsync(string name)
    {
        var cluster = await ServeBenchmarkHelpers.StartBuildAsync(program, NodeCount, Path.Combine(folder, name));
        try
        {
            var client = new BatchClient(cluster.Nodes[0].ClientAddress, data with { Prefix = "warm-up" });
            var indexes = Enumerable.Range(0, client.BatchSize * Workload.Batches.Connections).ToList();
            for (var watch = Stopwatch.StartNew(); watch.Elapsed < WarmUp;)
            {
                await client.PutAsync(indexes);
                await client.GetAsync(indexes);
                await WarmUpListingAsync(client);
                await client.DeleteAsync(indexes);
            }

            await SettleAsync(cluster);
            return cluster;
        }
        catch
        {
            cluster.Dispose();
            throw;
        }
    }

    private static async Task WarmUpListingAsync(BatchClient client)
    {
        try
        {
            await client.ListAsync(limit: 1_000);
        }
        catch (HttpRequestException error) when (error.StatusCode == HttpStatusCode.ServiceUnavailable)
        {
            // A member that is still compiling its code can miss a listing's deadline.
        }
    }

    private Task TimeListingAsync(BulkOperation operation, Uri node, params string[] options)
    {
        var output = "";
        return TimeAsync(
            operation, async () => output = await RunCommandAsync(["keys", $"--url={node}", .. options]), () =>
            {
                var lines = output.Split(Environment.NewLine, StringSplitOptions.RemoveEmptyEntries);
                data.RequireKeys([.. lines.Select(line => line.Split(' ')[^1])]);
                return Task.CompletedTask;
            });
    }

    private Task TimeExportAsync(Uri node)
    {
        var file = Path.Combine(folder, "export.ndjson");
        return TimeAsync(
            BulkOperation.Export, () => RunCommandAsync("backup", $"--url={node}", "--export", $"--out={file}"),
            CheckAsync);

        async Task CheckAsync()
        {
            var (keys, sample) = (new List<string>(), data.Sample(SampledValues).ToDictionary(data.GetKey));
            await foreach (var text in File.ReadLinesAsync(file))
            {
                var line = JsonElement.Parse(text);
                keys.Add(line.GetProperty("key").GetString()!);
                if (sample.TryGetValue(keys[^1], out var index)
                    && !line.GetProperty("siblings")[0].GetProperty("value").ValueEquals(data.GetValue(index)))
                {
                    throw new InvalidOperationException($"The export has the wrong value for {keys[^1]}.");
                }
            }

            data.RequireKeys(keys);
            File.Delete(file);
        }
    }

    private async Task TimeUndoAsync(Uri node)
    {
        if (IsSelected(BulkOperation.Undo))
        {
            var (client, deleted) = (new BatchClient(node, data), data.Sample(BulkOperation.UndoneDeletes));
            var from = FormatNow();
            await client.DeleteAsync(deleted);
            await TimeAsync(
                BulkOperation.Undo, () => RestoreAsync(node, "--overwrite", $"--changed-from={from}"),
                () => client.RequireValuesAsync(deleted));
        }
    }

    private async Task TimeDeletesAsync(RealCluster cluster)
    {
        // These keys sort after the data set, so a listing must pass every tombstone to find them.
        var survivors = data with { Count = 10, Prefix = "pending" };
        var (node, listed) = (cluster.Nodes[0].ClientAddress, new List<string>());
        var client = new BatchClient(node, data);
        await new BatchClient(node, survivors).PutAsync(survivors.Indexes);
        await TimeAsync(BulkOperation.Deletes, () => client.DeleteAsync(data.Indexes), () => SettleAsync(cluster));
        await TimeAsync(BulkOperation.FirstKeys, async () => listed = await client.ListAsync(survivors.Count), () =>
        {
            survivors.RequireKeys(listed);
            return Task.CompletedTask;
        });
    }

    private async Task TimeRestoreAsync(RealCluster cluster)
    {
        var node = cluster.Nodes[0].ClientAddress;
        var client = new BatchClient(node, data);

        // The option is needed because the cluster has the tombstones of its warm-up.
        await TimeAsync(BulkOperation.Restore, () => RestoreAsync(node, "--accept-other-cluster"), async () =>
        {
            await SettleAsync(cluster);
            await client.GetAsync(data.Indexes);
            await RequireSampleAsync(node);
        });
    }

    private async Task TimeAsync(BulkOperation operation, Func<Task> runAsync, Func<Task> checkAsync)
    {
        if (!IsSelected(operation))
        {
            return;
        }

        try
        {
            var watch = Stopwatch.StartNew();
            await runAsync();
            watch.Stop();
            await checkAsync();
            report(operation, watch.Elapsed);
        }
        catch (Exception error)
            when (error is InvalidOperationException or HttpRequestException or TaskCanceledException)
        {
            throw new InvalidOperationException($"'{operation.Label}' failed for {data}. {error.Message}", error);
        }
    }

    private bool IsSelected(BulkOperation operation) =>
        operation == BulkOperation.Write || Operations.Any(one => one == operation || one.Requires == operation);

    private Task RequireSampleAsync(Uri node) =>
        new BatchClient(node, data).RequireValuesAsync(data.Sample(SampledValues));

    private Task<string> RestoreAsync(Uri node, params string[] options) =>
        RunCommandAsync(["restore", $"--url={node}", $"--file={BackupFolder}", .. options]);

    private async Task<string> RunCommandAsync(params string[] arguments)
    {
        string[] command = [.. RealNode.GetCommand(Path.GetFullPath(program)), .. arguments];
        using var process = Process.Start(new ProcessStartInfo(command[0], command[1..])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        var (output, errors) = (process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.WaitForExitAsync();
        return process.ExitCode == 0
            ? await output
            : throw new InvalidOperationException($"'{arguments[0]}' exited with {process.ExitCode}: {await errors}");
    }

    // Keeps the replication that one operation leaves behind out of the time of the next.
    private static Task<ScrapedMetrics> SettleAsync(RealCluster cluster) =>
        ClusterMetrics.WaitForHandoffAsync(cluster, MaxHandoffWait);

    private static string FormatNow() => DateTime.UtcNow.ToString("O", CultureInfo.InvariantCulture);
}
