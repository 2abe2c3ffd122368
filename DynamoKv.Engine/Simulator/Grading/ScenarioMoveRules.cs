using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Grading;

/// <summary>Finds the moves in a submitted scenario that the teacher has not allowed.</summary>
internal static class ScenarioMoveRules
{
    private const int MaxQuotedLength = 300;
    private const string UnknownMove = "is of a kind that cannot be graded";

    /// <summary>Describes the first move that is not allowed. Returns null if there is none.</summary>
    /// <param name="start">The teacher's scenario, which defines the quorums that requests must use.</param>
    public static string? FindViolation(ScenarioMoves moves, ScenarioFile start, ImmutableArray<RestrictedMove> allowed)
    {
        // A script step with options of its own discards all of 'workload.request', which can also change a quorum.
        var usual = start.Workload?.Request ?? RequestOptions.None;
        return FindFirst("faults", moves.Faults, ScenarioMoves.Identify, fault => CheckFault(fault.What))
            ?? FindFirst("workload.script", moves.Script, ScenarioMoves.Identify, step =>
                CheckRequest(step.Options ?? usual, usual))
            ?? FindFirst("by_hand", moves.ByHand, ScenarioMoves.Identify, line => CheckAction(line.Action));

        string? CheckFault(PlannedAction fault) =>
            RestrictedMoves.Of(fault) is { } kind ? Require(kind) : IsOrdinary(fault) ? null : UnknownMove;

        string? CheckAction(ScenarioAction action) => action switch
        {
            RequestAction request => CheckRequest(request.Request.Options, usual, RequestOptions.None),
            PlanFaultAction plan => CheckFault(plan.Fault.What),

            // The plan may hold a change that the teacher has staged.
            CommandAction { Command: NodeCommand.CommitPlan or NodeCommand.ClearPlan } =>
                allowed.Contains(RestrictedMove.Quorums) ? null : Require(RestrictedMove.Membership),
            _ => RestrictedMoves.Of(action) is { } kind ? Require(kind) : IsOrdinary(action) ? null : UnknownMove,
        };

        string? CheckRequest(RequestOptions options, params RequestOptions[] permitted) =>
            permitted.Any(other => Normalize(other, start) == Normalize(options, start))
                ? null
                : Require(RestrictedMove.Quorums);

        string? Require(RestrictedMove kind) => allowed.Contains(kind) ? null : Describe(kind);
    }

    /// <summary>Returns the name that the --allow option shares with the 'allow' field of an assignment.</summary>
    public static string GetKeyword(RestrictedMove move) => RestrictedMoves.Codec.Format([move]).Trim('[', ']');

    private static string? FindFirst<T>(
        string section, ImmutableArray<T> moves, Func<T, string> format, Func<T, string?> check) => moves
        .Select(move => check(move) is { } problem
            ? $"The move {GradeText.Shorten(format(move), MaxQuotedLength)} in '{section}' {problem}."
            : null)
        .FirstOrDefault(violation => violation is not null);

    // These lists are explicit, so that a new kind of move is rejected until it has been classified.
    private static bool IsOrdinary(PlannedAction fault) => fault
        is PlannedAction.Crash { Loss: CrashLoss.Memory or CrashLoss.Unsynced } or PlannedAction.Pause
        or PlannedAction.Partition or PlannedAction.ShapedPartition or PlannedAction.Cut or PlannedAction.Link
        or PlannedAction.SlowNode or PlannedAction.Clock
        or PlannedAction.SlowDisk or PlannedAction.FullDisk or PlannedAction.FailCommit;

    private static bool IsOrdinary(ScenarioAction action) => action
        is CrashAction { Loss: CrashLoss.Memory or CrashLoss.Unsynced } or RestartAction or PauseAction or ResumeAction
        or PartitionAction or CutAction or CutsAction or LinkAction or ClientCutAction or HealAction
        or SlowNodeAction or ClockAction or SlowDiskAction or FullDiskAction or FailCommitAction
        or DeliverMessageAction or DropMessageAction or DelayMessageAction or DuplicateMessageAction
        or CommandAction
        {
            Command: NodeCommand.ShowPlan or NodeCommand.DeliverHints or NodeCommand.ReapNow
                or NodeCommand.PauseTransfers or NodeCommand.ResumeTransfers or NodeCommand.Compare
                or NodeCommand.ExchangeWith or NodeCommand.PauseAntiEntropy or NodeCommand.ResumeAntiEntropy,
        };

    private static string Describe(RestrictedMove move) => move switch
    {
        RestrictedMove.Quorums => "changes N, R, W or another quorum setting",
        RestrictedMove.Membership => "changes the membership",
        RestrictedMove.Disks => "destroys or corrupts a disk",
        _ => throw new ArgumentOutOfRangeException(nameof(move), move, "Unknown kind of move."),
    } + $", which requires --allow {GetKeyword(move)}";

    /// <summary>
    /// Clears the options that students may choose, and the overrides that only repeat the cluster's settings. Every
    /// other option must match the teacher's, including any that is added in the future.
    /// </summary>
    private static RequestOptions Normalize(RequestOptions options, ScenarioFile start)
    {
        var (node, quorum) = (start.Cluster.Node, start.Cluster.Node.Quorum);
        options = options with { Timeout = null, OnlyIfUnchanged = false };
        return start.ByHand.Any(line => line.Action is CommandAction { Command: NodeCommand.StageQuorum })
            ? options
            : options with
            {
                Replicas = NullIfSame(options.Replicas, quorum.N),
                Read = NullIfSame(options.Read, quorum.R),
                Write = NullIfSame(options.Write, quorum.W),
                PrimariesRead = NullIfSame(options.PrimariesRead, quorum.PrimariesRead),
                PrimariesWrite = NullIfSame(options.PrimariesWrite, quorum.PrimariesWrite),
                IsSloppy = NullIfSame(options.IsSloppy, node.Handoff?.IsSloppy ?? false),
            };
    }

    private static T? NullIfSame<T>(T? value, T setting)
        where T : struct => value.Equals(setting) ? null : value;
}
