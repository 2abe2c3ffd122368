using DynamoKv.Engine.Lessons;
using DynamoKv.Tests.Lessons;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Lectures;
using DynamoKv.Web.UI.Course.Links;

namespace DynamoKv.Tests.UI.Course.Lectures;

/// <summary>Tests the outline in a lecture's address.</summary>
public sealed class LectureReaderTests
{
    private static readonly Lesson[] Lessons = [.. LessonLibrary.BuiltInOnly.Presentable];

    internal static Lecture Read(string outline)
    {
        var (lecture, problem) = LectureReader.Read(outline, Lessons);
        Assert.Null(problem);
        return lecture!;
    }

    [Theory]
    [InlineData("n-r-w:watch..write-quorum", "n-r-w/watch n-r-w/miss n-r-w/write-quorum")]
    [InlineData("n-r-w:2..3", "n-r-w/miss n-r-w/write-quorum")]
    [InlineData("gossip:round,n-r-w:1,gossip:round", "gossip/round n-r-w/watch gossip/round")]
    [InlineData(" n-r-w : watch .. 2 , ", "n-r-w/watch n-r-w/miss")]
    public void An_outline_lists_steps_by_id_or_number(string outline, string expected) =>
        Assert.Equal(expected, string.Join(' ', Read(outline).Steps.Select(GetName)));

    [Fact]
    public void An_excerpt_of_inserted_slides_counts_from_one_and_keeps_its_links()
    {
        var numbers = Read("versions-that-disagree:truncation,versions-that-disagree:truncation").Numbers;

        Assert.Equal(("2", 2), (numbers.GetAddress(1), numbers.Last));
        Assert.Equal(1, numbers.FindStart("0a"));
    }

    [Fact]
    public void A_lesson_without_a_range_contributes_every_step() =>
        Assert.Equal(LessonFiles.Load("gossip").Steps.Select(step => step.Id), Read("gossip").Steps.Select(step => step.Step.Id));

    [Theory]
    [InlineData(null, "lists no lessons")]
    [InlineData(" , ", "lists no lessons")]
    [InlineData("gossip,quorums", "no lesson named “quorums”")]
    [InlineData("gossip:0", "no step “0”")]
    [InlineData("gossip:1..99", "no step “99”")]
    [InlineData("gossip:1-3", "no step “1-3”")]
    [InlineData("gossip:2..", "no step “”")]
    [InlineData("gossip:3..2", "ends before it starts")]
    public void An_invalid_outline_names_its_mistake(string? outline, string expected)
    {
        var (lecture, problem) = LectureReader.Read(outline, Lessons);

        Assert.Null(lecture);
        Assert.Contains(expected, problem, StringComparison.Ordinal);
    }

    [Fact]
    public void A_lecture_has_at_most_500_steps()
    {
        var longest = string.Join(',', Enumerable.Repeat("gossip:1..10", 50));

        Assert.Equal(500, Read(longest).Steps.Length);
        Assert.Contains("at most 500 steps", LectureReader.Read(longest + ",gossip:1", Lessons).Problem, StringComparison.Ordinal);
    }

    [Fact]
    public void An_address_keeps_its_outline_readable() => Assert.Equal(
        "lessons/lecture/play?of=gossip:1..3,n-r-w&at=3&phase=asked",
        new LectureUrl("gossip:1..3,n-r-w", "3", SlidePhase.Asked).Format());

    [Fact]
    public void The_address_of_a_lecture_that_was_cut_from_the_lessons_still_opens() => Assert.Equal(
        "siblings-and-a-final/techniques",
        GetName(Read("two-calls:problem..replicate,the-ring:watch..homes,siblings-and-a-final:techniques").Steps[^1]));

    [Theory]
    [InlineData("figure: cap, positions: [0, 2]", "has no position 2")]
    [InlineData("positions: [0]", "needs a 'figure'")]
    [InlineData("figure: cap, chapter: CAP", "Remove 'figure'")]
    [InlineData("paper: ['4.2']", "needs a 'chapter'")]
    [InlineData("optional: true", "not optional")]
    public void An_invalid_slide_names_its_mistake(string fields, string expected)
    {
        var (lesson, problems) = LessonFiles.Parse($$"""
            dynamokv_lesson: 1
            id: own
            number: 1
            title: Own
            summary: Own
            lecture: true
            scenario: { dynamokv: 1, name: own, until: 1h }
            steps: [ { kind: hook, id: one, title: One, text: One, {{fields}} } ]
            """);

        var problem = lesson is null ? problems[0].ToString() : LectureReader.Read("own", [lesson]).Problem;

        Assert.Contains(expected, problem, StringComparison.Ordinal);
    }

    private static string GetName(LectureStep step) => $"{step.Lesson.Id}/{step.Step.Id}";
}
