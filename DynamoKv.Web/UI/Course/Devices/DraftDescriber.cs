using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Web.UI.Course.Lessons;

namespace DynamoKv.Web.UI.Course.Devices;

/// <summary>Describes how a draft differs from another, in the words of the challenge page.</summary>
internal static class DraftDescriber
{
    /// <summary>Lists the moves from the first one that differs, and the settings that differ.</summary>
    /// <param name="challenge">Supplies the settings' titles. Null if the challenge's file is invalid.</param>
    public static string Describe(Challenge? challenge, ChallengeAnswer draft, ChallengeAnswer other)
    {
        var shared = CountShared(draft.Moves.Select(MoveText.Format), other.Moves.Select(MoveText.Format));
        var settings = draft.Settings.Except(other.Settings).Select(choice => TextTemplate.Format(
            DeviceText.DraftSetting,
            challenge?.FixIt?.Settings.FirstOrDefault(setting => setting.Id == choice.Key)?.Title ?? choice.Key,
            choice.Value));
        return JoinLines(Number(MoveDescriber.Describe(draft.Moves)).Skip(shared).Concat(settings));
    }

    /// <summary>Lists a task's moves with their times, because two moves can differ in nothing else.</summary>
    public static string Describe(LessonStepAnswer.Moves draft, LessonStepAnswer.Moves? other) =>
        JoinLines(ListDifferentMoves(draft, other));

    /// <summary>Lists the moves that differ in each task of a lesson, under the task's title.</summary>
    public static string Describe(Lesson lesson, TaskAttempts draft, TaskAttempts other)
    {
        (ItemAnswer.ToLesson Draft, ItemAnswer.ToLesson Other)[] pairs =
            [(draft.Solved, other.Solved), (draft.Unfinished, other.Unfinished)];
        return JoinLines(
            from step in lesson.Steps
            from pair in pairs
            let moves = pair.Draft.Steps.GetValueOrDefault(step.Id) as LessonStepAnswer.Moves
            where moves is not null
            let lines = ListDifferentMoves(moves, pair.Other.Steps.GetValueOrDefault(step.Id) as LessonStepAnswer.Moves)
            where lines.Length > 0
            select JoinLines(lines.Prepend(step.Title)));
    }

    private static string[] ListDifferentMoves(LessonStepAnswer.Moves draft, LessonStepAnswer.Moves? other)
    {
        var shared = CountShared(
            draft.Actions.Select(move => move.ToScenarioLine()),
            other?.Actions.Select(move => move.ToScenarioLine()) ?? []);
        ImmutableArray<LessonAct> acts = [.. draft.Actions.Select(move => new LessonAct.Act(move.Action))];
        var timed = MoveDescriber.Describe(acts).Zip(draft.Actions, (words, move) =>
            TextTemplate.Format(DeviceText.DraftTimedMove, words, TextTemplate.FormatTime(move.At)));
        return [.. Number(timed).Skip(shared)];
    }

    private static int CountShared(IEnumerable<string> first, IEnumerable<string> second) =>
        first.Zip(second).TakeWhile(pair => pair.First == pair.Second).Count();

    private static IEnumerable<string> Number(IEnumerable<string> moves) =>
        moves.Select((move, index) => TextTemplate.Format(DeviceText.DraftMove, index + 1, move));

    private static string JoinLines(IEnumerable<string> lines) =>
        string.Join('\n', lines.DefaultIfEmpty(DeviceText.NoOtherMoves));
}
