using DynamoKv.Client.Transport;
using DynamoKv.Engine.DataApi;
using DynamoKv.Engine.Listings;
using DynamoKv.Engine.Simulation.Runtime;
using DynamoKv.Engine.Simulation.Runtime.DotNetClients;
using DynamoKv.Engine.Simulation.Runtime.Workloads;
using DynamoKv.Engine.Testing.Transport;

namespace DynamoKv.Engine.Testing.Runtime;

/// <summary>Carries requests and responses between the test's clients and the nodes, and applies faults.</summary>
internal sealed class WorldChannel(
    SimulationWorld engine, WorldScheduler scheduler, WorldJournal journal, ClientFaultTable faults) : IRequestChannel
{
    // A failure takes time even without client latency. Otherwise, a retry loop would stop the clock during an outage.
    private static readonly TimeSpan FailureDelay = TimeSpan.FromMilliseconds(1);
    private static readonly TimeSpan PausedScanInterval = TimeSpan.FromMilliseconds(100);

    // The requests that can still take effect, in the order in which they were sent.
    private readonly List<WorldConnection> _unfinished = [];
    private readonly DeterministicRandom _fetchRandom = engine.RootRandom.Stream("test/fetches");
    private readonly DeterministicRandom _probeRandom = engine.RootRandom.Stream("test/probes");
    private int _waitingClients;
    private int _downNodes;

    public ImmutableArray<NodeId> Nodes { get; } = [.. engine.Scenario.Members.Select(member => member.Id)];

    public NodeOptions Options => engine.Scenario.Node with { Quorum = SettleCheck.GetPlacement(engine).Quorum };

    public Instant Now => engine.Now;

    public int RequestCount { get; private set; }

    public bool HasWaitingClients => _waitingClients > 0;

    /// <summary>Returns true if one of the first <paramref name="count"/> requests can still take effect.</summary>
    public bool HasUnfinishedRequests(int count) => _unfinished is [var oldest, ..] && oldest.Number <= count;

    public Task<ChannelReply> SendAsync(
        string client, NodeId node, ClientRequest request, bool isConditionCheck, CancellationToken cancellationToken)
        => OpenAsync(client, node, request, range: default, isAttempt: !isConditionCheck, cancellationToken);

    public Task<ChannelReply> ScanAsync(
        string client, NodeId node, string prefix, Key? after, CancellationToken cancellationToken) =>
        OpenAsync(client, node, request: null, (prefix, after), isAttempt: false, cancellationToken);

    public Placement? FindPlacement(NodeId node) => engine.GetProcess(node).ReportedPlacement;

    public Task<Placement?> FetchPlacementAsync(string client, NodeId node)
    {
        var reply = new TaskCompletionSource<Placement?>();
        if (scheduler.TryEnter())
        {
            var latency = engine.Scenario.Network.Client;
            ScheduledCallback.Schedule(engine, latency.Draw(_fetchRandom) + latency.Draw(_fetchRandom), () =>
            {
                var placement = faults.IsDisconnected(client, node) ? null : FindPlacement(node);
                scheduler.Post(() => reply.SetResult(placement));
            });
        }

        return reply.Task;
    }

    public Task<bool> ProbeAsync(string client, NodeId node)
    {
        var reply = new TaskCompletionSource<bool>();
        if (scheduler.TryEnter())
        {
            var probe = new SimulatedProbe(
                engine,
                _probeRandom,
                engine.Nodes[node],
                () => !faults.IsDisconnected(client, node),
                hasPassed => scheduler.Post(() => reply.SetResult(hasPassed)));
            probe.Start();
        }

        return reply.Task;
    }

    public bool EndAtCheck(string client, NodeId node, ConditionalWriteSteps steps)
    {
        var isLost = faults.TakeInjectedWriteLoss(client);
        journal.AddUnsentWrite(client, node, steps, isLost);
        return isLost;
    }

    /// <summary>Delivers new responses, and breaks the connections to nodes that have just crashed.</summary>
    public void Poll()
    {
        foreach (var response in engine.Clients.DrainResponses())
        {
            Receive(response);
        }

        var wereDown = _downNodes;
        _downNodes = engine.Processes.Count(static node => !node.IsUp);
        if (_downNodes > wereDown)
        {
            BreakConnections();
        }
    }

    /// <summary>Breaks the open connections to crashed or disconnected nodes.</summary>
    public void BreakConnections()
    {
        for (var index = 0; index < _unfinished.Count; index++)
        {
            var connection = _unfinished[index];
            if (connection.IsAccepted && !CanConnect(connection))
            {
                Break(connection);
                if (!engine.GetProcess(connection.Node).IsUp)
                {
                    _unfinished.RemoveAt(index--);
                }
            }
        }
    }

    private Task<ChannelReply> OpenAsync(
        string client, NodeId node, ClientRequest? request, (string Prefix, Key? After) range, bool isAttempt,
        CancellationToken cancellationToken)
    {
        if (!scheduler.TryEnter())
        {
            return new TaskCompletionSource<ChannelReply>().Task;
        }

        if (cancellationToken.IsCancellationRequested)
        {
            return Task.FromCanceled<ChannelReply>(cancellationToken);
        }

        var connection = new WorldConnection(++RequestCount, client, node) { Range = range };
        if (request is not null)
        {
            connection.Request = request with { Operation = engine.Clients.PeekNextOperationId(engine.Nodes[node]) };
            engine.Clients.ReserveOperationId(connection.Request.Operation);
            connection.Attempt = isAttempt ? journal.Begin(client, connection.Request) : null;
        }

        _unfinished.Add(connection);
        _waitingClients++;
        connection.Cancellation = cancellationToken.UnsafeRegister((_, token) => Abandon(connection, token), null);
        ScheduledCallback.Schedule(engine, engine.Clients.SampleClientLatency(node), () => Connect(connection));
        return connection.Reply.Task;
    }

    private bool CanConnect(WorldConnection connection) =>
        engine.GetProcess(connection.Node).IsUp && !faults.IsDisconnected(connection.Client, connection.Node);

    private void Connect(WorldConnection connection)
    {
        var fault = connection.Attempt is { } index ? faults.FindPlanned(journal[index]) : null;
        connection.IsAccepted = CanConnect(connection);
        if (!connection.IsAccepted)
        {
            Fail(connection, AttemptOutcome.Refused, new ChannelReply.ConnectionRefused());
        }
        else if (fault is { Kind: ClientFaultKind.DropRequest })
        {
            journal.RecordLoss(connection.Attempt!.Value, fault.Kind);
            Fail(connection, AttemptOutcome.ConnectionLost, new ChannelReply.ConnectionBroken());
        }
        else if (fault is { Kind: ClientFaultKind.DelayRequest })
        {
            journal.RecordDelay(connection.Attempt!.Value, fault.Delay);
            ScheduledCallback.Schedule(engine, fault.Delay, () => Deliver(connection));
        }
        else
        {
            Deliver(connection);
        }
    }

    private void Deliver(WorldConnection connection)
    {
        if (!_unfinished.Contains(connection))
        {
            return; // The node crashed while the request was delayed.
        }

        if (connection.Request is not { } request)
        {
            Scan(connection);
        }
        else if (engine.GetProcess(connection.Node).HasCapacityFor(request))
        {
            engine.Clients.DeliverRequest(request);
        }
        else
        {
            Fail(connection, AttemptOutcome.Refused, new ChannelReply.ConnectionRefused());
        }
    }

    private void Scan(WorldConnection connection)
    {
        if (engine.GetProcess(connection.Node).IsPaused)
        {
            ScheduledCallback.Schedule(engine, PausedScanInterval, () => Deliver(connection));
            return;
        }

        var (entry, placement) = (engine.Nodes[connection.Node], SettleCheck.GetPlacement(engine));
        var members = placement.Current.Members;
        var reachable = members
            .Select(member => engine.Nodes[member.Id])
            .Where(node => node == entry || !(engine.Network.IsCut(entry, node) || engine.Network.IsCut(node, entry)))
            .Select(node => engine.Processes[node]).Where(node => !node.IsPaused).Select(node => node.Id);
        var query = new KeyPageQuery(
            connection.Range.Prefix, new RowFilter(Now, null, null, KeepsValues: false), connection.Range.After,
            NodeRequests.KeysPerPage, ListingBudget.Unlimited);
        var page = new KeyPageBuilder(reachable, engine.Scenario.Node.VersionRules, query);
        page.Fill((node, next) => engine.GetProcess(node).ReadRowPage(next, ListingBudget.Bounded));
        var responding = page.Merge.RespondingNodes.ToDictionary(id => id, id => engine.GetProcess(id).GetSnapshot());
        var isComplete = KeyListingCoverage.IsComplete(placement, responding);
        _unfinished.Remove(connection);
        var keys = new ListedKeys([.. page.Rows.Select(row => row.Key.Text)], page.NextAfter?.Text);
        var reply = new ChannelReply.Scanned(keys, responding.Count, isComplete ? responding.Count : members.Length);
        Complete(connection, AttemptOutcome.Succeeded, reply);
    }

    private void Receive(ClientResponse response)
    {
        if (_unfinished.Find(one => one.Request?.Operation == response.Operation) is not { } connection)
        {
            return;
        }

        _unfinished.Remove(connection);
        if (connection.Attempt is { } index)
        {
            journal.RecordResponse(index, response);
            if (connection.IsClientWaiting && faults.TakeResponseLoss(journal[index]))
            {
                journal.RecordLoss(index, ClientFaultKind.LoseResponse);
                Break(connection);
            }
        }

        var isDone = ClientOutcomeClassifier.Classify(response) == ClientOutcome.Done;
        var outcome = isDone ? AttemptOutcome.Succeeded : AttemptOutcome.Failed;
        Complete(connection, outcome, new ChannelReply.Responded(response));
    }

    private void Fail(WorldConnection connection, AttemptOutcome outcome, ChannelReply reply)
    {
        _unfinished.Remove(connection);
        var delay = FailureDelay + engine.Clients.SampleClientLatency(connection.Node);
        ScheduledCallback.Schedule(engine, delay, () => Complete(connection, outcome, reply));
    }

    private void Break(WorldConnection connection) =>
        Complete(connection, AttemptOutcome.ConnectionLost, new ChannelReply.ConnectionBroken());

    // The reply is posted, so the test's code never runs in the middle of an event or of another call to the world.
    private void Complete(WorldConnection connection, AttemptOutcome outcome, ChannelReply reply)
    {
        if (TryStopWaiting(connection, outcome))
        {
            scheduler.Post(() => connection.Reply.SetResult(reply));
        }
    }

    private void Abandon(WorldConnection connection, CancellationToken token)
    {
        if (scheduler.CheckThread("a real timer or another thread canceled one of its requests")
            && TryStopWaiting(connection, AttemptOutcome.Abandoned))
        {
            scheduler.Post(() => connection.Reply.SetCanceled(token));
        }
    }

    private bool TryStopWaiting(WorldConnection connection, AttemptOutcome outcome)
    {
        if (!connection.IsClientWaiting)
        {
            return false;
        }

        connection.IsClientWaiting = false;
        connection.Cancellation.Unregister();
        _waitingClients--;
        if (connection.Attempt is { } index)
        {
            journal.End(index, outcome);
        }

        return true;
    }
}
