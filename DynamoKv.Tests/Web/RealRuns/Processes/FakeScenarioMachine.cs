using System.Collections.Concurrent;
using System.Net;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Tests.RealRuns.Processes;

/// <summary>A machine with fake processes, ports, disk space and time, and a real temporary folder.</summary>
internal sealed class FakeScenarioMachine : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private int _nextPort = 1_000;

    public ManualTimeProvider Time { get; } = new();

    public string Folder => _folder.Path;

    public MachineCapacity Capacity { get; set; } = new(CpuCount: 2, FreeMemoryBytes: 8L << 30);

    public long FreeDiskBytes { get; set; } = 1L << 30;

    /// <summary>The number of members that every node reports as up.</summary>
    public int AliveMembers { get; set; } = int.MaxValue;

    /// <summary>If set, membership changes fail with this error.</summary>
    public string? MembershipError { get; set; }

    public Action<FakeNodeProcess> OnLaunch { get; set; } = _ => { };

    public ConcurrentQueue<FakeNodeProcess> Launched { get; } = [];

    /// <summary>The accepted membership changes, each as "receiving node, path, body".</summary>
    public ConcurrentQueue<string> Changes { get; } = [];

    public ScenarioMachine Parts => new()
    {
        Time = Time,
        TemporaryFolder = Folder,
        MeasureCapacity = () => Capacity,
        GetFreeDiskBytes = _ => FreeDiskBytes,
        FindPorts = count => [.. Enumerable.Range(Interlocked.Add(ref _nextPort, count) - count, count)],
        CreateHttpHandler = () => new Handler(this),
        StartProcess = arguments =>
        {
            var process = new FakeNodeProcess(arguments);
            OnLaunch(process);
            Launched.Enqueue(process);
            return Task.FromResult<INodeProcess>(process);
        },
    };

    public Task<ScenarioCluster> StartAsync(ScenarioFile file, params NodeId[] expectedStarts) =>
        ScenarioCluster.StartAsync(file, 7, expectedStarts, Parts, TestContext.Current.CancellationToken);

    public FakeNodeProcess GetRunning(NodeId node) =>
        Assert.Single(Launched, process => process.Arguments.Node == node && IsRunning(process));

    /// <summary>Advances the time in large steps until the task completes.</summary>
    public async Task AdvanceUntilAsync(Task task)
    {
        while (!task.IsCompleted)
        {
            TestContext.Current.CancellationToken.ThrowIfCancellationRequested();
            Time.Advance(TimeSpan.FromSeconds(10));
            await Task.Yield();
        }

        await task;
    }

    public void AssertNothingIsLeft()
    {
        Assert.All(Launched, process => Assert.NotNull(process.ExitCode));
        Assert.Empty(Directory.GetFileSystemEntries(Folder));
    }

    public void Dispose() => _folder.Dispose();

    private static bool IsRunning(FakeNodeProcess process) => process is { HasPassedGate: true, ExitCode: null };

    private sealed class Handler(FakeScenarioMachine machine) : HttpMessageHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var address = request.RequestUri!;
            var node = machine.Launched.FirstOrDefault(one => one.Arguments.Port == address.Port && IsRunning(one))
                ?? throw new HttpRequestException("Connection refused.");
            if (request.Content is { } content)
            {
                if (machine.MembershipError is { } error
                    && address.AbsolutePath.StartsWith("/gossip", StringComparison.Ordinal))
                {
                    return new(HttpStatusCode.Conflict) { Content = JsonContent.Create(new { error }) };
                }

                var body = await content.ReadAsStringAsync(cancellationToken);
                machine.Changes.Enqueue($"{node.Arguments.Node} {address.AbsolutePath} {body}");
            }

            return new() { Content = JsonContent.Create(new { alive_members = machine.AliveMembers }) };
        }
    }
}
