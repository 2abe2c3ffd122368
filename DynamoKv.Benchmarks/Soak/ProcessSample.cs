using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Benchmarks.Soak;

/// <summary>The resource usage of a node process at one point in a soak test.</summary>
/// <param name="ElapsedMinutes">The minutes since the test started.</param>
/// <param name="Node">The node ID.</param>
/// <param name="ResidentBytes">The resident set size.</param>
/// <param name="Handles">The number of open files, sockets and pipes.</param>
/// <param name="Threads">The number of threads.</param>
/// <param name="DiskBytes">The total size of the node's data files.</param>
/// <param name="InFlightRequests">The number of client requests in flight across all nodes.</param>
public sealed record ProcessSample(double ElapsedMinutes, string Node, long ResidentBytes, int Handles, int Threads, long DiskBytes, int InFlightRequests)
{
    private const int PageSizeBytes = 4_096;

    /// <summary>Samples the resource usage of a node's process from /proc (Linux only).</summary>
    public static ProcessSample Capture(RealNode node, string folder, double minute, int inFlightRequests)
    {
        var procPath = $"/proc/{node.ProcessId.ToString(CultureInfo.InvariantCulture)}";
        var pages = long.Parse(File.ReadAllText(procPath + "/statm").Split(' ')[1], CultureInfo.InvariantCulture);
        return new ProcessSample(
            minute, node.Id, pages * PageSizeBytes, Directory.EnumerateFileSystemEntries(procPath + "/fd").Count(), Directory.EnumerateDirectories(procPath + "/task").Count(),
            new DirectoryInfo(Path.Combine(folder, node.Id)).EnumerateFiles("*", SearchOption.AllDirectories)
                .Sum(file => file.Exists ? file.Length : 0),
            inFlightRequests);
    }

    /// <inheritdoc/>
    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture,
        $"{ElapsedMinutes,6:0.0} min  {Node}  {ResidentBytes / 1_048_576.0,7:0.0} MiB  {Handles,4} handles  {Threads,3} threads  "
        + $"{DiskBytes / 1_048_576.0,7:0.0} MiB on disk  {InFlightRequests,3} open requests");
}
