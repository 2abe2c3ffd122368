using DynamoKv.Web.Hosting;

namespace DynamoKv.Web.RealRuns.Processes;

/// <summary>One node of a real run, across its incarnations. The caller runs one action at a time.</summary>
/// <param name="arguments">The arguments of every incarnation, which adds its number to the trace file's name.</param>
internal sealed class ScenarioClusterNode(ScenarioNodeArguments arguments, NodeProcessSupervisor supervisor)
{
    private readonly Queue<(INodeProcess Process, string TraceFile)> _standbys = new();
    private volatile INodeProcess? _process;
    private volatile bool _isPaused;
    private ScenarioNodeArguments _arguments = arguments;
    private int _processCount;

    public NodeId Id => _arguments.Node;

    public Uri Address { get; } = new(FormatAddress(arguments.Port));

    public string DataFolder => Path.Combine(_arguments.DataFolder, Id.Value);

    /// <summary>The trace files of the incarnations that have started.</summary>
    public ImmutableArray<string> TraceFiles { get; private set; } = [];

    /// <summary>The process, or null if the node is starting, crashed or paused.</summary>
    public INodeProcess? RunningProcess =>
        _process is { Exit.IsCompleted: false } process && !_isPaused ? process : null;

    /// <summary>The last action that was requested for this node.</summary>
    public Task LastAction { get; set; } = Task.CompletedTask;

    public static string FormatAddress(int port) => $"http://127.0.0.1:{port}";

    /// <summary>Starts a process for a later incarnation, which will wait at the start gate.</summary>
    public async Task<INodeProcess> AddStandbyAsync()
    {
        var standby = await LaunchAsync(waitsAtGate: true);
        _standbys.Enqueue(standby);
        return standby.Process;
    }

    /// <summary>Sets the tokens and the rack. Standbys that were started with other values remain unused.</summary>
    public void PrepareToJoinAs(RingMember member)
    {
        if ((_arguments.Tokens, _arguments.Rack) != (member.Tokens, member.Rack))
        {
            _arguments = _arguments with { Tokens = member.Tokens, Rack = member.Rack };
            _standbys.Clear();
        }
    }

    /// <summary>Starts the next incarnation from a standby, or from a new process if no standby is left.</summary>
    public async Task StartAsync(Func<Task> waitUntilStarted)
    {
        if (_process is not null)
        {
            return;
        }

        var (process, traceFile) =
            _standbys.TryDequeue(out var standby) ? standby : await LaunchAsync(waitsAtGate: false);
        try
        {
            process.OpenGate();
            await waitUntilStarted();
        }
        catch
        {
            await supervisor.KillAsync(process);
            throw;
        }

        TraceFiles = TraceFiles.Add(traceFile);
        _process = process;
    }

    public async Task CrashAsync(bool loseDisk)
    {
        if (_process is { } process)
        {
            (_process, _isPaused) = (null, false);
            await supervisor.KillAsync(process);
        }

        if (loseDisk && Directory.Exists(DataFolder))
        {
            Directory.Delete(DataFolder, recursive: true);
        }
    }

    public Task PauseAsync()
    {
        if (RunningProcess is { } process)
        {
            process.Pause();
            _isPaused = true;
        }

        return Task.CompletedTask;
    }

    public Task ResumeAsync()
    {
        if (_isPaused)
        {
            _process!.Resume();
            _isPaused = false;
        }

        return Task.CompletedTask;
    }

    private async Task<(INodeProcess Process, string TraceFile)> LaunchAsync(bool waitsAtGate)
    {
        var next = _arguments with
        {
            TraceFile = $"{_arguments.TraceFile}.{++_processCount}",
            WaitsAtStartGate = waitsAtGate,
        };
        return (await supervisor.StartAsync(next), next.TraceFile);
    }
}
