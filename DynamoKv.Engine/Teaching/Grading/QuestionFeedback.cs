using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Questions;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Practice;

namespace DynamoKv.Engine.Grading;

/// <summary>One question or task of an assignment, with the student's answer and the worked solution.</summary>
/// <remarks>The question and the solution may contain <see cref="InlineMarkup"/>. The answer is plain text.</remarks>
internal sealed record QuestionFeedback(string Title, string Question, string? Given, IReadOnlyList<string> Solution)
{
    /// <summary>Returns nothing for an item that cannot be replayed. The item's score reports that.</summary>
    public static QuestionFeedback[] For(AssignmentItem item, AssignmentVariant variant, ItemAnswer? answer)
    {
        try
        {
            return [.. Describe(item, variant, answer)];
        }
        catch (Exception error) when (AssignmentScorer.IsReplayError(error))
        {
            return [];
        }
    }

    private static IEnumerable<QuestionFeedback> Describe(
        AssignmentItem item, AssignmentVariant variant, ItemAnswer? answer) =>
        item switch
        {
            AssignmentItem.OfQuestions questions => variant.QuestionsOf(questions).Select((question, index) => ForPractice(
                $"{item.Title}, question {index + 1}", question, (answer as ItemAnswer.ToQuestions)?.Typed.ElementAtOrDefault(index))),
            AssignmentItem.OfChallenge challenge => [ForChallenge(variant.ChallengeOf(challenge), answer as ItemAnswer.ToChallenge)],
            _ => ForLesson(variant.LessonOf((AssignmentItem.OfLesson)item), answer as ItemAnswer.ToLesson ?? ItemAnswer.ToLesson.Empty),
        };

    private static QuestionFeedback ForPractice(string title, PracticeQuestion question, string? typed)
    {
        var verdict = question.Check(typed);
        var given = string.IsNullOrWhiteSpace(typed) ? null : $"{typed}\n{(verdict.IsRight ? "Right." : "Wrong.")} {verdict.Feedback}";
        return new(title, question.Prompt, given, [question.Answer, .. question.Steps]);
    }

    private static QuestionFeedback ForChallenge(Challenge challenge, ItemAnswer.ToChallenge? given) => new(
        challenge.Title, challenge.Text, given is null ? null : DescribeAnswer(challenge, given.Answer),
        [DescribeAnswer(challenge, challenge.Solution ?? ChallengeAnswer.Empty), challenge.Explanation]);

    private static string DescribeAnswer(Challenge challenge, ChallengeAnswer answer) =>
        ListMoves(answer.Moves) + string.Join('\n', answer.Settings.Select(set =>
            $"{challenge.FixIt?.Settings.FirstOrDefault(one => one.Id == set.Key)?.Title ?? set.Key}: {set.Value}"));

    private static string ListMoves(IEnumerable<LessonAct> moves) => string.Join(
        '\n', MoveDescriber.Describe(moves.ToImmutableArray()).Select((move, index) => $"{index + 1}. {move}"));

    private static IEnumerable<QuestionFeedback> ForLesson(Lesson lesson, ItemAnswer.ToLesson answer)
    {
        foreach (var (index, step) in lesson.Steps.Index())
        {
            var (title, given) = ($"{lesson.Title}: {step.Title}", answer.Steps.GetValueOrDefault(step.Id));
            if (step is LessonStep.Do task)
            {
                var moves = (given as LessonStepAnswer.Moves)?.Actions.Select(move => new LessonAct.Act(move.Action));
                yield return new(title, task.Text, moves is null ? null : ListMoves(moves),
                    [ListMoves(task.Good), task.Says]);
            }
            else if (Ask(lesson, index) is var (question, options, _))
            {
                var chosen = options.ElementAtOrDefault((given as LessonStepAnswer.Choice)?.Option ?? -1);
                var answered = chosen is null ? null : InlineMarkup.ToPlainText(chosen.Text);
                yield return new(title, $"{step.Text.Trim()}\n{question}", answered,
                    [.. options.Where(option => option.IsRight).SelectMany(option => new[] { option.Text, option.Says })]);
            }
        }
    }

    private static AskedQuestion? Ask(Lesson lesson, int index)
    {
        if (lesson.Steps[index] is not LessonStep.Quiz quiz)
        {
            return lesson.Steps[index] is LessonStep.Prediction bet ? new(bet.Question, bet.Options, null) : null;
        }

        using var player = LessonPlayer.At(lesson, index);
        return quiz.Ask.Ask(player.Look(player.Head));
    }
}
