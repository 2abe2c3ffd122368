using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Tests.Lessons;
using static DynamoKv.Tests.Assignments.SampleAssignment;

namespace DynamoKv.Tests.Assignments;

/// <summary>Tests the assignment file format and its errors.</summary>
public sealed class AssignmentReaderTests
{
    [Fact]
    public void An_item_is_named_after_its_content_unless_it_has_an_id()
    {
        var assignment = WithItems(
            "{ lesson: sample, points: 2.5 }, { questions: merge-clocks }, { questions: merge-clocks, id: more }");

        Assert.Equal(["sample", "merge-clocks", "more"], assignment.Items.Select(item => item.Id));
        Assert.Equal(4.5m, assignment.MaxPoints);
    }

    [Theory]
    [InlineData("{ challenge: missing }", "No built-in challenge has the id 'missing'")]
    [InlineData("{ lesson: missing }", "No built-in lesson has the id 'missing'")]
    [InlineData("{ lesson: [sample] }", "found a list")]
    [InlineData("{ questions: merge-clock }", "Did you mean 'merge-clocks'?")]
    [InlineData("{ questions: compare-clocks }", "Another item has the id 'compare-clocks'")]
    [InlineData("{ questions: merge-clocks, count: 21 }", "from 1 to 20")]
    [InlineData("{ questions: merge-clocks, lesson: sample }", "exactly one")]
    [InlineData("{ points: 1 }", "exactly one")]
    [InlineData("{ lesson: sample, count: 2 }", "'count' applies only")]
    [InlineData("{ lesson: sample, points: -1 }", "from 0 to 1000")]
    [InlineData("{ lesson: sample, points: 0.125 }", "two decimal places")]
    [InlineData("{ lesson: sample, pionts: 1 }", "Unknown field")]
    [InlineData("{ lesson: sample, id: ../up }", "lowercase letters")]
    public void Reports_an_invalid_item_at_its_line(string item, string reason)
    {
        var problem = ReadProblem($"{Header}items:\n  - questions: compare-clocks\n  - {item}\n");

        Assert.Equal(6, problem.At.Line);
        Assert.Contains(reason, problem.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void An_error_in_an_inline_lesson_has_its_line_in_the_assignment()
    {
        var problem = ReadProblem(
            Inline(SampleLesson.Text.Replace("number: 20", "number: x", StringComparison.Ordinal)));

        Assert.Equal((8, "items[0].lesson.number"), (problem.At.Line, problem.Path));
    }

    [Fact]
    public void An_inline_lesson_can_name_a_library_scenario()
    {
        var (start, end) = (IndexOf("scenario:"), IndexOf("steps:"));
        var text = $"{SampleLesson.Text[..start]}scenario: hinted-handoff\n{SampleLesson.Text[end..]}";

        var item = Assert.IsType<AssignmentItem.OfLesson>(Assert.Single(Require(Inline(text)).Items));

        Assert.Equal("hinted-handoff", item.Lesson.Scenario.Name);

        static int IndexOf(string field) => SampleLesson.Text.IndexOf(field, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_trial_finds_an_inline_lesson_whose_solution_fails()
    {
        var assignment = Require(
            Inline(SampleLesson.Text.Replace("good: [ {", "good: [ { wait: 1s } ] # {", StringComparison.Ordinal)));

        var problems = await AssignmentTrial.FindProblemsAsync(
            assignment, Sources, TestContext.Current.CancellationToken);

        Assert.StartsWith("sample: save: Expected: After 'good'", problems[0], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(Assignment.MaxItems + 1)]
    [Limit("Items per assignment")]
    public void An_assignment_has_1_to_50_items(int count)
    {
        var items = Enumerable.Range(0, count).Select(index => $"{{ questions: merge-clocks, id: q{index} }}");

        var problem = ReadProblem($"{Header}items: [{string.Join(", ", items)}]");

        Assert.Contains("1 to 50 items", problem.Reason, StringComparison.Ordinal);
    }

    [Fact]
    [Limit("Assignment file")]
    public void Rejects_a_file_over_the_size_limit() => Assert.Contains(
        "1024 KiB", ReadProblem(Header + new string('#', AssignmentReader.MaxBytes)).Reason, StringComparison.Ordinal);

    [Theory]
    [InlineData(Header, true)]
    [InlineData("# Homework\n" + Header + "items: [", true)]
    [InlineData("{ \"id\": \"a\", \"dynamokv_assignment\": 2 }", true)]
    [InlineData("# Not a dynamokv_assignment: 1\ndynamokv: 1\nname: a", false)]
    [InlineData("", false)]
    public void Recognizes_an_assignment_even_if_it_has_errors(string text, bool expected) =>
        Assert.Equal(expected, AssignmentReader.IsAssignment(Encoding.UTF8.GetBytes(text)));

    private static string Inline(string lesson) =>
        $"{Header}items:\n  - lesson:\n{string.Join('\n', lesson.Split('\n').Select(line => "      " + line))}";

    private static ScenarioProblem ReadProblem(string text)
    {
        var reading = AssignmentReader.Read(text, Sources);
        Assert.Null(reading.Assignment);
        return Assert.Single(reading.Problems);
    }
}
