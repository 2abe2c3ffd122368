using DynamoKv.Client.Transport;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Events;
using DynamoKv.Engine.Simulation.Runtime;
using DynamoKv.Engine.Simulation.Runtime.Network;
using DynamoKv.Engine.Simulation.Runtime.Nodes;
using DynamoKv.Engine.Simulation.Runtime.Workloads;
using DynamoKv.Web.RealRuns.Faults;

namespace DynamoKv.Web.RealRuns.Workloads;

/// <summary>
/// Runs the simulator's clients against real nodes, and applies the client latency and the client cuts. It is a
/// synchronous state machine: the caller supplies the time and the results of the requests.
/// </summary>
internal sealed class RealClientHost : IClientHost
{
    private readonly IEntryNodes _entryNodes;
    private readonly IClientCuts? _cuts;
    private readonly IRequestSender _sender;
    private readonly Placement _placement;
    private readonly ClientLatencySampler _latency;
    private readonly AttemptLog _log = new();
    private readonly LatencyRecorder _lateness = new();
    private readonly Dictionary<OperationId, Action<bool>> _openProbes = [];
    private int _probeCount;

    /// <param name="scenario">The cluster, the seed, the client latency and the clients.</param>
    /// <param name="cuts">The client cuts, or null for none.</param>
    public RealClientHost(Scenario scenario, IEntryNodes entryNodes, IClientCuts? cuts, IRequestSender sender)
    {
        (_entryNodes, _cuts, _sender) = (entryNodes, cuts, sender);
        var ring = HashRing.Build(scenario.Members, scenario.Ring);
        _placement = new Placement(ring, Next: null, Epoch: 0) { Quorum = scenario.Node.Quorum };
        RootRandom = new DeterministicRandom(scenario.Seed);
        Nodes = new NodeTable(scenario.Members);
        _latency = new ClientLatencySampler(scenario.Network.Client, Nodes, RootRandom);
        Clients = new NamedClientPool(this, scenario.Clients ?? new ClientOptions(), maxRecords: 0);
    }

    public Instant Now { get; private set; } = new(-1);

    public DeterministicRandom RootRandom { get; }

    public NodeTable Nodes { get; }

    public EventQueue Queue { get; } = new();

    public bool IsTracing => true;

    public NamedClientPool Clients { get; }

    public IReadOnlyList<ObservedAttempt> Attempts => _log.Attempts;

    /// <summary>How late operations and requests started. Waiting for an earlier operation does not count.</summary>
    public LatencySummary Lateness => _lateness.Summarize();

    /// <summary>The time at which the next event is due, or null if there is none.</summary>
    public Instant? NextDue => Queue.Count == 0 ? null : new Instant(Queue.NextTime);

    /// <summary>The number of attempts after which the clients start no more operations.</summary>
    public int AttemptLimit { get; init; } = int.MaxValue;

    /// <summary>True if an operation did not start because of <see cref="AttemptLimit"/>.</summary>
    public bool IsLimitExceeded { get; private set; }

    /// <summary>Runs the next event, which must be due.</summary>
    public void RunNext(Instant now)
    {
        // Distinct times preserve the order of the attempts in the history.
        Now = new Instant(Math.Max(now.Microseconds, Now.Microseconds + 1));
        AddJoinedNodes();
        Queue.TryDequeue(out var due);
        if (due.Class == EventClass.Client)
        {
            if (Attempts.Count >= AttemptLimit)
            {
                IsLimitExceeded = true;
                return;
            }

            _lateness.Add(Now - new Instant(due.Time));
        }

        ((IScheduledTask)due.Payload!).Run(due);
    }

    /// <summary>Schedules the handling of a request's result, which reached this process at the given time.</summary>
    public void Receive(OperationId operation, SendResult result, Instant at)
    {
        if (_openProbes.Remove(operation, out var onEnd))
        {
            Schedule(at, () => onEnd(result.Response?.Outcome == ClientOutcome.Done));
            return;
        }

        _log[operation] = _log[operation] with { Response = result.Response, MayHaveArrived = result.MayHaveArrived };
        Schedule(at, () => HandleResult(operation, result));
    }

    public bool IsUp(int node) => _entryNodes.IsRunning(Nodes[node], Now);

    public ImmutableArray<NodeId> GetPrimaries(Key key) =>
        _placement.Current.PreferenceListOf(key, _placement.Quorum.N);

    // WorkloadSupport refuses a scenario whose clients would have to follow a change.
    public Placement? GetNewestPlacement() => null;

    // The clients keep the table of the initial ring. After a join or a leave, that can cost a hop.
    public Placement? FindPlacement(int node) => IsUp(node) ? _placement : null;

    // Results ignore the keys of the warm-up, and no attempt has a negative number.
    public void Probe(string client, int node, Action<bool> onEnd, CancellationToken cancellationToken)
    {
        _probeCount++;
        var operation = new OperationId(Nodes[node], -_probeCount);
        if (_cuts?.FindCutEnd(client, operation.Entry, isResponse: false, Now) is not null
            || _cuts?.FindCutEnd(client, operation.Entry, isResponse: true, Now) is not null)
        {
            Schedule(Now, () => onEnd(false));
            return;
        }

        var options = new RequestOptions(Read: Math.Min(NodeProbe.ReadQuorum, _placement.Quorum.N));
        _openProbes.Add(operation, onEnd);
        _sender.Send(new ClientRequest.Get(operation, WarmUpKeys.Create(_probeCount), options));
        cancellationToken.Register(() => _sender.Abandon(operation));
    }

    public OperationId PeekNextOperationId(int node) => new(Nodes[node], _log.NextNumber);

    public void Submit(string client, LogicalOperation operation, int attempt, ClientRequest request)
    {
        _log.Add(client, operation, attempt, request, Now, reason: null);
        CrossLink(request.Operation, isResponse: false, () =>
        {
            _log[request.Operation] = _log[request.Operation] with { MayHaveArrived = true };
            _sender.Send(request);
            if (!_log.IsAwaited(request.Operation))
            {
                _sender.Abandon(request.Operation);
            }
        });
    }

    public void RecordUnsent(
        string client, LogicalOperation operation, int attempt, ClientRequest request, ClientLoss reason) =>
        _log.Add(client, operation, attempt, request, Now, reason);

    public TimeSpan SampleClientLatency(NodeId node) => _latency.Sample(node);

    public void Log(WorldEvent.OfClient clientEvent)
    {
        if (clientEvent is WorldEvent.ClientHeard heard)
        {
            _log.RecordReturn(heard.Operation, heard.Outcome, Now);
        }
        else if (clientEvent is WorldEvent.ClientLeft { Operation: { } operation } left)
        {
            _log.RecordLoss(operation, left.Reason, Now);
            _sender.Abandon(operation);
        }
    }

    private void AddJoinedNodes()
    {
        var started = _entryNodes.Started;
        while (Nodes.Count < started.Count)
        {
            Nodes.Add(started[Nodes.Count]);
        }
    }

    private void HandleResult(OperationId operation, SendResult result)
    {
        if (result.Response is { } response)
        {
            var reply = ToReply(operation, response) with { Failure = result.Failure };
            CrossLink(operation, isResponse: true, () => Clients.HandleReply(reply));
        }
        else if (!result.MayHaveArrived && _log.IsAwaited(operation))
        {
            Clients.OnRequestRejected(operation, SampleClientLatency(operation.Entry), result.Failure);
        }
        else
        {
            Clients.BreakConnection(operation);
        }
    }

    // As in the simulator, a cut drops what enters or leaves the link while the cut is active.
    private void CrossLink(OperationId operation, bool isResponse, Action deliver)
    {
        if (TryDrop(operation, isResponse))
        {
            return;
        }

        var latency = SampleClientLatency(operation.Entry);
        if (latency == TimeSpan.Zero)
        {
            deliver();
            return;
        }

        var arrival = Now + latency;
        Schedule(arrival, () =>
        {
            if (!isResponse)
            {
                _lateness.Add(Now - arrival);
            }

            if (!TryDrop(operation, isResponse))
            {
                deliver();
            }
        });
    }

    private bool TryDrop(OperationId operation, bool isResponse)
    {
        if (_cuts?.FindCutEnd(_log[operation].Client, operation.Entry, isResponse, Now) is not { } end)
        {
            return false;
        }

        Schedule(end, () => Clients.BreakConnection(operation));
        return true;
    }

    private void Schedule(Instant at, Action action) =>
        Queue.Enqueue(new ScheduledEvent(at.Microseconds, EventClass.ClientDelivery, Payload: new ActionTask(action)));

    private ClientReply ToReply(OperationId operation, ObservedResponse response)
    {
        var isRead = response.Outcome == ClientOutcome.Done && _log[operation].Request is ClientRequest.Get;
        return new ClientReply(operation, response.Coordinator ?? operation.Entry, response.Outcome)
        {
            Context = response.Context,
            Siblings = isRead ? [.. response.Versions.Select(ToSibling)] : default(ImmutableArray<Sibling>),
            Written = response.Written,
            IsRejection = response.IsRejection,
        };
    }

    // The clients use only the dots and the values.
    private static Sibling ToSibling(ObservedVersion version) =>
        new(version.Dot, VectorClock.Empty, version.Value, "", Instant.Zero, version.IsTombstone);

    private sealed class ActionTask(Action action) : IScheduledTask
    {
        public void Run(in ScheduledEvent due) => action();
    }
}
