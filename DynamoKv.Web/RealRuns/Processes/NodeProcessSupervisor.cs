using DynamoKv.Web.Hosting;

namespace DynamoKv.Web.RealRuns.Processes;

/// <summary>Owns every process of a real run, and reports the first unexpected exit or a full disk.</summary>
internal sealed class NodeProcessSupervisor : IAsyncDisposable
{
    public static readonly TimeSpan DiskCheckInterval = TimeSpan.FromMilliseconds(250);
    public static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(30);

    /// <summary>Appears in the errors of both <see cref="PortAvailability"/> and Kestrel.</summary>
    private const string PortInUsePhrase = "already in use";

    private const int KilledExitCode = 128 + 9;

    private readonly ScenarioMachine _machine;
    private readonly RealRunFolder _folder;
    private readonly ITimer _diskCheck;
    private readonly TaskCompletionSource _failure = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Lock _gate = new();
    private readonly List<(NodeId Node, INodeProcess Process)> _processes = [];
    private readonly HashSet<INodeProcess> _expectedExits = [];

    public NodeProcessSupervisor(ScenarioMachine machine, RealRunFolder folder)
    {
        (_machine, _folder) = (machine, folder);
        _diskCheck = machine.Time.CreateTimer(
            _ => Fail(folder.CheckFreeSpace()), null, DiskCheckInterval, DiskCheckInterval);
    }

    public Task Failure => _failure.Task;

    /// <summary>True if a node exited because another program had taken one of its ports.</summary>
    public bool HasLostPort { get; private set; }

    public async Task<INodeProcess> StartAsync(ScenarioNodeArguments arguments)
    {
        var process = await _machine.StartProcess(arguments);
        lock (_gate)
        {
            _processes.Add((arguments.Node, process));
        }

        _ = ReportUnexpectedExitAsync(arguments, process);
        return process;
    }

    public Task KillAsync(INodeProcess process)
    {
        ExpectExit(process);
        process.Kill();
        return process.Exit;
    }

    /// <summary>Stops some processes gracefully, all at the same time, and kills the rest.</summary>
    public async Task StopAllAsync(IReadOnlyCollection<INodeProcess> graceful)
    {
        await _diskCheck.DisposeAsync();
        (NodeId Node, INodeProcess Process)[] processes;
        lock (_gate)
        {
            processes = [.. _processes.Where(one => !one.Process.Exit.IsCompleted)];
        }

        await Task.WhenAll(processes.Select(
            one => graceful.Contains(one.Process) ? StopAsync(one.Node, one.Process) : KillAsync(one.Process)));
    }

    public async ValueTask DisposeAsync()
    {
        await StopAllAsync([]);
        _processes.ForEach(one => one.Process.Dispose());
        _processes.Clear();
    }

    private static string FormatOutput(INodeProcess process) =>
        process.RecentOutput.Trim() is { Length: > 0 } output ? $" Its last output was:\n{output}" : "";

    private async Task StopAsync(NodeId node, INodeProcess process)
    {
        ExpectExit(process);
        process.RequestStop();
        var exit = process.Exit.WaitAsync(StopTimeout, _machine.Time);
        await ((Task)exit).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (exit is not { IsCompletedSuccessfully: true, Result: 0 })
        {
            await KillAsync(process);
            Fail(_folder.CheckFreeSpace() ?? new RealRunException(
                $"Node {node} did not shut down cleanly, so its last events may be missing. Run the scenario again."
                + FormatOutput(process)));
        }
    }

    private void ExpectExit(INodeProcess process)
    {
        lock (_gate)
        {
            if (!process.Exit.IsCompleted)
            {
                _expectedExits.Add(process);
            }
        }
    }

    private async Task ReportUnexpectedExitAsync(ScenarioNodeArguments node, INodeProcess process)
    {
        var exitCode = await process.Exit;
        lock (_gate)
        {
            if (_expectedExits.Contains(process))
            {
                return;
            }
        }

        if (process.RecentOutput.Contains(PortInUsePhrase, StringComparison.Ordinal))
        {
            HasLostPort = true;
            var remedy = _machine.FirstPort is null ? "run the scenario again" : "change --first-port";
            Fail(new RealRunException(
                $"Node {node.Node} cannot start, because another program is using port {node.Port} or "
                + $"{node.NodePort}. Stop that program, or {remedy} to use different ports."));
            return;
        }

        var cause = exitCode == KilledExitCode
            ? " Another program killed it, or the machine ran out of memory. Check the free memory, and run again."
            : "";
        Fail(_folder.CheckFreeSpace() ?? new RealRunException(
            $"Node {node.Node} exited unexpectedly with exit code {exitCode}.{cause}{FormatOutput(process)}"));
    }

    private void Fail(RealRunException? error)
    {
        if (error is not null)
        {
            _failure.TrySetException(error);
        }
    }
}
