using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Practice;

namespace DynamoKv.Engine.Assignments;

/// <summary>
/// Scores submissions from the teacher's file, for both the homework page and grading. All limits count events rather
/// than time, so a score does not depend on the machine. Thread-safe.
/// </summary>
/// <param name="judge">Caches Fix it verdicts, so use one scorer for all students. Null creates a new judge.</param>
internal sealed class AssignmentScorer(Assignment assignment, ChallengeJudge? judge = null)
{
    private readonly ChallengeJudge _judge = judge ?? new ChallengeJudge();

    public async Task<SubmissionScore> ScoreAsync(Submission submission, CancellationToken cancellation)
    {
        if (submission.AssignmentId != assignment.Id)
        {
            var mismatch = $"The submission is for the assignment '{submission.AssignmentId}', not '{assignment.Id}'.";
            return new([.. assignment.Items.Select(item => ItemScore.Unsolved(item, mismatch))], mismatch);
        }

        var scores = new List<ItemScore>();
        foreach (var item in assignment.Items)
        {
            var answer = submission.Answers.GetValueOrDefault(item.Id);
            scores.Add(await ScoreAsync(item, submission.Student, answer, cancellation));
        }

        var unsolved = scores.Where(score => !score.IsSolved).Select(score => $"{score.Item.Id}: {score.Reason}");
        return new([.. scores], string.Join(' ', unsolved.DefaultIfEmpty("Every item is solved.")));
    }

    /// <param name="answer">The student's answer, or null if the student has not started the item.</param>
    public async Task<ItemScore> ScoreAsync(
        AssignmentItem item, string student, ItemAnswer? answer, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        var variant = new AssignmentVariant(assignment, student);
        try
        {
            return (item, answer) switch
            {
                (_, null) => ItemScore.Unsolved(item, "Not answered."),
                (_, ItemAnswer.Unreadable bad) => ItemScore.Unsolved(item, $"The answer cannot be read: {bad.Reason}"),
                (AssignmentItem.OfChallenge challenge, ItemAnswer.ToChallenge given) =>
                    Score(item, await _judge.JudgeAsync(variant.ChallengeOf(challenge), given.Answer, cancellation)),
                (AssignmentItem.OfQuestions questions, ItemAnswer.ToQuestions given) =>
                    Score(item, variant.QuestionsOf(questions), given.Typed),
                (AssignmentItem.OfLesson lesson, ItemAnswer.ToLesson given) =>
                    LessonScorer.Score(item, variant.LessonOf(lesson), given, assignment.Allow, cancellation),
                _ => ItemScore.Unsolved(item, "The answer is for a different kind of item."),
            };
        }
        catch (Exception error) when (IsReplayError(error))
        {
            return ItemScore.Unsolved(item, $"The item cannot be replayed. {error.Message}");
        }
    }

    /// <summary>The simulator can refuse a hand-edited move, or an action in a teacher's untested lesson.</summary>
    public static bool IsReplayError(Exception error) =>
        error is ArgumentException or InvalidOperationException or OverflowException;

    private static ItemScore Score(AssignmentItem item, ChallengeVerdict verdict) =>
        ItemScore.Of(item, verdict) with
        {
            Replays = verdict.Replay is { } replay ? [new ItemReplay(item.Id, replay)] : [],
        };

    private static ItemScore Score(
        AssignmentItem item, ImmutableArray<PracticeQuestion> questions, ImmutableArray<string> typed)
    {
        var missed = questions.Index()
            .Where(question => !question.Item.Check(typed.ElementAtOrDefault(question.Index)).IsRight)
            .Select(question => question.Index + 1).ToArray();
        var right = questions.Length - missed.Length;
        var detail = missed is [] ? "" : $"Wrong or not answered: {string.Join(", ", missed)}.";
        return ItemScore.Of(item, right, questions.Length, $"{right} of {questions.Length} answers right. {detail}");
    }
}
