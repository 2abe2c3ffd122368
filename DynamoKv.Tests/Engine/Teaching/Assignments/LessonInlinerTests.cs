using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Lessons;
using DynamoKv.Tests.Lessons;

namespace DynamoKv.Tests.Assignments;

/// <summary>Tests that an assignment with copied lessons needs no other file.</summary>
public sealed class LessonInlinerTests
{
    private const string Title = "Bread: \"fresh\" # 🍞";

    [Theory]
    [InlineData(SampleAssignment.Header + "items:\n  - lesson: my-first # mine\n    points: 2.5\n  - lesson: gossip")]
    [InlineData(SampleAssignment.Header + "items: [ { lesson: 'my-first', points: 2.5 }, { lesson: gossip } ]")]
    [InlineData("""
        { "items": [ { "lesson": "my-first", "points": 2.5 }, { "lesson": "gossip" } ],
          "dynamokv_assignment": 1, "id": "week-1", "title": "Week 1" }
        """)]
    public void A_copied_lesson_keeps_its_content_and_its_item(string text)
    {
        var lesson = "---\n" + SmallestLesson.Text
            .Replace("\"Where does the bread go?\"", $"'{Title}'", StringComparison.Ordinal);

        var assignment = SampleAssignment.Require(
            LessonInliner.Inline(text, new Dictionary<string, string> { ["my-first"] = lesson }));

        Assert.Equal(("week-1", "Week 1"), (assignment.Id, assignment.Title));
        Assert.Equal([("my-first", 2.5m), ("gossip", 1m)], assignment.Items.Select(item => (item.Id, item.Points)));
        var copy = Assert.IsType<AssignmentItem.OfLesson>(assignment.Items[0]).Lesson;
        Assert.Equal(Title, copy.Title);
        Assert.Empty(LessonTrial.FindProblems(copy, TestContext.Current.CancellationToken));
    }

    [Fact]
    public void Every_lesson_of_the_course_can_be_copied()
    {
        foreach (var name in LessonFiles.Names)
        {
            var text = LessonInliner.Inline(
                $"{SampleAssignment.Header}items: [ {{ lesson: mine }} ]",
                new Dictionary<string, string> { ["mine"] = LessonFiles.ReadText(name) });

            var copy = Assert.IsType<AssignmentItem.OfLesson>(SampleAssignment.Require(text).Items[0]).Lesson;
            Assert.Equal(LessonFiles.Load(name).Steps.Select(step => step.Text), copy.Steps.Select(step => step.Text));
        }
    }
}
