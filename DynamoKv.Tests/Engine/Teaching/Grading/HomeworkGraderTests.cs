using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Grading;
using DynamoKv.Tests.Assignments;
using DynamoKv.Tests.Lessons;

namespace DynamoKv.Tests.Grading;

/// <summary>Tests the feedback on homework, which must not affect the points.</summary>
public sealed class HomeworkGraderTests
{
    [Fact]
    public async Task A_lesson_that_cannot_be_played_costs_only_its_own_points()
    {
        var crashes = string.Concat("ABCDE".Select(node => $"{{ crash: {{ node: {node} }} }}, "));
        var text = SampleLesson.Text.Replace("lasts: 1s", $"play: [ {crashes}{{ get: {{ key: k }} }} ]", StringComparison.Ordinal);
        var assignment = SampleAssignment.WithItems("{ questions: merge-clocks, count: 2, points: 2 }");
        var submission = SampleAssignment.Solve(assignment, "s1")
            .With("broken", ItemAnswer.ToLesson.Empty.With("where", new LessonStepAnswer.Choice(0)));
        var broken = new AssignmentItem.OfLesson(LessonFiles.Parse(text).Lesson!) { Id = "broken" };

        var grade = await new HomeworkGrader(assignment with { Items = assignment.Items.Add(broken) }).GradeAsync(
            Encoding.UTF8.GetBytes(SubmissionWriter.Write(submission)), TestContext.Current.CancellationToken);

        Assert.Equal((2m, 2), (grade.Points, grade.Feedback.Length));
        Assert.Contains("cannot be replayed", grade.Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("gets-and-puts", "egg fig jam oil tea; A:1", "is superseded")]
    [InlineData("compare-merkle-trees", "1; 1 2 3 4 5 6 7 8", "on both replicas")]
    public async Task A_wrong_answer_to_a_question_loses_its_share_and_gets_the_mistake_and_the_solution(
        string topic, string wrong, string mistake)
    {
        var assignment = SampleAssignment.WithItems($"{{ questions: {topic}, count: 2, points: 2 }}");
        var solved = SampleAssignment.Solve(assignment, "s1");
        var right = ((ItemAnswer.ToQuestions)solved.Answers[topic]).Typed;
        var submission = SubmissionWriter.Write(solved.With(topic, new ItemAnswer.ToQuestions([right[0], wrong])));

        var grade = await new HomeworkGrader(assignment).GradeAsync(
            Encoding.UTF8.GetBytes(submission), TestContext.Current.CancellationToken);

        Assert.Equal(1m, grade.Points);
        Assert.Contains(mistake, grade.Feedback[1].Given, StringComparison.Ordinal);
        Assert.Equal(right[1], grade.Feedback[1].Solution[0]);
    }

    [Theory]
    [InlineData("challenge: stale-read", @"^1\. .*\n2\. ")]
    [InlineData("challenge: fresh-reads", @"^[^{]+: \w+")]
    [InlineData("lesson: always-writeable", @"(?m)^\d\. Put .+ under cart:\w+")]
    public async Task Feedback_describes_answers_and_solutions_in_words(string item, string pattern)
    {
        var assignment = SampleAssignment.WithItems($"{{ {item}, points: 1 }}");
        var submission = SubmissionWriter.Write(SampleAssignment.Solve(assignment, "s1"));

        var grade = await new HomeworkGrader(assignment).GradeAsync(
            Encoding.UTF8.GetBytes(submission), TestContext.Current.CancellationToken);

        var feedback = grade.Feedback;
        foreach (var texts in new[] { feedback.Select(one => one.Given), feedback.Select(one => one.Solution[0]) })
        {
            Assert.Matches(pattern, string.Join('\n', texts));
            Assert.DoesNotContain("{ ", string.Join('\n', texts), StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("challenge: stale-read")]
    [InlineData("lesson: always-writeable")]
    public async Task The_feedback_page_renders_the_markup_of_questions_and_solutions(string item)
    {
        var assignment = SampleAssignment.WithItems($"{{ {item}, points: 1 }}");

        var page = await RenderFeedbackAsync(assignment, SampleAssignment.Solve(assignment, "s1"));

        Assert.Contains("<code>cart:", page, StringComparison.Ordinal);
        Assert.DoesNotMatch("[`*]", page[page.IndexOf("<h1>", StringComparison.Ordinal)..]);
    }

    [Fact]
    public async Task The_feedback_page_shows_a_typed_answer_literally()
    {
        var assignment = SampleAssignment.WithItems("{ id: q, questions: merge-clocks, count: 1, points: 1 }");
        var submission = new Submission(assignment.Id, "s1").With("q", new ItemAnswer.ToQuestions(["`a` *b* <i>"]));

        Assert.Contains("`a` *b* &lt;i&gt;", await RenderFeedbackAsync(assignment, submission), StringComparison.Ordinal);
    }

    private static async Task<string> RenderFeedbackAsync(Assignment assignment, Submission submission)
    {
        var cancellation = TestContext.Current.CancellationToken;
        var grade = await new HomeworkGrader(assignment).GradeAsync(
            Encoding.UTF8.GetBytes(SubmissionWriter.Write(submission)), cancellation);
        return ReplayPages.Render("s1", "s1", grade with { Replays = [] }, cancellation).Single().Text;
    }
}
