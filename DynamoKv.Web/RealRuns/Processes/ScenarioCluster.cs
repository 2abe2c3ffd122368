using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Web.Hosting;

namespace DynamoKv.Web.RealRuns.Processes;

/// <summary>Runs the nodes of a scenario as processes on this machine.</summary>
internal sealed class ScenarioCluster : IScenarioCluster
{
    public const int MaxStartAttempts = 3;

    /// <summary>How long a start or a membership change may take. It is generous, for overloaded machines.</summary>
    public static readonly TimeSpan StepTimeout = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan StartPollInterval = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(200);

    private readonly ImmutableArray<NodeId> _founderIds;
    private readonly ImmutableArray<JoinAction> _plannedJoins;
    private readonly ulong _seed;
    private readonly ScenarioMachine _machine;
    private readonly RealRunFolder _folder;
    private readonly NodeProcessSupervisor _supervisor;
    private readonly ScenarioNodeClient _client;
    private readonly CancellationTokenSource _stopping = new();
    private readonly Lock _gate = new();
    private ImmutableArray<(NodeId Node, string Address)> _founders = [];
    private volatile ImmutableList<ScenarioClusterNode> _nodes = [];
    private Task? _stop;

    private ScenarioCluster(ScenarioFile file, ulong seed, ScenarioMachine machine)
    {
        (_founderIds, _seed, _machine) = (file.Cluster.Nodes, seed, machine);
        var actions = file.Faults.Select(fault => (fault.What as PlannedAction.Do)?.Action);
        _plannedJoins = [.. actions.Concat(file.ManualActions.Select(step => step.Action)).OfType<JoinAction>()];
        _folder = RealRunFolder.Create(machine, ScenarioWriter.Write(file with { Sweep = [] }));
        _supervisor = new NodeProcessSupervisor(machine, _folder);
        _client = new ScenarioNodeClient(machine.CreateHttpHandler());
    }

    public IReadOnlyList<NodeId> Nodes => [.. _nodes.Where(node => !node.TraceFiles.IsEmpty).Select(node => node.Id)];

    public Task Failure => _supervisor.Failure;

    /// <summary>Starts the founders, and waits until each one is ready and sees all others as up.</summary>
    /// <param name="expectedStarts">
    /// The node of each restart and join, in time order. As far as memory allows, each one gets a standby process that
    /// has already loaded the program, so that the start is quick and takes little CPU time from the other nodes.
    /// </param>
    /// <exception cref="RealRunException">The cluster cannot start. No process or folder is left behind.</exception>
    public static async Task<ScenarioCluster> StartAsync(
        ScenarioFile file, ulong seed, IReadOnlyList<NodeId> expectedStarts, ScenarioMachine machine,
        CancellationToken cancellationToken)
    {
        NodeId[] nodes = [.. file.Cluster.Nodes.Union(expectedStarts)];
        var capacity = machine.MeasureCapacity();
        capacity.EnsureFits(nodes.Length);
        NodeId[] standbys = [.. expectedStarts.Take(capacity.GetStandbyLimit(nodes.Length))];
        for (var attempt = 1; ; attempt++)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var cluster = new ScenarioCluster(file, seed, machine);
            try
            {
                await cluster.FoundAsync(nodes, standbys, cancellationToken);
                return cluster;
            }
            catch (Exception error)
            {
                await cluster.DisposeAsync();
                // On macOS, Ctrl+C also reaches a node that was launched too recently to have left the process group.
                cancellationToken.ThrowIfCancellationRequested();
                if (error is not RealRunException || !cluster._supervisor.HasLostPort || attempt == MaxStartAttempts)
                {
                    throw;
                }
            }
        }
    }

    public Uri AddressOf(NodeId node) => Get(node).Address;

    public bool IsUp(NodeId node) => Find(node)?.RunningProcess is not null;

    public string DataFolderOf(NodeId node) => Get(node).DataFolder;

    public IReadOnlyList<string> TraceFilesOf(NodeId node) => Get(node).TraceFiles;

    public Task CrashAsync(NodeId node, bool loseDisk, CancellationToken cancellationToken) =>
        EnqueueAsync(node, (target, _) => target.CrashAsync(loseDisk), cancellationToken);

    public Task RestartAsync(NodeId node, CancellationToken cancellationToken) =>
        EnqueueAsync(node, StartNodeAsync, cancellationToken);

    public Task PauseAsync(NodeId node, CancellationToken cancellationToken) =>
        EnqueueAsync(node, (target, _) => target.PauseAsync(), cancellationToken);

    public Task ResumeAsync(NodeId node, CancellationToken cancellationToken) =>
        EnqueueAsync(node, (target, _) => target.ResumeAsync(), cancellationToken);

    public Task JoinAsync(RingMember member, CancellationToken cancellationToken) => EnqueueAsync(
        member.Id,
        async (node, token) =>
        {
            if (!node.TraceFiles.IsEmpty)
            {
                // A node that has left does not ask to join again, so an administrator must add it.
                await ChangeMembershipAsync(
                    node, "join", (via, attempt) => _client.JoinAsync(via, member, node.Address, attempt), token);
                return;
            }

            node.PrepareToJoinAs(member);
            await StartNodeAsync(node, token);
            await RetryAsync(
                $"Node {node.Id} could not join", attempt => _client.CheckReadyAsync(node.Address, attempt),
                StartPollInterval, token);
        },
        cancellationToken);

    public Task LeaveAsync(NodeId node, CancellationToken cancellationToken) => EnqueueAsync(
        node,
        (target, token) =>
            ChangeMembershipAsync(target, "leave", (via, attempt) => _client.LeaveAsync(via, node, attempt), token),
        cancellationToken);

    public Task StopAsync() => StopOnceAsync(isGraceful: true);

    public async ValueTask DisposeAsync()
    {
        await StopOnceAsync(isGraceful: false);
        await _supervisor.DisposeAsync();
        _client.Dispose();
        _folder.Dispose();
        _stopping.Dispose();
    }

    private async Task FoundAsync(NodeId[] nodes, NodeId[] standbys, CancellationToken cancellationToken)
    {
        var ports = FindPorts(nodes.Length * 2);
        _founders = [.. _founderIds.Select((id, index) => (id, ScenarioClusterNode.FormatAddress(ports[index * 2])))];
        foreach (var (index, id) in nodes.Index())
        {
            AddNode(id, ports[index * 2], ports[(index * 2) + 1]);
        }

        // The founders also wait at the gate, so that they start together and on an idle machine.
        foreach (var batch in _founderIds.Concat(standbys).Chunk(Environment.ProcessorCount * 2))
        {
            var launched = new List<(NodeId, INodeProcess)>();
            foreach (var id in batch)
            {
                launched.Add((id, await Get(id).AddStandbyAsync()));
            }

            foreach (var (id, process) in launched)
            {
                const string Problem = "The machine may be overloaded. Close other programs, or use fewer nodes.";
                await RetryAsync(
                    $"Node {id} did not start", _ => Task.FromResult(process.ReachedGate.IsCompleted ? null : Problem),
                    StartPollInterval, cancellationToken);
            }
        }

        await Task.WhenAll(_founderIds.Select(id => RestartAsync(id, cancellationToken)));
        foreach (var id in _founderIds)
        {
            await RetryAsync(
                $"Node {id} did not become ready",
                token => _client.CheckSeesAllAsync(AddressOf(id), _founderIds.Length, token),
                RetryInterval, cancellationToken);
        }
    }

    private int[] FindPorts(int count)
    {
        try
        {
            return _machine.FirstPort is { } first
                ? FreePorts.Require(first + (_nodes.Count * 2), count)
                : _machine.FindPorts(count);
        }
        catch (InvalidOperationException error)
        {
            throw new RealRunException(error.Message, error);
        }
    }

    private ScenarioClusterNode? Find(NodeId id) => _nodes.Find(node => node.Id == id);

    private ScenarioClusterNode Get(NodeId id) =>
        Find(id) ?? throw new ArgumentException($"Node {id} is not part of this run.", nameof(id));

    private ScenarioClusterNode AddNode(NodeId id, int port, int nodePort)
    {
        // Files are numbered, because node names that differ only in case would collide on some file systems.
        var path = Path.Combine(_folder.FullPath, $"node-{_nodes.Count + 1}");
        var isFounder = _founderIds.Contains(id);
        var join = isFounder ? null : _plannedJoins.FirstOrDefault(planned => planned.Node == id);
        var trace = path + ".trace";
        var arguments = new ScenarioNodeArguments(_folder.ScenarioPath, _seed, id, port, nodePort, path, trace)
        {
            Tokens = join?.Tokens,
            Rack = join?.Rack,
            Founders = isFounder ? _founders : [],
            Seeds = isFounder ? [] : [.. _founders.Select(founder => founder.Address)],
        };
        var node = new ScenarioClusterNode(arguments, _supervisor);
        _nodes = _nodes.Add(node);
        return node;
    }

    private Task EnqueueAsync(
        NodeId id, Func<ScenarioClusterNode, CancellationToken, Task> action, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            if (_stop is not null)
            {
                return Task.FromCanceled(new CancellationToken(canceled: true));
            }

            if (Find(id) is not { } node)
            {
                var ports = FindPorts(2);
                node = AddNode(id, ports[0], ports[1]);
            }

            return node.LastAction = RunAfterAsync(node.LastAction, token => action(node, token), cancellationToken);
        }
    }

    private async Task RunAfterAsync(
        Task previous, Func<CancellationToken, Task> action, CancellationToken cancellationToken)
    {
        await previous.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, _stopping.Token);
        linked.Token.ThrowIfCancellationRequested();
        try
        {
            await action(linked.Token);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw _folder.DescribeWriteError(error);
        }
    }

    private Task StartNodeAsync(ScenarioClusterNode node, CancellationToken cancellationToken) => node.StartAsync(
        () => RetryAsync(
            $"Node {node.Id} did not start", token => _client.CheckStartedAsync(node.Address, token),
            StartPollInterval, cancellationToken));

    // Like the simulator, this asks the first other node that is up. Later attempts ask the other nodes in turn.
    private Task ChangeMembershipAsync(
        ScenarioClusterNode node, string change, Func<Uri, CancellationToken, Task<string?>> send,
        CancellationToken cancellationToken)
    {
        var attempts = 0;
        return RetryAsync(
            $"Node {node.Id} could not {change}",
            token => _nodes.FindAll(other => other != node && other.RunningProcess is not null) is [_, ..] others
                ? send(others[attempts++ % others.Count].Address, token)
                : Task.FromResult<string?>("No other member is up."),
            RetryInterval, cancellationToken);
    }

    /// <summary>Repeats an attempt until it returns no problem, the step times out, or the cluster fails.</summary>
    private async Task RetryAsync(
        string failure, Func<CancellationToken, Task<string?>> attempt, TimeSpan interval,
        CancellationToken cancellationToken)
    {
        var start = _machine.Time.GetTimestamp();
        while (await UnlessFailedAsync(attempt(cancellationToken)) is { } problem)
        {
            if (_machine.Time.GetElapsedTime(start) >= StepTimeout)
            {
                throw new RealRunException($"{failure} within {StepTimeout.TotalSeconds} s. {problem}");
            }

            await await Task.WhenAny(Failure, Task.Delay(interval, _machine.Time, cancellationToken));
        }
    }

    private async Task<string?> UnlessFailedAsync(Task<string?> attempt)
    {
        await await Task.WhenAny(Failure, attempt);
        return await attempt;
    }

    private Task StopOnceAsync(bool isGraceful)
    {
        lock (_gate)
        {
            return _stop ??= Task.Run(() => StopNodesAsync(isGraceful));
        }
    }

    // A paused node is killed, because resuming it would let it change its data after the run has ended.
    private async Task StopNodesAsync(bool isGraceful)
    {
        await _stopping.CancelAsync();
        var actions = Task.WhenAll(_nodes.Select(node => node.LastAction));
        await actions.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _supervisor.StopAllAsync(
            isGraceful ? [.. _nodes.Select(node => node.RunningProcess).OfType<INodeProcess>()] : []);
    }
}
