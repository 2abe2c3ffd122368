using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Grading;
using DynamoKv.Tests.Assignments;
using DynamoKv.Tests.Lessons;

namespace DynamoKv.Tests.Grading;

/// <summary>Tests that feedback does not affect the points.</summary>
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
}
