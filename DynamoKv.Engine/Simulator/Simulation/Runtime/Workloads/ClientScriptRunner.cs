using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Events;

namespace DynamoKv.Engine.Simulation.Runtime.Workloads;

/// <summary>Runs each script step at its scheduled time or when the step it depends on completes.</summary>
internal sealed class ClientScriptRunner
{
    private readonly IClientHost _host;
    private readonly NamedClientPool _clients;
    private readonly ImmutableArray<ScriptStep> _steps;
    private readonly Dictionary<string, CausalContext> _contexts = [];
    private readonly Dictionary<string, NodeId> _coordinators = [];
    private readonly Dictionary<string, DeterministicRandom> _randomByStep = [];

    public ClientScriptRunner(IClientHost host, NamedClientPool clients, ImmutableArray<ScriptStep> steps)
    {
        (_host, _clients, _steps) = (host, clients, steps);
        var random = host.RootRandom.Stream("script");
        foreach (var step in steps)
        {
            clients.GetOrAddSession(step.Client);
            _randomByStep[step.Id] = random.Stream(step.Id);
            if (step.Start is ScriptStart.At at)
            {
                ScheduleStep(step, at.Time);
            }
        }
    }

    /// <summary>Returns the context from a step's response, or null if the step has not returned a context.</summary>
    public CausalContext? GetContext(string step) => _contexts.GetValueOrDefault(step);

    /// <summary>Returns the current or most recent coordinator of a step, or null if there is none yet.</summary>
    public NodeId? GetCoordinator(string step) => _coordinators.TryGetValue(step, out var node) ? node : null;

    public void OnCoordinating(NodeId node, OperationId operation)
    {
        if (_clients.FindScriptStep(operation) is { } step)
        {
            _coordinators[step.Id] = node;
        }
    }

    public void OnStepCompleted(ScriptStep step, ClientOutcome outcome, ClientReply? reply)
    {
        if (reply?.Context is { } context)
        {
            _contexts[step.Id] = context;
        }

        if (reply is { } received)
        {
            _coordinators[step.Id] = received.Coordinator;
        }

        foreach (var next in _steps)
        {
            if (next.Start is ScriptStart.After after && after.Step == step.Id && MatchesOutcome(after.End, outcome))
            {
                ScheduleStep(next, _host.Now + after.Delay);
            }
        }
    }

    private void RunStep(ScriptStep step, Instant due)
    {
        var drawn = _clients.Membership.Pick(_randomByStep[step.Id]);
        var first = step.Via is { } via ? _host.Nodes[via] : drawn;
        var options = step.Options ?? _clients.Options.Request;
        var operation = new LogicalOperation(_clients.PeekNextOperationNumber(), step.Id, step.Ask, due, first, options) { Step = step };
        _clients.EnqueueOperation(_clients.GetOrAddSession(step.Client), operation);
    }

    private void ScheduleStep(ScriptStep step, Instant at) =>
        _host.Queue.Enqueue(new ScheduledEvent(at.Microseconds, EventClass.Client, Payload: new RunStepTask(this, step)));

    private static bool MatchesOutcome(StepEnd end, ClientOutcome outcome) =>
        end == StepEnd.Done || (end == StepEnd.Ok) == (outcome == ClientOutcome.Done);

    private sealed class RunStepTask(ClientScriptRunner script, ScriptStep step) : IScheduledTask
    {
        public void Run(in ScheduledEvent due) => script.RunStep(step, new Instant(due.Time));
    }
}
