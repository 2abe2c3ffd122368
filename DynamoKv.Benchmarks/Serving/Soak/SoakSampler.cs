using System.Diagnostics;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Benchmarks.Soak;

namespace DynamoKv.Benchmarks.Serving.Soak;

/// <summary>Samples the nodes' resources and the workloads' latency, and reports whether they level off.</summary>
internal sealed class SoakSampler(TextWriter writer, RealCluster cluster, IReadOnlyList<SoakClient> clients)
{
    private const double Mebibyte = 1 << 20;
    private const long HeapAllowanceBytes = 48 << 20;
    private const long RowAllowance = 1_000;
    private const long LatencyAllowanceMicroseconds = 10_000;

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly List<Sample> _samples = [];
    private readonly Func<ProcessCpuUsage> _getCpuUsage =
        ProcessCpuUsage.StartMeasuring([.. cluster.Nodes.Select(node => node.ProcessId)]);

    private (double Seconds, double CpuSeconds) _previous;

    private (string Name, Func<Sample, double> Of)[] Columns =>
    [
        ("disk MiB", sample => sample.Nodes.Max(node => node.Process.DiskBytes) / Mebibyte),
        ("RSS MiB", sample => sample.Nodes.Max(node => node.Process.ResidentBytes) / Mebibyte),
        ("heap MiB", sample => sample.Nodes.Max(node => node.HeapBytes) / Mebibyte),
        ("handles", sample => sample.Nodes.Max(node => node.Process.Handles)),
        ("threads", sample => sample.Nodes.Max(node => node.Process.Threads)),
        ("rows", sample => sample.Nodes.Max(node => node.Rows)),
        .. clients.Select((client, index) =>
            ($"{client.Name} p99", (Func<Sample, double>)(sample => sample.P99Microseconds[index] / 1_000.0))),
        ("requests/s", sample => sample.RequestsPerSecond),
        ("CPU %", sample => sample.Cores * 100),
    ];

    public void WriteHeader()
    {
        writer.WriteLine("Resources are the maximum over the nodes, and p99 is in milliseconds. "
            + "CPU is the sum over the nodes, in percent of one core.");
        writer.WriteLine($"{"minute",-12}{string.Concat(Columns.Select(column => $"  {column.Name}"))}");
    }

    /// <summary>Takes a sample and prints it.</summary>
    public async Task SampleAsync()
    {
        var (elapsed, nodes, cpuSeconds) = (_clock.Elapsed, new List<NodeUsage>(), _getCpuUsage().CpuSeconds);
        var latencies = clients.Select(client => client.TakeLatencies()).ToList();
        var seconds = elapsed.TotalSeconds - _previous.Seconds;
        foreach (var node in cluster.Nodes)
        {
            var metrics = await ScrapedMetrics.ScrapeAsync([node.ClientAddress]);
            var openRequests = (int)metrics["dynamokv_host_requests_open"];
            nodes.Add(new NodeUsage(
                ProcessSample.Capture(node, cluster.DataFolder, elapsed.TotalMinutes, openRequests),
                (long)metrics["dynamokv_process_heap_bytes"], (long)metrics["dynamokv_storage_keys"]));
        }

        var sample = new Sample(
            nodes, [.. latencies.Select(GetP99)], latencies.Sum(list => list.Count) / seconds,
            (cpuSeconds - _previous.CpuSeconds) / seconds);
        _previous = (elapsed.TotalSeconds, cpuSeconds);
        _samples.Add(sample);
        WriteRow($"{elapsed.TotalMinutes:0.0}", column => column(sample));

        // A workload that completed no request has waited for the whole interval.
        long GetP99(List<TimeSpan> sorted) =>
            (long)(sorted.Count == 0 ? seconds * 1e6 : sorted[sorted.Count * 99 / 100].TotalMicroseconds);
    }

    /// <summary>Prints the medians of the quarters after the warm-up.</summary>
    public void WriteSummary()
    {
        writer.WriteLine("Medians:");
        for (var quarter = 1; quarter < 4; quarter++)
        {
            WriteRow(
                $"quarter {quarter + 1}",
                column => ResourceGrowthDetector.GetQuarterMedian([.. _samples.Select(column)], quarter));
        }
    }

    /// <summary>Returns one message for each resource of a node and each workload's latency that grew.</summary>
    public IEnumerable<string> FindGrowth() =>
    [
        .. ResourceGrowthDetector.FindGrowth(_samples.SelectMany(sample => sample.Nodes).Select(node => node.Process)),
        .. cluster.Nodes.SelectMany((node, index) => FindGrowth(
            node.Id, "bytes of managed heap", sample => sample.Nodes[index].HeapBytes, HeapAllowanceBytes)),
        .. cluster.Nodes.SelectMany((node, index) => FindGrowth(
            node.Id, "rows", sample => sample.Nodes[index].Rows, RowAllowance)),
        .. clients.SelectMany((client, index) => FindGrowth(
            $"The {client.Name} p99", "microseconds", sample => sample.P99Microseconds[index],
            LatencyAllowanceMicroseconds)),
    ];

    private IEnumerable<string> FindGrowth(string subject, string unit, Func<Sample, long> select, long allowance) =>
        ResourceGrowthDetector.FindGrowth(subject, unit, [.. _samples.Select(select)], allowance);

    private void WriteRow(string label, Func<Func<Sample, double>, double> evaluate) => writer.WriteLine(
        $"{label,-12}{string.Concat(Columns.Select(one => $"{evaluate(one.Of):N0}".PadLeft(one.Name.Length + 2)))}");

    private sealed record NodeUsage(ProcessSample Process, long HeapBytes, long Rows);

    private sealed record Sample(List<NodeUsage> Nodes, long[] P99Microseconds, double RequestsPerSecond, double Cores);
}
