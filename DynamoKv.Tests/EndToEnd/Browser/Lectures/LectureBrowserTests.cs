using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Tests.UI.Course.Lectures;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Lectures;
using DynamoKv.Web.UI.Course.Links;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lectures;

/// <summary>Gives lectures in a browser, with and without a class.</summary>
[Collection(BrowserCollection.Name)]
public sealed class LectureBrowserTests(BrowserFixture fixture) : BrowserTest, IDisposable
{
    private static readonly Lecture FiftyMinutes = LectureReaderTests.Read(BundledLecture.All[0].Outline);

    private static string FiftyMinuteLink => TextTemplate.Format(LectureText.Bundled, 50);

    public void Dispose() => fixture.EndClasses();

    [Fact]
    public async Task One_key_gives_the_fifty_minute_lecture_to_a_class_that_follows_and_votes()
    {
        await using var teacher = await MonitoredBrowserPage.OpenAsync(fixture, "/class/teach");
        var code = await TeacherTestActions.StartClassAsync(teacher.Page);
        await using var projector = await MonitoredBrowserPage.OpenAsync(fixture, $"/class/{code}/projector");
        await using var phone = await MonitoredBrowserPage.OpenOnPhoneAsync(fixture, $"/class/{code}", ColorScheme.Dark);
        await phone.Page.GetByLabel(ClassroomText.Nickname).FillAsync("Ann");
        await TeacherTestActions.GetButton(phone.Page, ClassroomText.Join).ClickAsync();
        await teacher.Page.Locator(".subject-acts .mud-select").First.ClickAsync();
        await teacher.Page.GetByRole(AriaRole.Option, new() { Name = FiftyMinuteLink }).ClickAsync();
        await teacher.Page.Locator($".subject-acts a[href='{BundledLecture.All[0].Url}']").ClickAsync();

        var visited = await GiveLectureAsync(teacher.Page, "ArrowRight", async (step, phase) =>
        {
            await FollowOnPhoneAsync(phone.Page, teacher.Page, step, phase);
            await Expect(projector.Page.Locator(".slide-text"))
                .ToHaveTextAsync((await teacher.Page.Locator(".slide-text").TextContentAsync())!);
            await Expect(projector.Page.Locator(".slide-picture svg, .slide-list").First).ToBeAttachedAsync();
        });

        Assert.Equal(ListPositions(), visited);
        await teacher.Page.GetByText(LectureText.Exit, new() { Exact = true }).ClickAsync();
        await Expect(teacher.Page.Locator(".class-desk")).ToBeVisibleAsync();
        await Expect(projector.Page.Locator("#slide-title")).ToHaveTextAsync(FiftyMinutes.Steps[^1].Step.Title);
        await teacher.Page.GetByRole(AriaRole.Link, new() { Name = LectureText.Return }).ClickAsync();
        await Expect(new LectureDriver(teacher.Page).Title).ToHaveTextAsync(FiftyMinutes.Steps[^1].Step.Title);
        Assert.All([teacher, projector, phone], watched => watched.AssertNoErrors());
    }

    [Fact]
    public async Task The_lecturer_can_crash_a_node_and_open_that_moment_in_the_Lab_and_return()
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/" + new LectureUrl("n-r-w", "2").Format());
        var (page, lecture) = (watched.Page, new LectureDriver(watched.Page));
        await lecture.WaitForSlideAsync();
        var crashed = page.Locator("svg.ring .node[aria-label^='Node B: down']");

        await page.Locator("svg.ring .node:has(.badge-name:text-is('B')) .badge").First.ClickAsync();
        await HomePageDriver.GetButton(page.Locator(".slide-picture"), FaultText.Crash).ClickAsync();
        await Expect(crashed).ToHaveCountAsync(1);
        await page.GetByText(LessonText.ToLab).ClickAsync();
        await Expect(page.Locator(".lab").Locator(crashed)).ToHaveCountAsync(1);
        await page.GetByText(LectureText.Return).ClickAsync();

        await lecture.WaitForSlideAsync();
        await PageAssert.EventuallyAsync(async () =>
            Assert.Equal((1, "Introduced"), await lecture.ReadPositionAsync()));
        await lecture.PressAsync("PageUp");
        Assert.Equal((0, "Introduced"), await lecture.ReadPositionAsync());
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task The_remote_still_works_after_the_lecturer_has_clicked_a_slider()
    {
        await using var watched =
            await MonitoredBrowserPage.OpenAsync(fixture, "/" + new LectureUrl("the-ring:modulo..ring").Format());
        var lecture = new LectureDriver(watched.Page);
        await lecture.WaitForSlideAsync();

        await watched.Page.Locator(".idea-figure input[type=range]").ClickAsync();
        await lecture.PressAsync("ArrowRight");

        Assert.Equal(1, (await lecture.ReadPositionAsync()).Step);
    }

    [Fact]
    public async Task Space_replays_the_picture_after_a_click_on_Next()
    {
        var address = "/" + new LectureUrl("n-r-w:still-misses", null, SlidePhase.Asked).Format();
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, address);
        var lecture = new LectureDriver(watched.Page);
        await lecture.WaitForSlideAsync();
        await watched.Page.Locator(".lecture-next").ClickAsync();
        await Expect(lecture.Root).ToHaveAttributeAsync("data-phase", "Demonstrated");
        await lecture.SkipAnimationAsync();

        // The replay can end before an assertion reads the page, so the page records it.
        await lecture.Root.EvaluateAsync("""
            root => new MutationObserver(() => { window.hasReplayed ||= root.dataset.settled === 'false'; })
              .observe(root, { attributes: true })
            """);
        await watched.Page.Keyboard.PressAsync("Space");

        await watched.Page.WaitForFunctionAsync("() => window.hasReplayed");
        Assert.Equal((0, "Demonstrated"), await lecture.ReadPositionAsync());
    }

    [Theory]
    [InlineData(ColorScheme.Light, 1280)]
    [InlineData(ColorScheme.Dark, 375)]
    public async Task A_slide_is_accessible_and_no_wider_than_the_window(ColorScheme scheme, int width)
    {
        var options = new BrowserNewContextOptions { ColorScheme = scheme, ViewportSize = new() { Width = width, Height = 720 } };
        var address = "/" + new LectureUrl("n-r-w:cheapest", null, SlidePhase.Revealed).Format();
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, address, options);
        await new LectureDriver(watched.Page).WaitForSlideAsync();

        await AccessibilityAudit.AssertNoSeriousViolationsAsync(watched.Page);
        await PageAssert.EventuallyAsync(async () =>
            Assert.InRange(await watched.Page.EvaluateAsync<int>("() => document.documentElement.scrollWidth"), 0, width));
    }

    private static IEnumerable<(int, string)> ListPositions() => FiftyMinutes.Steps
        .SelectMany((step, index) => step.GetPhases(hasClass: true).Select(phase => (index, phase.ToString())));

    /// <summary>Presses one key until the lecture ends, and returns each step and phase that was shown.</summary>
    private static async Task<List<(int, string)>> GiveLectureAsync(IPage page, string key, Func<LessonStep, string, Task> check)
    {
        var (lecture, visited) = (new LectureDriver(page), new List<(int, string)>());
        await lecture.WaitForSlideAsync();
        while (true)
        {
            var position = await lecture.ReadPositionAsync();
            if (!visited.Contains(position))
            {
                visited.Add(position);
                var step = FiftyMinutes.Steps[position.Step].Step;
                await Expect(lecture.Title).ToHaveTextAsync(step.Title);
                await check(step, position.Phase);
            }

            if (await lecture.IsAtEndAsync())
            {
                return visited;
            }

            await lecture.PressAsync(key);
        }
    }

    private static async Task FollowOnPhoneAsync(IPage phone, IPage teacher, LessonStep step, string phase)
    {
        if (phase == "Introduced" || step is LessonStep.Do)
        {
            await Expect(phone.Locator("#slide-title")).ToHaveTextAsync(step.Title);
            await Expect(phone.Locator(".slide-list")).ToHaveCountAsync(await teacher.Locator(".slide-list").CountAsync());
        }
        else if (phase == "Asked")
        {
            await phone.Locator(".bet-choice").First.ClickAsync();
            await Expect(teacher.GetByText(TextTemplate.Format(ClassroomText.VotingOpen, 1, 1))).ToBeVisibleAsync();
        }
        else if (phase == "Revealed")
        {
            await Expect(phone.Locator(".bet-count").First).ToHaveTextAsync("1 of 1");
            await Expect(teacher.Locator(".slide-count").First).ToHaveTextAsync("1 of 1");
        }
        else
        {
            await Expect(phone.Locator(".bet-choice").First).ToBeDisabledAsync();
        }
    }
}
