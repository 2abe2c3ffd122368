using DynamoKv.Engine.DataApi;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Runtime.Workloads;
using DynamoKv.Engine.Testing.Runtime;

namespace DynamoKv.Engine.Testing.Hosted;

/// <summary>Carries a program's requests to the nodes of a <see cref="TestCluster"/>, and applies client faults.</summary>
/// <remarks>
/// Each request is simulated to its end before the next one starts, so no result depends on real time. Requests are
/// actions of the run, so a fork or a saved scenario repeats them.
/// </remarks>
internal sealed class TestClusterChannel
{
    private static readonly TimeSpan ResponseTimeout = TimeSpan.FromSeconds(10);

    private readonly SimulationRun _run;
    private readonly TestClusterClock _clock;
    private readonly WorldJournal _journal;
    private readonly ClientFaultTable _faults;

    // The journal's index of each delivered request that can still get a response.
    private readonly Dictionary<OperationId, int> _unanswered = [];

    // The key of each user's request whose response a fault delays.
    private readonly Dictionary<string, string> _delayedResponses = [];
    private int _nextNode;

    public TestClusterChannel(SimulationRun run, TestClusterClock clock, WorldJournal journal, ClientFaultTable faults)
    {
        (_run, _clock, _journal, _faults) = (run, clock, journal, faults);
        run.World.Clients.ResponseDelivered += OnResponse;
    }

    /// <summary>Returns true if a request that the client has abandoned can still get a response.</summary>
    public bool HasRequestInProgress() =>
        _unanswered.Values.Any(index => _run.Now.SinceStart < _journal[index].SentAt + GetLifetime(_journal[index]));

    public void LoseNextWriteResponse(string user) => _faults.LoseNextWriteResponse(user);

    /// <summary>Uses up one requested loss, or returns false if there is none.</summary>
    public bool TakeWriteResponseLoss(string user) => _faults.TakeInjectedWriteLoss(user);

    /// <summary>Returns the key of the user's request if its response must wait for other users, or null.</summary>
    public string? TakeDelayedResponse(string user) => _delayedResponses.Remove(user, out var key) ? key : null;

    /// <summary>Returns the response, or null if the client must see a closed connection.</summary>
    /// <param name="user">The client to which the request and its faults belong.</param>
    /// <param name="via">The node to contact, or null for the next one that is not down.</param>
    /// <param name="steps">The conditional write that the request is a step of, if any.</param>
    public ClientResponse? Send(string user, NodeId? via, ClientRequest request, ConditionalWriteSteps? steps = null)
    {
        var node = via ?? ChooseNode();
        var index = _journal.Begin(user, request with { Operation = new OperationId(node, 0) }, steps);
        var outcome = Transmit(index, node);
        _journal.End(index, outcome);
        if (outcome is not (AttemptOutcome.Succeeded or AttemptOutcome.Failed))
        {
            _delayedResponses.Remove(user);
            return null;
        }

        if (_faults.FindPlanned(_journal[index]) is { Kind: ClientFaultKind.DelayResponse })
        {
            _delayedResponses[user] = request.Key.Text;
        }

        return _journal[index].Response;
    }

    private AttemptOutcome Transmit(int index, NodeId node)
    {
        var process = _run.World.GetProcess(node);
        if (!process.IsUp || !process.HasCapacityFor(_journal[index].Request))
        {
            return AttemptOutcome.Refused;
        }

        var fault = _faults.FindPlanned(_journal[index]);
        switch (fault?.Kind)
        {
            case ClientFaultKind.DropRequest:
                _journal.RecordLoss(index, fault.Kind);
                return AttemptOutcome.ConnectionLost;
            case ClientFaultKind.DelayRequest:
                _journal.RecordDelay(index, fault.Delay);
                _clock.Schedule(fault.Delay, () => Deliver(index, node));
                break;
            default:
                Deliver(index, node);
                break;
        }

        var isLost = fault?.Kind == ClientFaultKind.LoseResponse
            || (fault is null or { Kind: ClientFaultKind.DelayResponse } && _faults.TakeInjectedLoss(_journal[index]));
        if (isLost)
        {
            Disconnect(index, onResponse: true);
        }

        return WaitForResponse(index, node, isLost);
    }

    private AttemptOutcome WaitForResponse(int index, NodeId node, bool isLost)
    {
        _clock.Simulate(ResponseTimeout, () => _journal[index].Response is not null || !_run.IsUp(node));
        if (_journal[index].Response is not { } response)
        {
            Disconnect(index, onResponse: false);
            return _run.IsUp(node) ? AttemptOutcome.Abandoned : AttemptOutcome.ConnectionLost;
        }

        if (isLost)
        {
            _journal.RecordLoss(index, ClientFaultKind.LoseResponse);
            return AttemptOutcome.ConnectionLost;
        }

        var isDone = ClientOutcomeClassifier.Classify(response) == ClientOutcome.Done;
        return isDone ? AttemptOutcome.Succeeded : AttemptOutcome.Failed;
    }

    private void Deliver(int index, NodeId node)
    {
        var attempt = _journal[index];
        var request = attempt.Request! with { Operation = _run.NextOperation(node) };
        var client = attempt.Outcome == AttemptOutcome.Pending ? attempt.Client : null;
        var action = new RequestAction(node, request, client);

        // A crash of the node during the delay has broken the connection, even if the node is up again.
        if (attempt.Outcome != AttemptOutcome.ConnectionLost && _run.Validate(action) is null)
        {
            _journal.RecordRequest(index, request);
            _unanswered.Add(request.Operation, index);
            _run.Apply(action);
        }
    }

    // A crash or a cut loses a response without notice, so only the node's timeouts show that a request is over.
    private TimeSpan GetLifetime(ClientAttempt attempt)
    {
        var options = _run.Scenario.Node;
        var timeout = (attempt.Request!.Options.Timeout ?? options.RequestTimeout) + options.ForwardGrace;
        return (attempt.Delay ?? TimeSpan.Zero) + (timeout * 2);
    }

    private void OnResponse(ClientResponse response)
    {
        if (_unanswered.Remove(response.Operation, out var index))
        {
            _journal.RecordResponse(index, response);
        }
    }

    private void Disconnect(int index, bool onResponse)
    {
        if (_run.StopReason is null)
        {
            _run.Apply(new DisconnectAction(_journal[index].Client, onResponse));
        }
    }

    // Like a load balancer that checks only whether it can connect, this skips crashed nodes but not paused ones.
    private NodeId ChooseNode()
    {
        var members = SettleCheck.GetPlacement(_run.World).Current.Members;
        for (var tried = 1; ; tried++)
        {
            _nextNode %= members.Length;
            var node = members[_nextNode++].Id;
            if (_run.IsUp(node) || tried == members.Length)
            {
                return node;
            }
        }
    }
}
