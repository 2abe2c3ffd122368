using DynamoKv.Engine.Simulation;
using static System.FormattableString;

namespace DynamoKv.Engine.Lessons.Acts;

/// <summary>Describes the moves of lessons and challenges in words, for students and teachers.</summary>
internal static class MoveDescriber
{
    /// <summary>Describes a numbered list. A generated fault name means nothing, so a heal names the move.</summary>
    public static IEnumerable<string> Describe(ImmutableArray<LessonAct> moves) => moves.Select((move, index) =>
        move is LessonAct.Act { Action: HealAction heal } && FindFault(moves[..index], heal.Fault) is > 0 and var number
            ? Invariant($"Heal the fault from move {number}")
            : Describe(move));

    public static string Describe(LessonAct move) => move switch
    {
        LessonAct.Ask ask => Describe(ask.Kind, ask.Key, ask.Value, ask.Via, ask.HasContext, ask.Options)
            + (ask.Client == LessonAct.Student ? "" : $", as {ask.Client}"),
        LessonAct.Wait { Time.TotalMilliseconds: < 1000 and var time } => Invariant($"Wait {time:0.###} ms"),
        LessonAct.Wait wait => Invariant($"Wait {wait.Time.TotalSeconds:0.###} s"),
        _ => Describe(((LessonAct.Act)move).Action),
    };

    public static string Describe(ScenarioAction action) => action switch
    {
        RequestAction { Request: ClientRequest.Put put, Via: var via } => Describe(put.Kind, put.Key,
            Encoding.UTF8.GetString(put.Content.Value.Span), via, put.Context is not null, put.Options),
        RequestAction { Request: var request, Via: var via } => Describe(
            request.Kind, request.Key, "", via, request is ClientRequest.Delete { Context: not null }, request.Options),
        CrashAction { Loss: CrashLoss.Memory } crash => $"Crash {crash.Node}",
        CrashAction { Loss: CrashLoss.Unsynced } crash => $"Power off {crash.Node}",
        CrashAction crash => $"Erase the disk of {crash.Node}",
        RestartAction restart => $"Restart {restart.Node}",
        PauseAction pause => $"Pause {pause.Node}",
        ResumeAction resume => $"Resume {resume.Node}",
        StartNodeAction start => $"Start {start.Node}",
        JoinAction join => $"Add {join.Node} to the ring",
        LeaveAction leave => $"Remove {leave.Node} from the ring",
        BitFlipAction flip => $"Corrupt {flip.Key} on {flip.Node}",
        PartitionAction cut => $"Partition {string.Join(" | ", cut.Groups.Select(side => string.Join(", ", side)))}",
        CutAction cut => $"Cut the link from {cut.Sender} to {string.Join(", ", cut.Receivers)}",
        FaultAction fault => $"Inject {fault.Description}",
        HealAction heal => $"Heal “{heal.Fault}”",
        DeliverMessageAction deliver => Invariant($"Deliver message {deliver.Message}"),
        DropMessageAction drop => Invariant($"Drop message {drop.Message}"),
        DelayMessageAction delay => Invariant($"Delay message {delay.Message} by {delay.By.TotalMilliseconds} ms"),
        DuplicateMessageAction copy => Invariant($"Duplicate message {copy.Message}"),
        CommandAction command when Describe(command.Node, command.Command) is { } words => words,
        _ => action.ToScenarioLine(), // Lessons and challenges have no control for the remaining actions.
    };

    private static string? Describe(NodeId node, NodeCommand command) => command switch
    {
        NodeCommand.DeliverHints hints => $"Deliver hints from {node}{(hints.Target is { } to ? $" to {to}" : "")}",
        NodeCommand.Compare compare => $"Compare {node} with {compare.Target}",
        NodeCommand.ExchangeWith sync => $"Synchronize {node} with {sync.Target}{(sync.IsDryRun ? " (dry run)" : "")}",
        NodeCommand.StageJoin join => Invariant($"Stage the join of {join.Node} on {node} (tokens: {join.Tokens})"),
        NodeCommand.StageLeave leave => $"Stage the removal of {leave.Node} on {node}",
        NodeCommand.ForgetMember forget => $"Remove {forget.Node} by force on {node}",
        NodeCommand.ShowPlan => $"Show the plan on {node}",
        NodeCommand.CommitPlan => $"Commit the plan on {node}",
        NodeCommand.ClearPlan => $"Clear the plan on {node}",
        _ => null,
    };

    private static string Describe(
        OperationKind kind, Key key, string value, NodeId? via, bool hasContext, RequestOptions options)
    {
        (string Name, int? Count)[] quorums =
        [
            ("N", options.Replicas), ("R", options.Read), ("W", options.Write),
            ("PR", options.PrimariesRead), ("PW", options.PrimariesWrite),
        ];
        var settings = string.Join(" and ", quorums.Where(one => one.Count is not null)
            .Select(one => Invariant($"{one.Name} = {one.Count}"))
            .Concat(options.IsSloppy is { } isSloppy ? [isSloppy ? "a sloppy quorum" : "a strict quorum"] : []));
        return (kind == OperationKind.Put ? $"Put {value} under {key}" : $"{kind} {key}")
            + (via is null ? "" : $" through {via}")
            + (settings.Length == 0 ? "" : $" with {settings}")
            + (hasContext || kind == OperationKind.Get ? "" : ", without a context");
    }

    private static int FindFault(ImmutableArray<LessonAct> moves, string name) => 1 + Array.FindLastIndex(
        [.. moves], (LessonAct move) => move is LessonAct.Act { Action: FaultAction fault } && fault.Fault == name);
}
