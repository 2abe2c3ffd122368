using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.RealRuns.Faults;

/// <summary>One concrete action of a fault timeline.</summary>
/// <param name="Action">The action, or null if the step only logs a decision, such as the result of a selector.</param>
/// <param name="Events">The events that the simulator logged for the step.</param>
internal sealed record FaultStep(Instant At, ScenarioAction? Action, ImmutableArray<LogEntry> Events)
{
    /// <summary>The calls to make before the node's process is paused.</summary>
    public ImmutableArray<FaultApiCall> CallsBefore { get; init; } = [];

    /// <summary>The calls that inject or heal a fault, or that update a node whose process has just come up.</summary>
    public ImmutableArray<FaultApiCall> Calls { get; init; } = [];

    /// <summary>The node whose process or membership the action changes, or null for any other action.</summary>
    public NodeId? Process => Action switch
    {
        CrashAction crash => crash.Node,
        RestartAction restart => restart.Node,
        PauseAction pause => pause.Node,
        ResumeAction resume => resume.Node,
        JoinAction join => join.Node,
        LeaveAction leave => leave.Node,
        _ => null,
    };

    /// <summary>Whether the action takes time even on an idle machine.</summary>
    public bool IsSlow => Action is RestartAction or JoinAction or LeaveAction;

    /// <summary>Whether the action starts a process.</summary>
    public bool IsStart => Events.Any(entry => entry.What is WorldEvent.NodeRestarted);
}
