using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Web.Sessions.Simulation;

/// <summary>Injects, lists and heals faults in simulated runs. Supports every scenario fault.</summary>
internal sealed class SimulatedFaultRegistry : IFaultRegistry
{
    /// <summary>Bounds the wait for a restart, which a slow disk can delay indefinitely.</summary>
    private const int MaxRestartSteps = 10_000;

    /// <summary>Injects a fault, generating an ID if the fault has none.</summary>
    /// <exception cref="FaultRejectedException">The fault is not valid for this run.</exception>
    public static InjectedFault Inject(IClusterRun session, PlannedFault fault)
    {
        var named = fault.Id.Length > 0 ? fault : fault with { Id = GetStoppedNodeId(fault.What) ?? "" };
        var injected = WithControls(session, controls => controls.Apply(named));
        var isInstantaneous = injected.Broken.IsEmpty && !session.CanHeal(injected.Fault.Id);
        return isInstantaneous
            ? new InjectedFault(injected.Fault.Id, injected.Description, null)
            : ToInjectedFault(session, injected);
    }

    public IReadOnlyList<InjectedFault> GetActiveFaults(IClusterRun session)
    {
        var (head, injected) = (session.Current.Head, session.ActivePlannedFaults);
        var injectedParts = injected.SelectMany(fault => fault.Broken).Select(GetPartId).ToHashSet();
        var scenarioEnds = session.ActiveScenarioFaultParts
            .ToLookup(part => GetPartId(part.Broken[0]), part => part.EndsAt);
        var others = head.Faults.Values.Select(fault => new InjectedFault(fault.Id, fault.Description, null))
            .Concat(head.Nodes.Values.Select(GetStoppedNodeFault).OfType<InjectedFault>())
            .Where(fault => !injectedParts.Contains(fault.Id))
            .Select(fault => fault with { ExpiresAt = GetExpiry(session, scenarioEnds[fault.Id].Min()) });
        return
        [
            .. injected.Select(fault => ToInjectedFault(session, fault)).Concat(others)
                .OrderBy(fault => fault.Id, StringComparer.Ordinal),
        ];
    }

    public bool Heal(IClusterRun session, string id, string caller)
    {
        var head = session.Current.Head;
        if (head.Faults.ContainsKey(id) || session.CanHeal(id))
        {
            Apply(session, new HealAction(id));
            return true;
        }

        if (head.Nodes.Values.FirstOrDefault(node => GetStoppedNodeFault(node)?.Id == id) is not { } stopped)
        {
            return false;
        }

        Apply(session, stopped.Condition == NodeCondition.Down ? new RestartAction(stopped.Id) : new ResumeAction(stopped.Id));
        return true;
    }

    /// <summary>
    /// Advances the run until the nodes that a heal restarted are up, which normally takes one disk commit. Returns
    /// the nodes that are still starting.
    /// </summary>
    public static IReadOnlyList<NodeId> CompleteRestarts(IClusterSession session)
    {
        var starting = GetRestartingNodes(session);
        for (var step = 0; step < MaxRestartSteps && starting.Count > 0; step++)
        {
            if (session.Current.Playback.StopReason is not null || session.Controls is not { } controls)
            {
                break;
            }

            controls.StepForward();
            starting = GetRestartingNodes(session);
        }

        return starting;
    }

    // A restarted process is running, but the log shows its node as down until the first commit completes.
    private static List<NodeId> GetRestartingNodes(IClusterSession session) =>
        [.. session.Current.Head.Nodes.Values
            .Where(node => node.Condition == NodeCondition.Down && session.GetNodeStatus(node.Id) is not null)
            .Select(node => node.Id)];

    // Any crashed or paused node is listed as a fault that can be healed, whether the UI or the API stopped the node.
    private static InjectedFault? GetStoppedNodeFault(NodeView node) => node.Condition switch
    {
        NodeCondition.Down => CreateCrashFault(node.Id),
        NodeCondition.Paused => CreatePauseFault(node.Id),
        _ => null,
    };

    private static InjectedFault CreateCrashFault(NodeId node) => new($"crash-{node}", $"a crash of {node}", null);

    private static InjectedFault CreatePauseFault(NodeId node) => new($"pause-{node}", $"a pause of {node}", null);

    private static InjectedFault ToInjectedFault(IClusterRun session, ActivePlannedFault fault) =>
        new(fault.Fault.Id, fault.Description, GetExpiry(session, fault.EndsAt));

    // A scenario heals every fault at its 'until' time. Simulated times are reported as offsets from the Unix epoch.
    private static DateTimeOffset? GetExpiry(IClusterRun session, Instant? ownEnd)
    {
        var end = ownEnd?.SinceStart;
        if (session.Scenario is { } file && !DemoFile.IsEndless(file) && session.Now.SinceStart < file.Until)
        {
            end = end < file.Until ? end : file.Until;
        }

        return DateTimeOffset.UnixEpoch + end;
    }

    private static string? GetPartId(ScenarioAction part) => part switch
    {
        FaultAction fault => fault.Fault,
        CrashAction crash => CreateCrashFault(crash.Node).Id,
        PauseAction pause => CreatePauseFault(pause.Node).Id,
        _ => null,
    };

    private static string? GetStoppedNodeId(PlannedAction action) => action switch
    {
        PlannedAction.Crash { Node: NodeSelector.One { Node: var node } } => CreateCrashFault(node).Id,
        PlannedAction.Pause { Node: NodeSelector.One { Node: var node } } => CreatePauseFault(node).Id,
        _ => null,
    };

    private static void Apply(IClusterRun session, ScenarioAction action) => WithControls(session, controls =>
    {
        controls.Apply(action);
        return action;
    });

    private static T WithControls<T>(IClusterRun session, Func<IRunControls, T> change)
    {
        var controls = session.Controls ?? throw new FaultRejectedException(session.Restrictions.FaultsDisabledReason ?? "Faults cannot be injected into this run.");
        try
        {
            return change(controls);
        }
        catch (ArgumentException exception)
        {
            throw new FaultRejectedException(exception.Message);
        }
    }
}
