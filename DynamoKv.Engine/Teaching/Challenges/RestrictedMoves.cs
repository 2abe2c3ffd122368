using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Challenges;

/// <summary>
/// Classifies every move for challenges, lesson tasks and graded scenarios. Each <c>Of</c> method returns the
/// permissions of which the move needs any one, or none for an ordinary move. The switches have no default arm, so a
/// new kind of move is never accepted by accident.
/// </summary>
internal static class RestrictedMoves
{
    public static ScenarioValueCodec<ImmutableArray<RestrictedMove>> Codec { get; } =
        new ListCodec<RestrictedMove>(ScalarCodecs.Choice(
            ("quorums", RestrictedMove.Quorums), ("membership", RestrictedMove.Membership),
            ("disks", RestrictedMove.Disks), ("load", RestrictedMove.Load)));

    public static ImmutableArray<RestrictedMove> Of(LessonAct move) => move switch
    {
        LessonAct.Ask request => Of(request.Options),
        LessonAct.Act done => Of(done.Action),
        LessonAct.Wait => [],
    };

    public static ImmutableArray<RestrictedMove> Of(ScenarioAction action) => action switch
    {
        RequestAction request => Of(request.Request.Options),
        PlanFaultAction plan => Of(plan.Fault.What),
        CommandAction command => Of(command.Command),
        CrashAction { Loss: CrashLoss.Disk } or BitFlipAction or RollbackAction => [RestrictedMove.Disks],
        StartNodeAction or JoinAction or LeaveAction => [RestrictedMove.Membership],
        LoadAction => [RestrictedMove.Load],
        CrashAction or RestartAction or PauseAction or ResumeAction or HealAction or MessageAction
            or PartitionAction or CutAction or CutsAction or LinkAction or ClientCutAction
            or DisconnectAction or SuspendAction
            or SlowNodeAction or ClockAction or SlowDiskAction or FullDiskAction or FailCommitAction => [],
    };

    public static ImmutableArray<RestrictedMove> Of(PlannedAction fault) => fault switch
    {
        PlannedAction.Do plain => Of(plain.Action),
        PlannedAction.Crash { Loss: CrashLoss.Disk } or PlannedAction.BitFlip or PlannedAction.Rollback =>
            [RestrictedMove.Disks],
        PlannedAction.Leave => [RestrictedMove.Membership],
        PlannedAction.Crash or PlannedAction.Pause or PlannedAction.Partition or PlannedAction.ShapedPartition
            or PlannedAction.Cut or PlannedAction.Link or PlannedAction.SlowNode or PlannedAction.Clock
            or PlannedAction.SlowDisk or PlannedAction.FullDisk or PlannedAction.FailCommit => [],
    };

    public static ImmutableArray<RestrictedMove> Of(NodeCommand command) => command switch
    {
        NodeCommand.StageQuorum => [RestrictedMove.Quorums],
        NodeCommand.StageJoin or NodeCommand.StageLeave or NodeCommand.ForgetMember => [RestrictedMove.Membership],

        // The plan may hold a change of either kind that the teacher has staged.
        NodeCommand.CommitPlan or NodeCommand.ClearPlan => [RestrictedMove.Membership, RestrictedMove.Quorums],
        NodeCommand.ShowPlan or NodeCommand.DeliverHints or NodeCommand.ReapNow
            or NodeCommand.PauseTransfers or NodeCommand.ResumeTransfers or NodeCommand.Compare
            or NodeCommand.ExchangeWith or NodeCommand.PauseAntiEntropy or NodeCommand.ResumeAntiEntropy => [],
    };

    public static ImmutableArray<RestrictedMove> Of(RequestOptions options) =>
        KeepQuorumOptions(options) == RequestOptions.None ? [] : [RestrictedMove.Quorums];

    /// <summary>Every option except these two changes the size of a quorum, or which responses count.</summary>
    public static RequestOptions KeepQuorumOptions(RequestOptions options) =>
        options with { Timeout = null, OnlyIfUnchanged = false };

    /// <summary>Returns the number of tokens that an action adds to the ring.</summary>
    public static int CountTokens(ScenarioAction action) => action switch
    {
        JoinAction join => join.Tokens,
        PlanFaultAction { Fault.What: PlannedAction.Do plain } => CountTokens(plain.Action),
        CommandAction { Command: NodeCommand.StageJoin join } => join.Tokens,
        CommandAction { Command: NodeCommand.ForgetMember { By: { } replacement } } => replacement.Tokens,
        _ => 0,
    };

    /// <summary>Returns the reason to reject a move, or null if it is ordinary or permitted.</summary>
    public static string? FindProblem(ImmutableArray<RestrictedMove> needed, IEnumerable<RestrictedMove> permits) =>
        needed.IsEmpty || needed.Intersect(permits).Any() ? null : Describe(needed[0]);

    private static string Describe(RestrictedMove move) => move switch
    {
        RestrictedMove.Quorums => "Changing N, R, W or another quorum setting is not allowed.",
        RestrictedMove.Membership => "Changing the membership is not allowed.",
        RestrictedMove.Load => "Changing the load is not allowed.",
        _ => "Destroying or corrupting a disk is not allowed.",
    };
}
