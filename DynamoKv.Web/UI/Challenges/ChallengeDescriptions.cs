using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.UI.Challenges;

/// <summary>Describes challenges and moves for the player.</summary>
internal static class ChallengeDescriptions
{
    public static string DescribeKind(Challenge challenge) =>
        challenge.BreakIt is null ? ChallengeText.FixIt : ChallengeText.BreakIt;

    public static string DescribeLevel(ChallengeLevel level) => level switch
    {
        ChallengeLevel.Easy => ChallengeText.Easy,
        ChallengeLevel.Medium => ChallengeText.Medium,
        _ => ChallengeText.Hard,
    };

    /// <summary>Describes the size of an answer, such as "3 moves" or "1 change".</summary>
    public static string DescribeSize(Challenge challenge, int size) => TextTemplate.Format(
        challenge.BreakIt is null
            ? size == 1 ? ChallengeText.OneChange : ChallengeText.ManyChanges
            : size == 1 ? ChallengeText.OneMove : ChallengeText.ManyMoves,
        size);

    /// <summary>Describes one move. A fault's generated name means nothing to the player, so it is left out.</summary>
    public static string DescribeMove(ImmutableArray<LessonAct> moves, int index) => moves[index] switch
    {
        LessonAct.Wait wait => TextTemplate.Format(ChallengeText.Wait, wait.Time.TotalSeconds),
        LessonAct.Act { Action: CrashAction crash } => DescribeCrash(crash),
        LessonAct.Act { Action: RestartAction restart } => TextTemplate.Format(ChallengeText.MoveRestart, restart.Node),
        LessonAct.Act { Action: PauseAction pause } => TextTemplate.Format(ChallengeText.MovePause, pause.Node),
        LessonAct.Act { Action: ResumeAction resume } => TextTemplate.Format(ChallengeText.MoveResume, resume.Node),
        LessonAct.Act { Action: PartitionAction partition } => TextTemplate.Format(
            ChallengeText.MovePartition, string.Join(" | ", partition.Groups.Select(side => string.Join(", ", side)))),
        LessonAct.Act { Action: CutAction cut } =>
            TextTemplate.Format(ChallengeText.MoveCut, cut.Sender, string.Join(", ", cut.Receivers)),
        LessonAct.Act { Action: HealAction heal } => FindFault(moves[..index], heal.Fault) is > 0 and var number
            ? TextTemplate.Format(ChallengeText.MoveHealEarlier, number)
            : TextTemplate.Format(ChallengeText.MoveHeal, heal.Fault),
        LessonAct.Act { Action: CommandAction { Command: NodeCommand.DeliverHints } hints } =>
            TextTemplate.Format(ChallengeText.MoveHints, hints.Node),
        var other => other.Words,
    };

    public static string DescribeCrash(CrashAction crash) => TextTemplate.Format(
        crash.Loss switch
        {
            CrashLoss.Memory => ChallengeText.MoveCrash,
            CrashLoss.Unsynced => ChallengeText.MovePowerOff,
            _ => ChallengeText.MoveLoseDisk,
        },
        crash.Node);

    private static int FindFault(ImmutableArray<LessonAct> moves, string name) => 1 + Array.FindLastIndex(
        [.. moves], (LessonAct move) => move is LessonAct.Act { Action: FaultAction fault } && fault.Fault == name);
}
