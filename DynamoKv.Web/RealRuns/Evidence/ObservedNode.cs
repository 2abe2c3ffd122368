using DynamoKv.Web.Hosting;
using DynamoKv.Web.Live.Tracing;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Web.RealRuns.Evidence;

/// <summary>The trace and the disk that one node of a real run left behind.</summary>
/// <param name="Events">The events of all incarnations in order. Times before time zero are negative.</param>
/// <param name="Disk">The node's data, or null if <see cref="DiskProblem"/> explains why it is unknown.</param>
internal sealed record ObservedNode(NodeId Id, IReadOnlyList<MemberTraceEvent> Events, StoppedNodeDisk? Disk)
{
    /// <summary>The most trace events that are evaluated for a run. The nodes get equal shares.</summary>
    public const int MaxEventsPerRun = 1_000_000;

    /// <summary>The most bytes of trace files that are read for a run. The nodes get equal shares.</summary>
    public const long MaxTraceBytesPerRun = 512L << 20;

    /// <summary>A sentence that explains why the trace ends early, or null if the trace is complete.</summary>
    public string? TraceProblem { get; init; }

    /// <summary>A sentence that explains why the database could not be read, or null if it was read.</summary>
    public string? DiskProblem { get; init; }

    /// <summary>Reads the files of a stopped cluster. An unreadable file is reported in the result.</summary>
    public static ImmutableArray<ObservedNode> ReadAll(IScenarioCluster cluster, RealRunClock clock) =>
    [
        .. cluster.Nodes.Select(node => Read(
            node, cluster.TraceFilesOf(node), cluster.DataFolderOf(node), clock,
            (MaxEventsPerRun / cluster.Nodes.Count, MaxTraceBytesPerRun / cluster.Nodes.Count))),
    ];

    /// <summary>Reads one node's files. A trace file that exceeds the limit is truncated on disk.</summary>
    public static ObservedNode Read(
        NodeId node, IEnumerable<string> traceFiles, string dataFolder, RealRunClock clock,
        (int Events, long Bytes) limit)
    {
        List<MemberTraceEvent> events = [];
        var observed = new ObservedNode(node, events, Disk: null).WithDisk(dataFolder);
        try
        {
            var bytesLeft = limit.Bytes;
            foreach (var file in traceFiles.Where(File.Exists))
            {
                bytesLeft -= TruncateTo(file, bytesLeft);
                var traced = NodeTraceFile.Read(file).Events;
                var isOverLimit = bytesLeft < 0 || events.Count + traced.Count > limit.Events;
                events.AddRange(traced.Take(limit.Events - events.Count)
                    .Select(one => new MemberTraceEvent(node, clock.FromTimestamp(one.Timestamp), one.Event)));
                if (isOverLimit)
                {
                    return observed with { TraceProblem = DescribeLimit(node, limit) };
                }
            }

            return observed;
        }
        catch (Exception problem) when (problem is InvalidDataException or IOException or UnauthorizedAccessException)
        {
            return observed with { TraceProblem = $"The trace of node {node} could not be read: {problem.Message}" };
        }
    }

    // A file is read into memory as a whole, and may end in the middle of a record. Returns the original length.
    private static long TruncateTo(string file, long maxBytes)
    {
        var length = new FileInfo(file).Length;
        if (length > maxBytes)
        {
            using var stream = File.OpenWrite(file);
            stream.SetLength(maxBytes);
        }

        return length;
    }

    private static string DescribeLimit(NodeId node, (int Events, long Bytes) limit) => string.Create(
        CultureInfo.InvariantCulture,
        $"The trace of node {node} exceeds its limit of {limit.Events:N0} events or {limit.Bytes >> 20:N0} MiB. "
        + $"Shorten the scenario or lower its request rate.");

    private ObservedNode WithDisk(string dataFolder)
    {
        try
        {
            return this with { Disk = StoppedNodeDisk.Read(Id, dataFolder) };
        }
        catch (Exception problem) when (problem is StoreFailedException or StoreFullException or StoreRefusedException
            or FormatException or IOException or UnauthorizedAccessException)
        {
            return this with { DiskProblem = $"The database of node {Id} could not be read: {problem.Message}" };
        }
    }
}
