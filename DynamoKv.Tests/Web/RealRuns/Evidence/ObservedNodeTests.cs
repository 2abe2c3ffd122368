using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Hosting.ScenarioNodes;
using DynamoKv.Web.RealRuns;
using DynamoKv.Web.RealRuns.Evidence;
using DynamoKv.Web.RealRuns.Workloads;

namespace DynamoKv.Tests.RealRuns.Evidence;

/// <summary>Reads the trace files and the database that a stopped node left behind.</summary>
public sealed class ObservedNodeTests : IDisposable
{
    private static readonly NodeId A = new("A");
    private static readonly NodeId B = new("B");

    private readonly TemporaryFolder _folder = new();

    private string DataFolder => Path.Combine(_folder.Path, A.Value);

    [Fact]
    public void Reads_rows_and_hints_without_the_warm_up_keys()
    {
        var dot = new Dot(new VersionActor(A, 1), 1);
        var row = SiblingSet.Of([new Sibling(dot, VectorClock.Empty, "x"u8.ToArray(), "text/plain", default, false)]);
        using (var stores = new SqliteStoreFactory(_folder.Path))
        {
            var store = stores.Open(A);
            foreach (var key in new[] { Key.Of("cart"), WarmUpKeys.Create(1) })
            {
                store.Write(key, row);
                store.WriteHint(new Hint(B, key, row, Instant.Zero));
            }

            store.Commit();
        }

        var disk = Read([]).Disk!.Data;

        Assert.Equal(KeyValuePair.Create(Key.Of("cart"), row), Assert.Single(disk.Rows));
        Assert.Equal(Key.Of("cart"), Assert.Single(disk.Hints).Key);
    }

    [Fact]
    public void Reads_every_incarnation_and_treats_a_lost_disk_as_empty()
    {
        var node = Read([WriteTrace("first", 2), WriteTrace("second", 3), Path.Combine(_folder.Path, "missing")]);

        Assert.Equal(5, node.Events.Count);
        Assert.Null(node.TraceProblem);
        Assert.Empty(node.Disk!.Data.Rows);
    }

    [Fact]
    public void Reports_a_damaged_database_and_a_damaged_trace()
    {
        Directory.CreateDirectory(DataFolder);
        File.WriteAllText(Path.Combine(DataFolder, "replica.db"), new string('x', 8192));
        var trace = Path.Combine(_folder.Path, "trace");
        File.WriteAllText(trace, "not JSON\n{}\n");

        var node = Read([trace]);

        Assert.Null(node.Disk);
        Assert.StartsWith("The database of node A could not be read", node.DiskProblem);
        Assert.StartsWith("The trace of node A could not be read", node.TraceProblem);
    }

    [Fact]
    [Limit("Traces evaluated per real run")]
    public void Stops_reading_a_trace_at_its_limits()
    {
        var trace = WriteTrace("trace", 10);
        var bytes = new FileInfo(trace).Length;

        var whole = Read([trace], maxEvents: 10, bytes);
        var byEvents = Read([trace], maxEvents: 9, bytes);
        var byBytes = Read([trace], maxEvents: 10, bytes - 5);

        Assert.Equal((10, null), (whole.Events.Count, whole.TraceProblem));
        Assert.All([byEvents, byBytes], node => Assert.Equal(9, node.Events.Count));
        Assert.All([byEvents, byBytes], node => Assert.Contains("exceeds its limit", node.TraceProblem));
    }

    public void Dispose() => _folder.Dispose();

    private ObservedNode Read(string[] traces, int maxEvents = 100, long maxBytes = 100_000) =>
        ObservedNode.Read(A, traces, DataFolder, new RealRunClock(TimeProvider.System), (maxEvents, maxBytes));

    private string WriteTrace(string name, int events)
    {
        var path = Path.Combine(_folder.Path, name);
        using var writer = new NodeTraceWriter(A, File.Create(path));
        for (var index = 0; index < events; index++)
        {
            writer.RecordEvent(new TraceEvent.PeerSuspected(B));
        }

        return path;
    }
}
