using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Processes;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Tests.RealRuns.Processes;

/// <summary>Takes real node processes through their whole life cycle.</summary>
[Collection(ProcessCollection.Name)]
public sealed class ScenarioClusterProcessTests
{
    private const string Scenario = """
        dynamokv: 1
        name: life-cycle
        cluster: { nodes: [A], quorum: { n: 1, r: 1, w: 1 } }
        """;

    private static readonly NodeId A = new("A"), B = new("B");

    [Fact]
    public async Task Survives_a_taken_port_and_joins_crashes_pauses_and_stops_real_nodes()
    {
        Requires.Linux("the /proc file system");
        var token = TestContext.Current.CancellationToken;
        var file = ScenarioReader.Require(Scenario);
        using var folder = new TemporaryFolder();
        var taken = FreePorts.FindConsecutive(4);
        using var otherProgram = new TcpListener(IPAddress.Loopback, taken[0]);
        otherProgram.Start();
        var offered = new ConcurrentQueue<int[]>([taken]);
        var machine = new ScenarioMachine
        {
            TemporaryFolder = folder.Path,
            MeasureCapacity = () => new(CpuCount: 2, FreeMemoryBytes: 1L << 30),
            FindPorts = count => offered.TryDequeue(out var ports) ? ports : FreePorts.FindConsecutive(count),
        };

        await using (var cluster = await ScenarioCluster.StartAsync(file, 1, [], machine, token))
        {
            Assert.NotEqual(taken[0], cluster.AddressOf(A).Port);
            var founder = Assert.Single(FindProcesses(folder.Path));
            Assert.Equal(founder.Id, founder.Group); // The terminal sends Ctrl+C to the runner's group only.

            await cluster.JoinAsync(new RingMember(B, 8), token);
            await cluster.CrashAsync(B, loseDisk: true, token);
            Assert.False(Directory.Exists(cluster.DataFolderOf(B)));
            await cluster.PauseAsync(A, token);
            await Eventually.AssertAsync(
                () => Task.FromResult(FindProcesses(folder.Path) is [{ State: "T" }]), "node A is stopped");
            await cluster.ResumeAsync(A, token);
            await cluster.StopAsync();

            Assert.Empty(FindProcesses(folder.Path));
            Assert.False(cluster.Failure.IsCompleted, cluster.Failure.Exception?.Message);
            Assert.True(File.Exists(Path.Combine(cluster.DataFolderOf(A), "replica.db")));
            Assert.True(File.Exists(Assert.Single(cluster.TraceFilesOf(A))));
        }

        Assert.Empty(Directory.GetFileSystemEntries(folder.Path));
    }

    [Fact]
    public async Task A_paused_node_does_not_outlive_a_killed_runner()
    {
        Requires.Linux("the /proc file system");
        const PosixSignal Stop = (PosixSignal)19;
        using var folder = new TemporaryFolder();
        await File.WriteAllTextAsync(
            Path.Combine(folder.Path, "one.yaml"), Scenario, TestContext.Current.CancellationToken);
        var start = ProgramStartInfo.Create(["run", "one.yaml", "--real"]);
        start.WorkingDirectory = start.Environment["TMPDIR"] = folder.Path;
        using var runner = new ChildProcess(Process.Start(start)!, _ => { });
        await Eventually.AssertAsync(() => Task.FromResult(FindProcesses(folder.Path) is [_]), "the node has started");
        var id = int.Parse(FindProcesses(folder.Path)[0].Id, CultureInfo.InvariantCulture);
        using var node = Process.GetProcessById(id);
        try
        {
            node.Signal(Stop);
            await Eventually.AssertAsync(
                () => Task.FromResult(FindProcesses(folder.Path) is [{ State: "T" }]), "the node is stopped");

            runner.Kill();

            await Eventually.AssertAsync(() => Task.FromResult(FindProcesses(folder.Path) is []), "the node has ended");
        }
        finally
        {
            node.Kill();
        }
    }

    /// <summary>Returns the processes whose command line contains the name of the folder.</summary>
    private static List<(string Id, string State, string Group)> FindProcesses(string folder)
    {
        var found = new List<(string, string, string)>();
        foreach (var process in Directory.GetDirectories("/proc"))
        {
            try
            {
                if (File.ReadAllText($"{process}/cmdline").Contains(Path.GetFileName(folder), StringComparison.Ordinal))
                {
                    var fields = File.ReadAllText($"{process}/stat").Split(") ")[^1].Split(' ');
                    found.Add((Path.GetFileName(process), fields[0], fields[2]));
                }
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                // The entry is not a process, or the process has exited.
            }
        }

        return found;
    }
}
