using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Tests.Lessons;
using static DynamoKv.Tests.Assignments.SampleAssignment;

namespace DynamoKv.Tests.Assignments;

/// <summary>Tests scoring. Each submission passes through its file format first, as it does in grading.</summary>
public sealed class AssignmentScorerTests
{
    private static readonly Assignment Sample = WithItems(
        "{ challenge: stale-read, points: 4 }, { lesson: sample, points: 3 }, { questions: merge-clocks, count: 3 }");

    private static readonly Submission Solved = Solve(Sample, "ada");

    public static TheoryData<string> LessonNames => [.. LessonFiles.Names];

    [Fact]
    public async Task Right_answers_earn_all_points_and_have_replays()
    {
        var score = await ScoreAsync(Sample, Solved with { Student = "ADA" });

        Assert.Equal((true, 8m), (score.IsSolved, score.Points));
        Assert.Equal(
            ["stale-read", "sample.save"], score.Items.SelectMany(item => item.Replays).Select(run => run.Name));
    }

    [Fact]
    public async Task A_copied_submission_fails_the_items_that_vary()
    {
        var score = await ScoreAsync(Sample, Solved with { Student = "bob" });

        Assert.Equal((0m, 0m), (score.Items[0].Points, score.Items[2].Points));
    }

    [Fact]
    public async Task A_submission_for_another_assignment_earns_nothing()
    {
        var score = await ScoreAsync(Sample, Solved with { AssignmentId = "week-2" });

        Assert.Equal((false, 0m), (score.IsSolved, score.Points));
        Assert.Contains("'week-2'", score.Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{ solution: [], solved: true, goals: [] }", "No moves")]
    [InlineData("{ points: 4 }", "Not answered")]
    [InlineData("{ solution: [{ explode: A }] }", "cannot be read")]
    [InlineData("{ answers: [yes] }", "different kind")]
    [InlineData("{ solution: [{ crash: { node: A, lose: disk } }] }", "disk")]
    public async Task A_bad_item_has_its_own_reason_and_the_others_are_scored(string answer, string reason)
    {
        var others = SubmissionWriter.Write(Solved with { Answers = Solved.Answers.Remove("stale-read") });

        var score = await ScoreAsync(Sample, $"{others}  stale-read: {answer}\n");

        Assert.Equal([0m, 3m, 1m], score.Items.Select(item => item.Points));
        Assert.StartsWith("stale-read: ", score.Reason, StringComparison.Ordinal);
        Assert.Contains(reason, score.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_assignment_can_allow_a_restricted_move_in_a_challenge()
    {
        var par = ((ItemAnswer.ToChallenge)Solved.Answers["stale-read"]).Answer;
        var read = (LessonAct.Ask)par.Moves[^1] with { Options = new RequestOptions(Read: 1) };
        var submission = Solved.With(
            "stale-read", new ItemAnswer.ToChallenge(par with { Moves = [.. par.Moves[..^1], read] }));

        Assert.False((await ScoreAsync(Sample, submission)).IsSolved);
        Assert.True((await ScoreAsync(Sample with { Allow = [RestrictedMove.Quorums] }, submission)).IsSolved);
    }

    [Fact]
    public async Task Each_right_answer_earns_a_share_of_the_points()
    {
        var typed = ((ItemAnswer.ToQuestions)Solved.Answers["merge-clocks"]).Typed;

        var score = await ScoreAsync(Sample, Solved.With("merge-clocks", new ItemAnswer.ToQuestions(["", typed[1]])));

        Assert.Equal((false, 0.33m), (score.Items[2].IsSolved, score.Items[2].Points));
        Assert.EndsWith("1, 3.", score.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_wrong_prediction_counts_but_a_wrong_answer_to_a_question_does_not()
    {
        var lesson = (ItemAnswer.ToLesson)Solved.Answers["sample"];
        var right = ((LessonStepAnswer.Choice)lesson.Steps["where"]).Option;

        Assert.Equal(3m, await ChooseAsync("copies", 0));
        Assert.Equal(2m, await ChooseAsync("copies", 3));
        Assert.Equal(2m, await ChooseAsync("where", right == 0 ? 1 : 0));
        Assert.Equal(2m, await ChooseAsync("save", 0));

        async Task<decimal> ChooseAsync(string step, int option) =>
            (await ScoreAsync(Sample, Solved.With("sample", lesson.With(step, new LessonStepAnswer.Choice(option)))))
            .Items[1].Points;
    }

    [Fact]
    public void A_reason_is_one_short_line()
    {
        var reason = ItemScore.Unsolved(Sample.Items[0], "a\nb" + new string('x', 10_000)).Reason;

        Assert.Equal(("a bx", ItemScore.MaxReasonLength + 1), (reason[..4], reason.Length));
    }

    [Fact]
    public Task Scoring_can_be_canceled() => Assert.ThrowsAnyAsync<OperationCanceledException>(
        () => new AssignmentScorer(Sample).ScoreAsync(Solved, new CancellationToken(canceled: true)));

    [Slow]
    [Fact]
    public async Task The_submission_in_the_manual_solves_the_assignment_that_the_manual_describes()
    {
        var text = File.ReadAllText(Repository.GetPath("docs/reference/assignments.md")).Split("```yaml\n")
            .Single(block => block.StartsWith(SubmissionReader.VersionField, StringComparison.Ordinal)).Split("```")[0];
        var lesson = SmallestLesson.Text.ReplaceLineEndings("\n      ");
        var assignment = Require(
            $"{Header}items:\n  - {{ questions: choose-quorums, count: 3 }}\n  - lesson:\n      {lesson}");

        var score = await ScoreAsync(assignment, text);

        Assert.Equal(("Every item is solved.", 2m), (score.Reason, score.Points));
    }

    [Fact]
    [Slow]
    public async Task The_example_can_be_solved_with_a_solution_that_only_the_teacher_has()
    {
        var teachers = Require(ExampleText.Replace("par: 4", """
            solution:
                      - { id: cut, partition: { groups: [[A], [B, C]] } }
                      - { put: { key: "order:17", value: paid, via: A } }
                      - { heal: { fault: cut } }
                      - { get: { key: "order:17", via: A } }
            """, StringComparison.Ordinal));

        var score = await ScoreAsync(Require(ExampleText), Solve(teachers, "ada"));

        Assert.Equal(("Every item is solved.", 20m), (score.Reason, score.Points));
    }

    [Theory]
    [Slow]
    [MemberData(nameof(LessonNames))]
    public async Task The_solution_of_every_built_in_lesson_is_accepted(string name)
    {
        var assignment = WithItems($"{{ lesson: {name} }}");

        Assert.Equal("Every item is solved.", (await ScoreAsync(assignment, Solve(assignment, "ada"))).Reason);
    }

    private static Task<SubmissionScore> ScoreAsync(Assignment assignment, Submission submission) =>
        ScoreAsync(assignment, SubmissionWriter.Write(submission));

    private static Task<SubmissionScore> ScoreAsync(Assignment assignment, string text) =>
        new AssignmentScorer(assignment)
            .ScoreAsync(SubmissionReader.Read(text).Submission!, TestContext.Current.CancellationToken);
}
