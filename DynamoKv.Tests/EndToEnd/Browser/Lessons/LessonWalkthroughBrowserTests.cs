// Tests completing each lesson from start to finish in a real browser.
using System.Text.RegularExpressions;
using DynamoKv.Tests.Lessons;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lessons;

[Collection(LessonBrowserCollection.Name)]
public sealed class LessonWalkthroughBrowserTests(BrowserFixture fixture) : BrowserTest
{
    /// <summary>
    /// The lessons tested by default, which together contain every kind of step. Other browser tests cover the first
    /// lesson. The engine tests always run all lessons.
    /// </summary>
    private static readonly string[] DefaultLessons = ["the-ring", "versions-that-disagree"];

    public static TheoryData<string> LessonNames => [.. BrowserBreadth.SelectLessons(DefaultLessons)];

    [Theory]
    [MemberData(nameof(LessonNames))]
    public async Task A_student_can_complete_the_lesson_and_gets_feedback_on_mistakes(string name)
    {
        var lesson = LessonFiles.Load(name);
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, $"/lessons/{name}", new BrowserNewContextOptions
        {
            ReducedMotion = ReducedMotion.Reduce,
            ViewportSize = new ViewportSize { Width = 1280, Height = 720 },
        });

        await new SimulatedStudent(watched.Page, lesson).CompleteLessonAsync();

        await Expect(watched.Page).ToHaveURLAsync(new Regex("/lessons$"));
        // A plain name ignores case, so "Quorums" would also match "Sloppy quorums".
        var card = watched.Page.GetByRole(AriaRole.Article, new PageGetByRoleOptions { NameRegex = new Regex(Regex.Escape(lesson.Title)) });
        await Expect(card.Locator(".is-begun")).ToHaveTextAsync(LessonText.IsDone);
        watched.AssertNoErrors();
    }

    [Fact]
    public void The_default_lessons_cover_every_kind_of_step() => Assert.Equal(GetStepKinds(LessonFiles.Names), GetStepKinds(DefaultLessons));

    private static string[] GetStepKinds(IEnumerable<string> lessons) =>
        [.. lessons.SelectMany(name => LessonFiles.Load(name).Steps).Select(step => step.GetType().Name).Distinct().Order(StringComparer.Ordinal)];
}
