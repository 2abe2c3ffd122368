using DynamoKv.Engine.Assignments;

namespace DynamoKv.Engine.Grading;

/// <summary>Grades the files that students download from the homework page.</summary>
internal sealed class HomeworkGrader(Assignment assignment) : ISubmissionGrader
{
    private readonly AssignmentScorer _scorer = new(assignment);

    public Assignment Assignment => assignment;

    public decimal MaxPoints => assignment.MaxPoints;

    public ImmutableArray<string> ItemIds { get; } = [.. assignment.Items.Select(item => item.Id)];

    public ImmutableArray<string> Notes => [];

    public async Task<SubmissionGrade> GradeAsync(byte[] content, CancellationToken cancellationToken)
    {
        var (submission, problems) = SubmissionReader.Read(content);
        if (submission is null)
        {
            return SubmissionGrade.Fail(SubmissionReader.IsSubmission(content)
                ? $"The submission is invalid: {problems[0]}"
                : "The file is not a submission. Students download theirs from the homework page.");
        }

        var score = await _scorer.ScoreAsync(submission, cancellationToken);
        var grade = new SubmissionGrade(score.IsSolved, score.Points, score.Reason)
        {
            Student = submission.Student,
            Items = score.Items,
            Replays = [.. score.Items.SelectMany(item => item.Replays).Select(CreateReplay)],
        };
        var variant = new AssignmentVariant(assignment, submission.Student);
        return submission.AssignmentId != assignment.Id ? grade with { IsGraded = false } : grade with
        {
            Feedback = [.. assignment.Items.SelectMany(item => QuestionFeedback.For(item, variant, submission.Answers.GetValueOrDefault(item.Id)))],
            Evidence = VariantEvidence.Collect(assignment, submission),
            UnknownItems = [.. submission.Answers.Keys.Except(ItemIds)],
            Review = new(
                submission.Origin, submission.Origin.HasAssignmentChanged(assignment),
                score.Items.Any(item => submission.Answers.ContainsKey(item.Item.Id) && UsesProduction(item))),
        };
    }

    // A variant or a student's settings can change the profile, which only the replay shows.
    private static bool UsesProduction(ItemScore score) =>
        score.Replays.Any(replay => OriginReview.IsProduction(replay.Scenario)) || score.Item switch
        {
            AssignmentItem.OfChallenge item => OriginReview.IsProduction(item.Challenge.Scenario),
            AssignmentItem.OfLesson item => OriginReview.IsProduction(item.Lesson.Scenario),
            _ => false,
        };

    private static GradedReplay CreateReplay(ItemReplay replay) => new(
        replay.Name, replay.Scenario,
        token => GradedRun.Simulate(replay.Scenario, LessonTaskReplay.MaxEvents, token));
}
