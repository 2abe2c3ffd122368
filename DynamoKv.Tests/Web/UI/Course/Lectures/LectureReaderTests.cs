using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Tests.Lessons;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Course.Lectures;
using DynamoKv.Web.UI.Course.Links;

namespace DynamoKv.Tests.UI.Course.Lectures;

/// <summary>Tests the outline in a lecture's address, and the bundled outlines.</summary>
public sealed class LectureReaderTests
{
    private const int MinutesToBeginAndEnd = 5;

    private static readonly Lesson[] Lessons = [.. LessonFiles.Names.Select(LessonFiles.Load)];

    public static TheoryData<int> BundledMinutes => [50, 90];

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
    [Limit("Steps per lecture")]
    public void A_lecture_has_at_most_500_steps()
    {
        var longest = string.Join(',', Enumerable.Repeat("gossip:1..10", 50));

        Assert.Equal(500, Read(longest).Steps.Length);
        Assert.Contains("at most 500 steps", LectureReader.Read(longest + ",gossip:1", Lessons).Problem, StringComparison.Ordinal);
    }

    [Fact]
    public void An_address_keeps_its_outline_readable() => Assert.Equal(
        "lessons/lecture/play?of=gossip:1..3,n-r-w&at=3&phase=asked",
        new LectureUrl("gossip:1..3,n-r-w", 2, SlidePhase.Asked).Format());

    [Theory]
    [MemberData(nameof(BundledMinutes))]
    public void A_bundled_lecture_goes_from_the_problem_through_consistent_hashing_to_the_techniques(int minutes)
    {
        string[] steps = [.. Read(FindBundled(minutes).Outline).Steps.Select(GetName)];

        Assert.Equal(("two-calls/problem", "siblings-and-a-final/techniques"), (steps[0], steps[^1]));
        Assert.Contains("the-ring/ring", steps);
    }

    [Theory]
    [MemberData(nameof(BundledMinutes))]
    public void A_bundled_lecture_fills_its_time(int minutes)
    {
        var steps = Read(FindBundled(minutes).Outline).Steps;
        var questions = steps.Count(step => step.Step is LessonStep.Bet or LessonStep.Quiz);

        Assert.InRange(MinutesToBeginAndEnd + steps.Length + questions, minutes - 3, minutes);
    }

    [Theory]
    [MemberData(nameof(BundledMinutes))]
    public void The_manual_links_to_a_bundled_lecture(int minutes) => Assert.Contains(
        $"(http://localhost:8080/{FindBundled(minutes).Url})",
        File.ReadAllText(Repository.GetPath("docs/teach/present-and-embed.md")), StringComparison.Ordinal);

    private static BundledLecture FindBundled(int minutes) => BundledLecture.All.Single(lecture => lecture.Minutes == minutes);

    private static string GetName(LectureStep step) => $"{step.Lesson.Id}/{step.Step.Id}";
}
