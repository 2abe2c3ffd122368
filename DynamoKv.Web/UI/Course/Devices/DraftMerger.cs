using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Lessons;
using DynamoKv.Web.UI.Course.Challenges;
using DynamoKv.Web.UI.Course.Lessons;

namespace DynamoKv.Web.UI.Course.Devices;

/// <summary>Merges two devices' moves in challenges and tasks, and keeps the draft that extends the other.</summary>
/// <param name="takesIncoming">Decides a conflict. Returns true to replace this browser's draft.</param>
internal sealed class DraftMerger(Func<DraftConflict, bool> takesIncoming)
{
    /// <summary>Keeps the better score and its answer. The drafts are compared only if the scores are equal.</summary>
    public SavedChallengeState MergeChallenge(
        string id, Challenge? challenge, SavedChallengeState own, SavedChallengeState incoming)
    {
        var isIncomingBetter = incoming.Best is not null && (own.Best is null || incoming.Best < own.Best);
        var (better, other) = isIncomingBetter ? (incoming, own) : (own, incoming);
        if (other.ReadAnswer() is not { IsEmpty: false } otherDraft)
        {
            return better;
        }

        if (better.ReadAnswer() is not { IsEmpty: false } draft)
        {
            return better with { Answer = other.Answer };
        }

        if (own.Best != incoming.Best || Extends(draft, otherDraft))
        {
            return better;
        }

        var isIncomingKept = Extends(otherDraft, draft) || takesIncoming(new(
            id, challenge?.Title ?? id,
            DraftDescriber.Describe(challenge, draft, otherDraft),
            DraftDescriber.Describe(challenge, otherDraft, draft)));
        return isIncomingKept ? incoming : own;
    }

    /// <summary>Merges the values of <see cref="SavedLessonState.Moves"/>, task by task.</summary>
    public string? MergeTasks(Lesson lesson, string? own, string? incoming)
    {
        if (own is null || incoming is null)
        {
            return own ?? incoming;
        }

        var (ours, theirs) = (TaskAttempts.Parse(own), TaskAttempts.Parse(incoming));
        var merged = new TaskAttempts(
            MergeSteps(lesson, nameof(TaskAttempts.Solved), ours.Solved, theirs.Solved),
            MergeSteps(lesson, nameof(TaskAttempts.Unfinished), ours.Unfinished, theirs.Unfinished));

        // If the moves of both devices are too many to save, only those of one device can be kept.
        return merged == ours ? own : merged.Serialize() ?? (takesIncoming(CreateConflict()) ? incoming : own);

        DraftConflict CreateConflict() => new(
            lesson.Id, lesson.Title,
            DraftDescriber.Describe(lesson, ours, theirs), DraftDescriber.Describe(lesson, theirs, ours));
    }

    private ItemAnswer.ToLesson MergeSteps(
        Lesson lesson, string kind, ItemAnswer.ToLesson own, ItemAnswer.ToLesson incoming)
    {
        var merged = own;
        foreach (var step in lesson.Steps)
        {
            if (incoming.Steps.GetValueOrDefault(step.Id) is not LessonStepAnswer.Moves theirs)
            {
                continue;
            }

            var title = TextTemplate.Format(DeviceText.TaskTitle, lesson.Title, step.Title);
            if (own.Steps.GetValueOrDefault(step.Id) is not LessonStepAnswer.Moves ours
                || (!Extends(ours, theirs) && (Extends(theirs, ours)
                    || takesIncoming(new(
                        $"{lesson.Id}/{step.Id}/{kind}", title,
                        DraftDescriber.Describe(ours, theirs), DraftDescriber.Describe(theirs, ours))))))
            {
                merged = merged.With(step.Id, theirs);
            }
        }

        return merged;
    }

    private static bool Extends(ChallengeAnswer longer, ChallengeAnswer shorter) =>
        !shorter.Settings.Except(longer.Settings).Any()
        && new ChallengeAnswer { Moves = [.. longer.Moves.Take(shorter.Moves.Length)] }
            == new ChallengeAnswer { Moves = shorter.Moves };

    /// <summary>Of two attempts with the same moves, the one that has run longer extends the other.</summary>
    private static bool Extends(LessonStepAnswer.Moves longer, LessonStepAnswer.Moves shorter) =>
        ListLines(longer).Take(shorter.Actions.Length).SequenceEqual(ListLines(shorter))
        && (longer.Actions.Length > shorter.Actions.Length || longer.Event >= shorter.Event);

    private static IEnumerable<string> ListLines(LessonStepAnswer.Moves moves) =>
        moves.Actions.Select(action => action.ToScenarioLine());
}
