using System.Diagnostics;
using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>A durable cluster of one build of DynamoKv. All requests go to the first node.</summary>
/// <param name="name">The name in the results.</param>
/// <param name="program">The path of a DynamoKv.Web.dll, or of an executable with the same arguments.</param>
/// <param name="nodeCount">The number of nodes.</param>
/// <param name="settings">Additional command-line options for every node.</param>
internal sealed class DynamoKvStore(string name, string program, int nodeCount, params string[] settings)
    : IBenchmarkStore
{
    public const int RestartCount = 3;

    private const double BytesPerMebibyte = 1024 * 1024;

    // A slow start or shutdown is a result to report.
    private static readonly TimeSpan ProcessTimeout = TimeSpan.FromMinutes(10);

    private RealCluster? _cluster;

    public string Name => name;

    public IReadOnlyList<RealNode> Nodes => Cluster.Nodes;

    public IEnumerable<int> ProcessIds => Cluster.Nodes.Select(node => node.ProcessId);

    private RealCluster Cluster => _cluster ?? throw new InvalidOperationException($"{name} has not been started.");

    public Task StartAsync(string folder)
    {
        _cluster = RealCluster.Create(nodeCount, folder, settings);
        foreach (var node in _cluster.Nodes)
        {
            (node.AssemblyPath, node.StartTimeout, node.StopTimeout) = (program, ProcessTimeout, ProcessTimeout);
        }

        return _cluster.StartAsync();
    }

    public Task LoadAsync(int keys) => CreateGenerator(Workload.Batches, new KeySequence(keys)).PreloadAsync(keys);

    public LoadGenerator CreateGenerator(Workload workload, KeySequence keys)
    {
        var lines = workload.OperationsPerRequest;
        var requests = workload == Workload.Batches ? LoadRequests.CreateBatchFactory(keys, lines)
            : workload == Workload.BatchedGets ? LoadRequests.CreateGetBatchFactory(keys, lines)
            : workload == Workload.Gets ? LoadRequests.CreateGetFactory(keys)
            : LoadRequests.CreatePutFactory(keys);
        return new LoadGenerator(Cluster.Nodes[0].ClientAddress.Port, requests)
        {
            Workload = workload,
            ReadResponse = lines > 1 ? HttpResponses.ReadBatch : HttpResponses.ReadSingle,
        };
    }

    /// <summary>Lists the size of each node's files.</summary>
    public string DescribeDiskUse() => FormatMebibytes(Cluster.Nodes.Select(node =>
        new DirectoryInfo(Path.Combine(Cluster.DataFolder, node.Id)).EnumerateFiles("*", SearchOption.AllDirectories)
            .Sum(file => file.Exists ? file.Length : 0) / BytesPerMebibyte));

    /// <summary>Lists each node's current resident memory, and its peak since the process started.</summary>
    public string DescribeMemory() => GetResidentMebibytes() is null
        ? "not available on this system"
        : $"{FormatMebibytes(ReadMebibytes("VmRSS:"))} resident, peak {FormatMebibytes(ReadMebibytes("VmHWM:"))}";

    /// <summary>Returns the largest resident memory of a node, or null if the system does not report it.</summary>
    public double? GetResidentMebibytes() => OperatingSystem.IsLinux() ? ReadMebibytes("VmRSS:").Max() : null;

    /// <summary>Kills and restarts the last node, and returns the median time from launch to ready.</summary>
    public async Task<double> MeasureStartupSecondsAsync()
    {
        var (node, seconds) = (Cluster.Nodes[^1], new List<double>());
        for (var start = 0; start < RestartCount; start++)
        {
            await node.KillAsync();
            var watch = Stopwatch.StartNew();
            await node.StartAsync();
            seconds.Add(watch.Elapsed.TotalSeconds);
        }

        return PairedRounds.GetMedian(seconds);
    }

    public void Dispose() => _cluster?.Dispose();

    private IEnumerable<double> ReadMebibytes(string field) => ProcessIds.Select(process =>
    {
        var line = File.ReadLines($"/proc/{process}/status").First(
            text => text.StartsWith(field, StringComparison.Ordinal));
        return double.Parse(line[field.Length..^"kB".Length], CultureInfo.InvariantCulture) / 1024;
    });

    private static string FormatMebibytes(IEnumerable<double> sizes) =>
        $"{string.Join(" / ", sizes.Select(size => $"{size:N0}"))} MiB";
}
