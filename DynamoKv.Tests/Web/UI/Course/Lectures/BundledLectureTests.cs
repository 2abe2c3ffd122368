using System.Text.RegularExpressions;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Links;

namespace DynamoKv.Tests.UI.Course.Lectures;

/// <summary>Tests the rules that both versions of the bundled lecture follow.</summary>
public sealed class BundledLectureTests
{
    private const int MaxWords = 26;

    public static TheoryData<int> Lengths => [50, 90];

    internal static BundledLecture Find(int minutes) => BundledLecture.All.Single(one => one.Minutes == minutes);

    internal static ImmutableArray<LectureStep> ReadSlides(int minutes) =>
        LectureReaderTests.Read(Find(minutes).Outline).Steps;

    [Fact]
    public void The_lecture_is_not_listed_as_a_lesson() =>
        Assert.Null(LessonLibrary.BuiltInOnly.Find(BundledLecture.Id));

    [Fact]
    public void A_slide_has_few_words() => ProblemAssert.None(
        from slide in ReadSlides(90)
        where slide.Step.WordCount > MaxWords
        select $"{slide.Step.Id} has {slide.Step.WordCount} words.");

    [Theory]
    [MemberData(nameof(Lengths))]
    public void Each_of_seven_chapters_has_one_or_two_votes_and_ends_with_a_cost(int minutes)
    {
        var chapters = ReadSlides(minutes).Where(slide => slide.ChapterNumber > 0)
            .GroupBy(slide => slide.ChapterNumber, slide => slide.Step).ToArray();

        Assert.Equal(7, chapters.Length);
        Assert.All(chapters, steps =>
        {
            Assert.True(steps.First().OpensChapter);
            Assert.InRange(steps.Count(step => step is LessonStep.Prediction), 1, 2);
            Assert.StartsWith("The cost:", steps.Last().Title, StringComparison.Ordinal);
        });
    }

    [Theory]
    [MemberData(nameof(Lengths))]
    public void No_term_is_used_before_the_slide_that_defines_it(int minutes)
    {
        var terms = ReadSlides(90).SelectMany(slide => Regex.Matches(ReadText(slide), @"\*([^*]+)\*")).ToArray();

        Assert.NotEmpty(terms);
        ProblemAssert.None(
            from term in terms
            let use = new Regex($@"\b{term.Groups[1].Value.TrimEnd('s')}s?\b(?! hashing)", RegexOptions.IgnoreCase)
            let first = ReadSlides(minutes).FirstOrDefault(slide => !slide.IsTitle && use.IsMatch(ReadText(slide)))
            where first is not null && !ReadText(first).Contains(term.Value, StringComparison.Ordinal)
            select $"{first.Step.Id} uses {term.Value} before its definition.");
    }

    [Theory]
    [MemberData(nameof(Lengths))]
    public void Every_answer_holds_in_a_run_of_only_the_slides_that_are_shown(int minutes)
    {
        var slides = ReadSlides(minutes);

        ProblemAssert.None(LessonTrial.FindProblems(
            slides[0].Lesson with { Steps = [.. slides.Select(one => one.Step)] }, TestContext.Current.CancellationToken));
    }

    [Fact]
    public void The_title_of_a_vote_is_its_question() => Assert.All(
        ReadSlides(90).Select(slide => slide.Step).OfType<LessonStep.Prediction>(), vote => Assert.Equal(vote.Question, vote.Title));

    [Fact]
    public void Every_chapter_names_its_sections_of_the_paper() =>
        Assert.All(ReadSlides(90)[0].Chapters, chapter => Assert.NotEmpty(chapter.ChapterSections));

    [Theory]
    [InlineData("*eventual consistency*")]
    [InlineData("*context*")]
    [InlineData("*concurrent*")]
    public void The_short_lecture_defines_the_central_terms(string term) =>
        Assert.Contains(ReadSlides(50), slide => ReadText(slide).Contains(term, StringComparison.OrdinalIgnoreCase));

    [Fact]
    public void The_slides_that_the_short_lecture_skips_never_write()
    {
        var skipped = ReadSlides(90).Except(ReadSlides(50)).Select(slide => slide.Step);
        var requests = skipped.SelectMany(step => (step as LessonStep.Demonstration)?.Play ?? step.Path).OfType<LessonAct.Ask>();

        Assert.Equal([OperationKind.Get], requests.Select(request => request.Kind).Distinct());
    }

    [Theory]
    [MemberData(nameof(Lengths))]
    public void The_manual_links_to_the_lecture_and_counts_its_slides_and_votes(int minutes)
    {
        var slides = ReadSlides(minutes);
        var votes = slides.Count(slide => slide.Step.HasTask);

        Assert.Contains(
            $"(http://localhost:8080/{Find(minutes).Url}) has {slides.Length} slides with {votes} votes",
            File.ReadAllText(Repository.GetPath("docs/teach/run-a-class.md")), StringComparison.Ordinal);
    }

    private static string ReadText(LectureStep slide) => $"{slide.Step.Title} {slide.Step.Text} " + slide.Step switch
    {
        LessonStep.Prediction vote => vote.Question + string.Concat(vote.Options.Select(one => $" {one.Text} {one.Says}")),
        LessonStep.Recap recap => string.Concat(recap.Terms.Select(term => $" {term.Name} {term.Definition}")),
        _ => "",
    };
}
