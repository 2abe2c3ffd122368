using System.Diagnostics;
using System.Net;
using System.Text.Json;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Benchmarks.Serving.Overload;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Cli.Admin;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Benchmarks.Serving.Recovery;

/// <summary>A running cluster whose last founder fails, and which new nodes join. Disposing it stops them.</summary>
/// <param name="settings">The founders' additional options, which new nodes get too.</param>
internal sealed class RecoveryCluster(RealCluster founders, string[] settings) : IDisposable
{
    public const int DelayMilliseconds = 10;

    private static readonly HttpClient Http = new();
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);

    // This is the default timeout of 'admin wait', and the longest duration of a fault.
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(10);

    private readonly List<RealNode> _nodes = [.. founders.Nodes];

    /// <summary>The node that receives every client request.</summary>
    public RealNode Entry => founders.Nodes[0];

    public RealNode Failing => founders.Nodes[^1];

    private IEnumerable<RealNode> Running => _nodes.Where(node => node.IsUp);

    public TimeSpan GetCpuTime() =>
        TimeSpan.FromTicks(ReadProcesses(process => process.TotalProcessorTime.Ticks).Sum());

    public long GetPeakBytes() => ReadProcesses(process => process.PeakWorkingSet64).Max();

    /// <summary>Kills the failing node, and deletes its data.</summary>
    public async Task LoseDiskAsync()
    {
        await Failing.KillAsync();
        Directory.Delete(Path.Combine(founders.DataFolder, Failing.Id), recursive: true);
    }

    /// <summary>Returns a new node, which joins the cluster when it is started.</summary>
    public RealNode AddNode()
    {
        var ports = FreePorts.FindConsecutive(2);
        var seeds = founders.Nodes.Select(node => node.ClientAddress.GetLeftPart(UriPartial.Authority));
        string[] arguments =
        [
            $"--node-port={ports[1]}", $"--data={founders.DataFolder}", $"--seeds={string.Join(',', seeds)}",
            "--Logging:LogLevel:Default=Warning", .. settings,
        ];
        _nodes.Add(new RealNode($"node-{_nodes.Count + 1}", ports[0], arguments) { AssemblyPath = Entry.AssemblyPath });
        return _nodes[^1];
    }

    /// <summary>Delays every message between nodes once, including those of a node that is about to start.</summary>
    /// <returns>A function that ends the delay.</returns>
    public async Task<Func<Task>> DelayLinksAsync(RealNode starting)
    {
        var faults = new List<Uri>();
        foreach (var node in Running)
        {
            // A node has no faults when it starts, so its peers delay its messages as they receive them.
            foreach (var sender in new[] { node.Id, starting.Id })
            {
                var link = new { from = sender, delay = $"{DelayMilliseconds}ms" };
                using var response = await Http.PostAsJsonAsync(
                    new Uri(node.ClientAddress, "/api/v1/faults"),
                    new { id = sender, @for = $"{MaxWait.TotalSeconds}s", link });
                response.EnsureSuccessStatusCode();
                faults.Add(new Uri(node.ClientAddress, $"/api/v1/faults/{sender}"));
            }
        }

        return () => Task.WhenAll(faults.Select(async fault =>
        {
            using var response = await Http.DeleteAsync(fault);
            response.EnsureSuccessStatusCode();
        }));
    }

    /// <summary>Waits until 'admin wait' would succeed on a node.</summary>
    public static async Task WaitUntilRecoveredAsync(RealNode node)
    {
        var watch = Stopwatch.StartNew();
        while (await FindReasonToWaitAsync(node) is { } reason)
        {
            await (watch.Elapsed < MaxWait
                ? Task.Delay(PollInterval)
                : throw new InvalidOperationException($"After {MaxWait.TotalMinutes} minutes: {reason}"));
        }
    }

    /// <summary>Keeps the replication that a write leaves behind out of the next measurement.</summary>
    public async Task SettleAsync()
    {
        await ClusterMetrics.WaitForHandoffAsync(founders, MaxWait);
        await WaitUntilRecoveredAsync(Entry);
    }

    public void Dispose() => _nodes.ForEach(node => node.Dispose());

    private static async Task<string?> FindReasonToWaitAsync(RealNode node)
    {
        try
        {
            var status = await Http.GetStringAsync(new Uri(node.ClientAddress, "/api/v1/status?fresh=true"));
            var outcome = WaitOutcome.FromStatus(JsonElement.Parse(status));
            return outcome.ExitCode == ExitCodes.Success ? null : outcome.Message;
        }
        catch (HttpRequestException error) when (error.StatusCode >= HttpStatusCode.InternalServerError)
        {
            return error.Message;
        }
    }

    private IEnumerable<long> ReadProcesses(Func<Process, long> read) => Running.Select(node =>
    {
        using var process = Process.GetProcessById(node.ProcessId);
        return read(process);
    });
}
