using System.Security.Cryptography;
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
        var named = fault.Id.Length > 0 ? fault : fault with { Id = GenerateFaultId(fault.What) };
        return ToInjectedFault(WithControls(session, controls => controls.Apply(named)));
    }

    public IReadOnlyList<InjectedFault> GetActiveFaults(IClusterRun session)
    {
        var (head, inProgress) = (session.Current.Head, session.ActivePlannedFaults);
        var appliedActions = inProgress.SelectMany(fault => fault.Broken).ToList();
        var faults = head.Faults.Values.Where(fault => !appliedActions.OfType<FaultAction>().Any(part => part.Fault == fault.Id))
            .Select(fault => new InjectedFault(fault.Id, fault.Description, null));
        var stoppedNodes = head.Nodes.Values.Where(node => !appliedActions.Any(part => part is CrashAction crash && crash.Node == node.Id || part is PauseAction pause && pause.Node == node.Id))
            .Select(GetStoppedNodeFault).OfType<InjectedFault>();
        return [.. inProgress.Select(ToInjectedFault).Concat(faults).Concat(stoppedNodes).OrderBy(fault => fault.Id, StringComparer.Ordinal)];
    }

    public bool Heal(IClusterRun session, string id, string caller)
    {
        var head = session.Current.Head;
        if (head.Faults.ContainsKey(id) || session.ActivePlannedFaults.Any(fault => fault.Fault.Id == id))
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

    // Simulated times are reported as offsets from the Unix epoch.
    private static InjectedFault ToInjectedFault(FaultInCourse fault) =>
        new(fault.Fault.Id, fault.Description, fault.EndsAt is { } end ? DateTimeOffset.UnixEpoch + end.SinceStart : null);

    private static string GenerateFaultId(PlannedAction action) => action switch
    {
        PlannedAction.Crash { Node: NodeSelector.One { Node: var node } } => CreateCrashFault(node).Id,
        PlannedAction.Pause { Node: NodeSelector.One { Node: var node } } => CreatePauseFault(node).Id,
        _ => $"fault-{RandomNumberGenerator.GetHexString(8, lowercase: true)}",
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
