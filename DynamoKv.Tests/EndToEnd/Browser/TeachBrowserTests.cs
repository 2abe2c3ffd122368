using DynamoKv.Tests.Browser.Lectures;
using DynamoKv.Web.UI.Classrooms.Model;
using Microsoft.Playwright;
using static DynamoKv.Tests.Browser.TeacherTestActions;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

/// <summary>Goes from the Teach page through a class and a lecture to the results.</summary>
[Collection(BrowserCollection.Name)]
public sealed class TeachBrowserTests(BrowserFixture fixture) : BrowserTest, IDisposable
{
    private const int Students = 100;

    private const string FindScrollingScript = """
        () => [document.documentElement, ...document.querySelectorAll('.class-desk *')]
          .filter(box => box.scrollHeight > box.clientHeight + 1)
          .filter(box => box === document.documentElement || getComputedStyle(box).overflowY === 'auto')
          .map(box => box.closest('.results') ? 'results' : box.className || box.tagName)
        """;

    public void Dispose() => fixture.EndClasses();

    [Fact]
    public async Task A_teacher_lectures_to_a_full_class_and_downloads_the_results()
    {
        await using var teacher = await MonitoredBrowserPage.OpenAsync(
            fixture, "/help", new() { ViewportSize = new() { Width = 1280, Height = 720 } });
        var page = teacher.Page;
        var menu = page.GetByRole(AriaRole.Navigation, new() { Name = NavText.Label, Exact = true });
        await menu.GetByRole(AriaRole.Link, new() { Name = NavText.Teach, Exact = true }).ClickAsync();
        var classroom = fixture.Classrooms.Find(ClassroomCode.Parse(await StartClassAsync(page))!.Value)!;
        string[] members = [.. Enumerable.Range(1, Students).Select(number => $"Pupil {number}")];
        Assert.All(members, name => Assert.Equal(ClassroomError.None, classroom.Apply(now => now.Join(name, name))));

        var slide = await LectureUntilFirstVoteAsync(page);
        foreach (var (index, member) in members.Index())
        {
            classroom.Apply(now => now.RecordAnswer(member, index % 2));
        }

        await page.GetByText(LectureText.Exit, new() { Exact = true }).ClickAsync();
        await Expect(page.Locator(".now-showing p")).ToHaveTextAsync($"90-minute lecture, slide {slide} of 60");
        await Expect(page.Locator(".subject-acts input")).ToHaveValueAsync("90-minute lecture");
        await Expect(page.Locator(".whole-class td").Last).ToHaveTextAsync("100 answered");
        await AssertOnlyResultsScrollAsync(page);
        await GetButton(page, ClassroomText.CloseVoting).ClickAsync();
        await GetButton(page, ClassroomText.RevealAnswer).ClickAsync();
        await Expect(page.Locator(".whole-class td").Last).ToContainTextAsync("% correct");
        await AssertOnlyResultsScrollAsync(page);
        await Expect(page.GetByText("Pupil")).ToHaveCountAsync(0);
        await AccessibilityAudit.AssertNoSeriousViolationsAsync(page);

        var download = await page.RunAndWaitForDownloadAsync(() => GetButton(page, ClassroomText.Export).ClickAsync());
        var rows = await File.ReadAllLinesAsync(await download.PathAsync(), TestContext.Current.CancellationToken);
        Assert.Equal(members, rows.Skip(1).Select(row => row.Split(',')[0]));
        teacher.AssertNoErrors();
    }

    [Theory]
    [InlineData(375)]
    [InlineData(1280)]
    public async Task Lesson_titles_are_whole(int width)
    {
        await using var teacher = await MonitoredBrowserPage.OpenAsync(
            fixture, "/class/teach", new() { ViewportSize = new() { Width = width, Height = 720 } });
        var titles = teacher.Page.Locator(".lesson-name");
        await Expect(titles.First).ToBeVisibleAsync();

        await PageAssert.EventuallyAsync(async () =>
            Assert.Empty(await titles.EvaluateAllAsync<string[]>(
                "all => all.filter(title => title.scrollWidth > title.clientWidth).map(title => title.textContent)")));
    }

    /// <summary>Returns the one-based number of the slide with the vote.</summary>
    private static async Task<int> LectureUntilFirstVoteAsync(IPage page)
    {
        await page.GetByRole(AriaRole.Link, new() { Name = LectureText.PresentAsSlides }).ClickAsync();
        var lecture = new LectureDriver(page);
        await lecture.WaitForSlideAsync();
        while (await lecture.ReadPositionAsync() is not (_, nameof(SlidePhase.Asked)))
        {
            await lecture.PressAsync("PageDown");
        }

        return (await lecture.ReadPositionAsync()).Step + 1;
    }

    private static async Task AssertOnlyResultsScrollAsync(IPage page) =>
        await PageAssert.EventuallyAsync(async () =>
            Assert.Equal(["results"], await page.EvaluateAsync<string[]>(FindScrollingScript)));
}
