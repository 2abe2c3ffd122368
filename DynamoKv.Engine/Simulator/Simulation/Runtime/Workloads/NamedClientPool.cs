using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Runtime.DotNetClients;

namespace DynamoKv.Engine.Simulation.Runtime.Workloads;

/// <summary>Manages a scenario's named clients, routes their responses and aggregates their metrics.</summary>
internal sealed class NamedClientPool
{
    private readonly IClientHost _host;
    private readonly Dictionary<OperationId, ClientSession> _sessionsByOperation = [];
    private readonly List<ClientSession> _sessions = [];
    private readonly LatencyRecorder _getLatencies = new();
    private readonly LatencyRecorder _putLatencies = new();
    private readonly ClientScriptRunner _scriptRunner;
    private readonly DotNetClientInstance[] _instances = [];
    private WorkloadReport _report;

    public NamedClientPool(IClientHost host, ClientOptions options, int maxRecords)
    {
        (_host, Options) = (host, options);
        Membership = new ClientMembership(host, options.FollowsMembership);
        AttemptRecorder = new ClientAttemptRecorder(maxRecords);
        if (options.Retry is { } retry)
        {
            var random = host.RootRandom.Stream("retries");
            if (retry.FollowsDotNetClient)
            {
                _instances = [.. Enumerable.Range(0, retry.Instances)
                    .Select(_ => new DotNetClientInstance(retry, host, random))];
            }
            else
            {
                RetryPolicy = new RetryPolicy(retry, random);
            }
        }

        AutoClients = options.Load is { HasAutoClients: true } auto ? new(this, auto.Clients) : null;
        for (var number = 1; AutoClients is null && number <= (options.Load?.Clients ?? 0); number++)
        {
            AddSession(ClientLoad.NameOf(number));
        }

        if (options.Load is { } load)
        {
            ClientLoadStarter.Start(host, this, load);
        }

        _scriptRunner = new ClientScriptRunner(host, this, options.Script);
    }

    public ClientOptions Options { get; }

    public ClientMembership Membership { get; }

    public ClientAttemptRecorder AttemptRecorder { get; }

    /// <summary>The "timeouts" policy, or null if clients never retry or use the .NET client's rules.</summary>
    public RetryPolicy? RetryPolicy { get; }

    /// <summary>The clients that are created on demand, or null if the number of clients is fixed.</summary>
    public AutoClientPool? AutoClients { get; }

    /// <summary>The client sessions: a fixed workload's clients, script-only clients, then on-demand ones.</summary>
    public IReadOnlyList<ClientSession> Sessions => _sessions;

    public ClientScriptRunner ScriptRunner => _scriptRunner;

    public ImmutableArray<string> Names => [.. _sessions.Select(session => session.Name)];

    public WorkloadReport Report => _report;

    public WorkloadLatencies Latencies => new(_getLatencies.Summarize(), _putLatencies.Summarize());

    public long PeekNextOperationNumber() => _report.Asked + 1;

    public ClientSession GetOrAddSession(string name)
    {
        foreach (var session in _sessions)
        {
            if (session.Name == name)
            {
                return session;
            }
        }

        return AddSession(name);
    }

    public void EnqueueOperation(ClientSession session, LogicalOperation logicalOperation)
    {
        _report = _report with { Asked = _report.Asked + 1 };
        session.Enqueue(logicalOperation);
    }

    public void Submit(ClientSession session, LogicalOperation logicalOperation, int attempt, ClientRequest request)
    {
        _sessionsByOperation.Add(request.Operation, session);
        _host.Submit(session.Name, logicalOperation, attempt, request);
    }

    /// <summary>Routes a response to its session. Returns false if no named client sent the request.</summary>
    public bool TryHandleResponse(ClientResponse response)
    {
        if (!_sessionsByOperation.Remove(response.Operation, out var session))
        {
            return false;
        }

        var reply = ClientReply.From(response, needsWriteContext: session.CurrentStep is not null);
        if (_instances.Length > 0 && reply.Outcome != ClientOutcome.Done
            && session.InFlightRequest is { } request && request.Operation == response.Operation)
        {
            reply = reply with { Failure = AttemptFailure.From(request, response) };
        }

        session.HandleReply(reply);
        return true;
    }

    /// <summary>Routes a real node's response to its session.</summary>
    public void HandleReply(in ClientReply reply)
    {
        if (_sessionsByOperation.Remove(reply.Operation, out var session))
        {
            session.HandleReply(reply);
        }
    }

    /// <summary>Reports a request that its node did not accept. A null failure is a refused connection.</summary>
    public void OnRequestRejected(OperationId operation, TimeSpan delay, AttemptFailure? failure = null)
    {
        if (_sessionsByOperation.Remove(operation, out var session))
        {
            session.ScheduleRejection(delay, failure);
        }
    }

    /// <summary>Returns the script step of an in-flight operation, or null if it has none.</summary>
    public ScriptStep? FindScriptStep(OperationId operation) => _sessionsByOperation.TryGetValue(operation, out var session) ? session.CurrentStep : null;

    /// <summary>Returns the name of the client waiting for the operation, or null if no named client is.</summary>
    public string? FindClientName(OperationId operation) => _sessionsByOperation.TryGetValue(operation, out var session) ? session.Name : null;

    public void BreakConnection(OperationId operation)
    {
        if (_sessionsByOperation.Remove(operation, out var session))
        {
            session.BreakConnectionIf(pending => pending == operation);
        }
    }

    public void OnNodeCrashed(NodeId node)
    {
        foreach (var session in _sessions)
        {
            session.BreakConnectionIf(operation => operation.Entry == node);
        }
    }

    public void OnOperationCompleted(LogicalOperation logicalOperation, ClientOutcome outcome, ClientReply? reply)
    {
        var isRead = logicalOperation.Definition is ScriptOperation.Get;
        if (reply is { IsRejection: false })
        {
            (isRead ? _getLatencies : _putLatencies).Add(_host.Now - logicalOperation.IntendedStart);
        }

        _report = outcome != ClientOutcome.Done ? _report with { Others = _report.Others + 1 }
            : isRead ? _report with { Reads = _report.Reads + 1 }
            : _report with { Writes = _report.Writes + 1 };
        if (logicalOperation.Step is { } step)
        {
            _scriptRunner.OnStepCompleted(step, outcome, reply);
        }
    }

    /// <summary>Returns the context from a script step's response, or null if the step returned none.</summary>
    public CausalContext? GetStepContext(string step) => _scriptRunner.GetContext(step);

    /// <summary>Starts a request under the .NET client's rules. Returns null if the clients do not use them.</summary>
    public DotNetRequest? StartDotNetRequest(string client, LogicalOperation operation, ClientRequest request)
    {
        if (_instances.Length == 0)
        {
            return null;
        }

        // Operations take turns, because "clients: auto" may create fewer clients than there are instances.
        var instance = _instances[operation.Number % _instances.Length];
        int? via = operation.Step?.Via is null ? null : operation.FirstNodeIndex;
        return instance.Start(client, Membership.GetMembers(), request, via);
    }

    /// <summary>Returns the index of the node to send an attempt to, or null if the client gives up.</summary>
    public int? SelectEntryNode(LogicalOperation logicalOperation, int attempt, int first)
    {
        // A step can name a node that is not a member.
        if (attempt == 1 && logicalOperation.Step?.Via is not null && _host.IsUp(first))
        {
            return first;
        }

        if (attempt == 1 && logicalOperation.Step?.Via is null && Options.Coordination == Coordination.ClientDriven)
        {
            foreach (var primary in Membership.GetPrimaries(logicalOperation.Definition.Key))
            {
                if (_host.Nodes.TryFind(primary, out var node) && _host.IsUp(node))
                {
                    return node;
                }
            }
        }

        return Membership.FindNextRunning(first);
    }

    public ClientSession AddSession(string name)
    {
        var session = new ClientSession(_host, this, _sessions.Count, name);
        _sessions.Add(session);
        return session;
    }
}
