using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;

namespace DynamoKv.Engine.Assignments;

/// <summary>
/// Scores a lesson step by step. Any answer to a prediction counts, because a wrong prediction is part of learning.
/// Questions and tasks must be right.
/// </summary>
internal static class LessonScorer
{
    /// <param name="lesson">The student's variant of the item's lesson.</param>
    public static ItemScore Score(
        AssignmentItem item, Lesson lesson, ItemAnswer.ToLesson answer, ImmutableArray<RestrictedMove> allowed,
        CancellationToken cancellation)
    {
        var (problems, replays) = (new List<string?>(), ImmutableArray.CreateBuilder<ItemReplay>());
        foreach (var (index, step) in lesson.Steps.Index().Where(entry => entry.Item.HasTask))
        {
            cancellation.ThrowIfCancellationRequested();
            var (problem, run) = (step, answer.Steps.GetValueOrDefault(step.Id)) switch
            {
                (LessonStep.Prediction bet, LessonStepAnswer.Choice choice) =>
                    (choice.Option < bet.Options.Length ? null : "The chosen option does not exist.", null),
                (LessonStep.Quiz quiz, LessonStepAnswer.Choice choice) =>
                    (CheckQuestion(lesson, index, quiz, choice.Option), null),
                (LessonStep.Do, LessonStepAnswer.Moves moves) =>
                    LessonTaskReplay.Judge(lesson, index, moves, allowed, cancellation),
                _ => ("Not answered.", null),
            };
            problems.Add(problem is null ? null : $"Step '{InlineMarkup.ToPlainText(step.Title)}': {problem}");
            if (run is not null)
            {
                replays.Add(new ItemReplay($"{item.Id}.{step.Id}", run));
            }
        }

        var done = problems.Count(problem => problem is null);
        var reason = $"{done} of {problems.Count} steps done. {string.Join(' ', problems.OfType<string>())}";
        return ItemScore.Of(item, done, problems.Count, reason) with { Replays = replays.ToImmutable() };
    }

    private static string? CheckQuestion(Lesson lesson, int index, LessonStep.Quiz quiz, int option)
    {
        using var player = LessonPlayer.At(lesson, index);
        return quiz.Ask.Ask(player.Look(player.Head))?.Options.ElementAtOrDefault(option) is { IsRight: true }
            ? null
            : "The answer is wrong.";
    }
}
