using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Challenges;

/// <summary>Recognizes restricted moves. Each <c>Of</c> method returns null for an unrestricted move.</summary>
internal static class RestrictedMoves
{
    public static ScenarioValueCodec<ImmutableArray<RestrictedMove>> Codec { get; } =
        new ListCodec<RestrictedMove>(ScalarCodecs.Choice(
            ("quorums", RestrictedMove.Quorums), ("membership", RestrictedMove.Membership),
            ("disks", RestrictedMove.Disks)));

    public static RestrictedMove? Of(LessonAct move) => move switch
    {
        LessonAct.Ask request => Of(request.Options),
        LessonAct.Act done => Of(done.Action),
        _ => null,
    };

    public static RestrictedMove? Of(ScenarioAction action) => action switch
    {
        RequestAction request => Of(request.Request.Options),
        PlanFaultAction plan => Of(plan.Fault.What),
        CrashAction { Loss: CrashLoss.Disk } or BitFlipAction => RestrictedMove.Disks,
        StartNodeAction or JoinAction or LeaveAction => RestrictedMove.Membership,
        CommandAction { Command: NodeCommand.StageQuorum } => RestrictedMove.Quorums,
        CommandAction { Command: NodeCommand.StageJoin or NodeCommand.StageLeave or NodeCommand.ForgetMember } =>
            RestrictedMove.Membership,
        _ => null,
    };

    public static RestrictedMove? Of(PlannedAction fault) => fault switch
    {
        PlannedAction.Crash { Loss: CrashLoss.Disk } or PlannedAction.BitFlip => RestrictedMove.Disks,
        PlannedAction.Leave => RestrictedMove.Membership,
        PlannedAction.Do plain => Of(plain.Action),
        _ => null,
    };

    /// <summary>Every option except these two changes the size of a quorum, or which responses count.</summary>
    public static RestrictedMove? Of(RequestOptions options) =>
        options with { Timeout = null, OnlyIfUnchanged = false } == RequestOptions.None ? null : RestrictedMove.Quorums;

    /// <summary>Returns the reason to reject a move, or null if it is unrestricted or permitted.</summary>
    public static string? FindProblem(RestrictedMove? move, IEnumerable<RestrictedMove> permits) => move switch
    {
        null => null,
        { } kind when permits.Contains(kind) => null,
        RestrictedMove.Quorums => "Changing N, R, W or another quorum setting is not allowed.",
        RestrictedMove.Membership => "Changing the membership is not allowed.",
        _ => "Destroying or corrupting a disk is not allowed.",
    };
}
