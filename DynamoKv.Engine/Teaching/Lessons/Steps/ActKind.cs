// Classifies the actions that a lesson step can allow.
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Lessons.Steps;

/// <summary>A kind of action that a lesson step can allow the student to perform.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum ActKind
{
    Get,

    Put,

    Delete,

    Crash,

    Restart,

    Pause,

    Partition,

    /// <summary>Slow down the network or a disk, or heal that fault.</summary>
    Slow,

    /// <summary>Deliver, drop, delay or duplicate a single message.</summary>
    Messages,

    /// <summary>Trigger hinted handoff.</summary>
    Hints,

    /// <summary>Compare and synchronize replicas.</summary>
    Repair,

    /// <summary>Add or remove nodes.</summary>
    Members,
}

/// <summary>Classifies requests, actions and commands by <see cref="ActKind"/>.</summary>
internal static class ActKinds
{
    public static ImmutableArray<ActKind> All { get; } = [.. Enum.GetValues<ActKind>()];

    /// <summary>Returns the keyword used in lesson files, such as "partition".</summary>
    public static string WordOf(ActKind kind) => kind.ToString().ToLowerInvariant();

    public static ActKind Of(OperationKind request) => request switch
    {
        OperationKind.Get => ActKind.Get,
        OperationKind.Put => ActKind.Put,
        _ => ActKind.Delete,
    };

    public static ImmutableArray<ActKind> Of(ScenarioAction action) => action switch
    {
        RequestAction request => [Of(request.Request.Kind)],
        CrashAction => [ActKind.Crash],
        RestartAction => [ActKind.Restart],
        PauseAction or ResumeAction or SuspendAction => [ActKind.Pause],
        PartitionAction or CutAction or CutsAction or ClientCutAction or DisconnectAction => [ActKind.Partition],
        HealAction => [ActKind.Partition, ActKind.Slow],
        DeliverMessageAction or DropMessageAction or DelayMessageAction or DuplicateMessageAction => [ActKind.Messages],
        StartNodeAction or JoinAction or LeaveAction => [ActKind.Members],
        CommandAction command => [Of(command.Command)],
        PlanFaultAction plan => [Of(plan.Fault.What)],
        _ => [ActKind.Slow], // Link, disk and clock faults.
    };

    public static ActKind Of(PlannedAction fault) => fault switch
    {
        PlannedAction.Crash => ActKind.Crash,
        PlannedAction.Pause => ActKind.Pause,
        PlannedAction.Partition or PlannedAction.ShapedPartition or PlannedAction.Cut => ActKind.Partition,
        PlannedAction.Leave => ActKind.Members,
        PlannedAction.Do plain => Of(plain.Action)[0],
        _ => ActKind.Slow,
    };

    public static ActKind Of(NodeCommand command) => command switch
    {
        NodeCommand.DeliverHints => ActKind.Hints,
        NodeCommand.Compare or NodeCommand.ExchangeWith or NodeCommand.PauseAntiEntropy or NodeCommand.ResumeAntiEntropy or NodeCommand.ReapNow => ActKind.Repair,
        _ => ActKind.Members,
    };
}
