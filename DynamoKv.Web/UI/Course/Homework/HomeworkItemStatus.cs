using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Practice;

namespace DynamoKv.Web.UI.Course.Homework;

/// <summary>What the overview says about a student's answer to one item.</summary>
/// <param name="Points">The points earned, or null if they are unknown or hidden.</param>
internal sealed record HomeworkItemStatus(
    string Label, string? Detail = null, decimal? Points = null, bool IsSolved = false)
{
    /// <param name="score">The score of the answer, or null if it has not been scored.</param>
    /// <param name="unscoredReason">The reason that answers are not scored on this page, if any.</param>
    public static HomeworkItemStatus Of(
        Assignment assignment, AssignmentItem item, Submission submission, ItemScore? score, string? unscoredReason) =>
        (item, submission.Answers.GetValueOrDefault(item.Id), score) switch
        {
            (_, null, _) => new(HomeworkPageText.NotStarted),
            (AssignmentItem.OfQuestions questions, var answer, _) => CountAnswers(
                new AssignmentVariant(assignment, submission.Student).QuestionsOf(questions),
                (answer as ItemAnswer.ToQuestions)?.Typed ?? []),
            (_, _, null) => new(
                unscoredReason is null ? HomeworkPageText.Checking : HomeworkPageText.NotChecked, unscoredReason),
            (_, _, { IsSolved: true }) => new(HomeworkPageText.Solved, null, score.Points, IsSolved: true),
            _ => new(
                score.Points > 0 ? HomeworkPageText.PartlySolved : HomeworkPageText.NotSolved,
                score.Reason, score.Points),
        };

    public static string DescribeKind(AssignmentItem item) => item switch
    {
        AssignmentItem.OfChallenge => HomeworkPageText.KindChallenge,
        AssignmentItem.OfQuestions questions => TextTemplate.Format(HomeworkPageText.KindQuestions, questions.Count),
        _ => HomeworkPageText.KindLesson,
    };

    public static string DescribePoints(decimal maxPoints, decimal? earned)
    {
        var template = maxPoints == 1 ? HomeworkPageText.OnePoint : HomeworkPageText.Points;
        var total = TextTemplate.Format(template, maxPoints);
        return earned is null ? total : TextTemplate.Format(HomeworkPageText.PointsEarned, earned, total);
    }

    // The status must be the same for right and wrong answers.
    private static HomeworkItemStatus CountAnswers(
        ImmutableArray<PracticeQuestion> questions, ImmutableArray<string> typed)
    {
        var given = questions.Zip(typed).Index().Where(pair => !string.IsNullOrWhiteSpace(pair.Item.Second)).ToArray();
        var unreadable = given
            .Where(pair => pair.Item.First.Check(pair.Item.Second).Outcome == PracticeOutcome.Unreadable)
            .Select(pair => pair.Index + 1).ToArray();
        return new(
            TextTemplate.Format(HomeworkPageText.Answered, given.Length - unreadable.Length, questions.Length),
            unreadable is [] ? null
                : TextTemplate.Format(HomeworkPageText.Unreadable, TextTemplate.FormatList(unreadable)));
    }
}
