// Lessons are taken in a real browser from their first step to their last.
using System.Text.RegularExpressions;
using DynamoKv.Tests.Lessons;
using DynamoKv.Web.Components.Texts;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lessons;

[Collection(LessonBrowserCollection.Name)]
public sealed class LessonPathTests(BrowserFixture fixture) : BrowserTest
{
    // The mistake is one after which the lesson's own good path still leads on; time passes as fast as the lesson's
    // tasks allow.
    private static readonly Dictionary<string, (string Task, int Mistake, double Watching, double Acting)> Ways = new()
    {
        ["two-calls"] = ("merge", 0, 10, 10),
        ["the-ring"] = ("at-b", 0, 10, 10),
        ["even-load"] = ("heavy", 1, 10, 10),
        ["versions-that-disagree"] = ("at-b", 2, 10, 10),
        ["last-write-wins"] = ("yours", 1, 10, 10),
        ["n-r-w"] = ("stale", 2, 10, 1), // sixty requests a second
        ["how-stale"] = ("buy", 1, 30, 1), // a read is stale only soon after the write
        ["always-writeable"] = ("all-back", 0, 10, 10),
        ["merkle-trees"] = ("preview", 1, 10, 10),
        ["gossip"] = ("trust", 1, 10, 10),
        ["buffered-writes"] = ("in-memory", 1, 30, 1), // the power has to fail before the memories are written down
        ["siblings-and-a-final"] = ("final", 4, 10, 10),
    };

    /// <summary>
    /// Lessons that have every kind of step between them, beside the first one, which others take by keys and without a
    /// server. The rest are taken with DYNAMOKV_LESSONS=all; the engine tries all of them each time.
    /// </summary>
    private static readonly string[] Usual = ["the-ring", "versions-that-disagree"];

    public static TheoryData<string> Names => [.. Environment.GetEnvironmentVariable("DYNAMOKV_LESSONS") == "all" ? LessonFiles.Names : Usual];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task A_student_takes_it_to_the_end_and_is_told_what_is_wrong_on_the_way(string name)
    {
        var lesson = LessonFiles.Of(name);
        var (task, mistake, watching, acting) = Ways[name];
        await using var watched = await WatchedPage.OpenAsync(fixture, $"/lessons/{name}", new BrowserNewContextOptions
        {
            ReducedMotion = ReducedMotion.Reduce,
            ViewportSize = new ViewportSize { Width = 1440, Height = 1100 },
        });
        await Expect(watched.Page.Locator("html[data-keys=heard]")).ToHaveCountAsync(1);

        await new Student(watched.Page, lesson).TakeAsync((task, mistake), watching, acting);

        await watched.Page.WaitForURLAsync(new Regex("/lessons$"));
        var card = watched.Page.GetByRole(AriaRole.Article, new PageGetByRoleOptions { Name = lesson.Title });
        await Expect(card.Locator(".is-begun")).ToHaveTextAsync(LessonText.IsDone);
        watched.AssertClean();
    }

    [Fact]
    public void The_usual_lessons_have_every_kind_of_step() => Assert.Equal(KindsOf(LessonFiles.Names), KindsOf(Usual));

    private static string[] KindsOf(IEnumerable<string> lessons) =>
        [.. lessons.SelectMany(name => LessonFiles.Of(name).Steps).Select(step => step.GetType().Name).Distinct().Order(StringComparer.Ordinal)];
}
