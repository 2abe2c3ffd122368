using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Sessions.Simulation;

/// <summary>
/// Submits client requests and admin commands to a simulated run, and returns the responses to their callers. The
/// asynchronous methods take the run's lock. For all other members, the caller must hold it.
/// </summary>
internal sealed class SimulationRequestDispatcher(SimulationState state, RunArchiver archiver, IOperationObserver? observer)
{
    /// <summary>Simulated time added to a request's timeout to allow for messages in flight and slow disks.</summary>
    private static readonly TimeSpan TimeoutMargin = TimeSpan.FromSeconds(1);

    private readonly PendingRequests _requests = new(observer);
    private readonly PendingCommands _commands = new();
    private Task _latestPlanChange = Task.CompletedTask;
    private int _nextNodeIndex;

    /// <summary>Raised under the run's lock after a request or command was submitted or canceled.</summary>
    public event Action? Changed;

    public OperationId? LatestOperation { get; private set; }

    public bool HasPendingCalls => _requests.Count > 0 || _commands.Count > 0;

    /// <summary>True if a waiting caller is not watching the animation, so the run ignores its speed setting.</summary>
    public bool HasUrgentCalls => _commands.Count > 0 || _requests.ShouldFastForward;

    // The log shows whether a response arrived only if the client has a name.
    private string? ClientName => state.Run.CanDropClientTraffic ? WorldEvent.OfClient.ExternalCaller : null;

    public async Task<ClientResponse> SubmitAsync(
        NodeId? via, ClientRequest request, Action<OperationId>? watcher, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        OperationId operation;
        Task<ClientResponse> response;
        lock (state.Gate)
        {
            ThrowIfNotAccepting();
            var node = via is { } requested ? RequireAvailable(requested) : ChooseNode();
            operation = state.Run.NextOperation(node);
            request = request with { Operation = operation };
            watcher?.Invoke(operation);
            state.Run.Apply(new RequestAction(node, request) { Client = ClientName });
            LatestOperation = operation;
            response = _requests.Add(node, request, state.Run.Now, GetTimeout(request), isWatched: watcher is not null);
            Changed?.Invoke();
        }

        using var registration = cancellation.UnsafeRegister(
            _ => Cancel(() => _requests.Cancel(operation, cancellation)), null);
        return await response;
    }

    public async Task<CommandAnswer> SendCommandAsync(NodeId node, NodeCommand command, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        long number;
        Task<CommandAnswer> response;
        lock (state.Gate)
        {
            ThrowIfNotAccepting();
            RequireAvailable(node);
            if (command is NodeCommand.CommitPlan { PlanId: not null } commit)
            {
                if (CheckPlanId(node, commit) is { } refusal)
                {
                    return refusal;
                }

                command = WithoutPlanId(node, commit);
            }

            number = state.Run.NextCommand;
            state.Run.Apply(new CommandAction(node, command with { Number = number }));
            response = _commands.Add(node, number, state.Run.Now);
            if (command is NodeCommand.OfMembership and not NodeCommand.ShowPlan)
            {
                _latestPlanChange = response;
            }

            Changed?.Invoke();
        }

        using var registration = cancellation.UnsafeRegister(
            _ => Cancel(() => _commands.Cancel(number, cancellation)), null);
        return await response;
    }

    /// <summary>Saves the run, then completes the calls that have received a response or timed out.</summary>
    public void DeliverResponses()
    {
        var (responses, answers) = (state.Run.TakeResponses(), state.Run.TakeCommandAnswers());
        if (responses.Count + answers.Count > 0)
        {
            archiver.SaveInterventions();
        }

        _requests.Complete(responses, state.Run.Now);
        _requests.Expire(state.Run.Now, state.Run.TakeClientLoss);
        _commands.Complete(answers);
        _commands.Expire(state.Run.Now);
    }

    public void FailAll(Exception reason)
    {
        _requests.FailAll(reason);
        _commands.FailAll(reason);
    }

    // A scenario file has no plan IDs, so a refused commit must not be recorded, or a replay would apply it.
    private CommandAnswer.Refused? CheckPlanId(NodeId node, NodeCommand.CommitPlan commit)
    {
        var isSettled = _latestPlanChange.IsCompleted && state.GetNodeCondition(node) == NodeCondition.Up;
        return isSettled
            ? commit.RefuseOtherPlan(node, state.Run.Inspect(node)?.Membership.Plan)
            : new CommandAnswer.Refused(
                commit.Number,
                $"Nothing was committed. Node {node} is paused, or another command is changing the plan. "
                + "Review the plan and try again.");
    }

    // The recorded commit keeps its consent. An empty one matters only if the change can wait for a leaving member.
    private NodeCommand.CommitPlan WithoutPlanId(NodeId node, NodeCommand.CommitPlan commit)
    {
        var known = state.Run.Inspect(node)!.Membership;
        var mayWait = known is { Plan.Leaving.IsEmpty: false, Wait.AwaitsLeavingMembers: true };
        var namesMembers = commit.Consent is { Members.IsEmpty: false };
        return commit with { PlanId = null, Consent = mayWait || namesMembers ? commit.ConsentLimit : null };
    }

    private void Cancel(Action removePending)
    {
        lock (state.Gate)
        {
            removePending();
            if (!state.IsClosed)
            {
                Changed?.Invoke();
            }
        }
    }

    /// <summary>Returns a timeout long enough for two attempts, because a forwarded request is retried once.</summary>
    private TimeSpan GetTimeout(ClientRequest request)
    {
        var options = state.NodeOptions;
        return (((request.Options.Timeout ?? options.RequestTimeout) + options.ForwardGrace) * 2) + TimeoutMargin;
    }

    private void ThrowIfNotAccepting()
    {
        state.ThrowIfStopped();
        state.ThrowIfPaused();
    }

    private NodeId RequireAvailable(NodeId node) => state.GetNodeCondition(node) switch
    {
        null => throw new ArgumentException(
            $"Unknown node '{node}'. Valid nodes: {string.Join(", ", state.Log.Head.Nodes.Keys)}."),
        NodeCondition.Down => throw new NodeDownException(
            $"Node {node} is down. Restart it, or send the request to another node."),
        _ => node,
    };

    /// <summary>Chooses nodes round-robin. A paused node is chosen only if no node is up.</summary>
    private NodeId ChooseNode() =>
        FindNextNode(NodeCondition.Up) ?? FindNextNode(NodeCondition.Paused) ?? FindNextNode(NodeCondition.Unknown)
        ?? throw new NodeDownException("All nodes are down. Restart at least one node.");

    private NodeId? FindNextNode(NodeCondition condition)
    {
        var members = state.Run.PlacementAt(long.MaxValue).Current.Members;
        for (var offset = 0; offset < members.Length; offset++)
        {
            var candidate = members[(_nextNodeIndex + offset) % members.Length].Id;
            if (state.GetNodeCondition(candidate) == condition)
            {
                _nextNodeIndex = (_nextNodeIndex + offset + 1) % members.Length;
                return candidate;
            }
        }

        return null;
    }
}
