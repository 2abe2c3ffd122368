// Tests that the projector view and the teacher's page show all their content without scrolling.
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static DynamoKv.Tests.Browser.TeacherTestActions;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

[Collection(BrowserCollection.Name)]
public sealed class ClassroomLayoutBrowserTests(BrowserFixture fixture) : BrowserTest, IDisposable
{
    public void Dispose() => fixture.EndClasses();

    [Theory]
    [InlineData(1920, 1080)]
    [InlineData(1280, 720)]
    public async Task The_projector_view_fits_a_prediction_with_a_long_description(int width, int height)
    {
        await using var teacher = await MonitoredBrowserPage.OpenAsync(fixture, "/class/teach");
        var code = await StartClassAsync(teacher.Page);
        await using var projector = await MonitoredBrowserPage.OpenAsync(
            fixture, $"/class/{code}/projector", new BrowserNewContextOptions { ViewportSize = new ViewportSize { Width = width, Height = height } });
        await SelectLessonAsync(teacher.Page, 3);
        await GetButton(teacher.Page, ClassroomText.Present).ClickAsync();
        await Expect(teacher.Page.GetByText(ClassroomText.Presenting)).ToBeVisibleAsync();

        await teacher.Page.GetByText(ClassroomText.AskAnother).ClickAsync();
        await teacher.Page.GetByRole(AriaRole.Combobox, new() { Name = ClassroomText.LessonQuestions }).ClickAsync();
        await teacher.Page.GetByRole(AriaRole.Listbox).GetByRole(AriaRole.Option).Last.ClickAsync();
        await Expect(teacher.Page.GetByLabel(ClassroomText.Options)).Not.ToBeEmptyAsync();
        await GetButton(teacher.Page, ClassroomText.OpenVoting).ClickAsync();

        await Expect(projector.Page.Locator(".wall-story")).Not.ToBeEmptyAsync();
        await Expect(projector.Page.Locator(".wall-place[data-size]")).ToHaveCountAsync(1);
        await projector.Page.WaitForFunctionAsync("""
            () => [document.documentElement, ...document.querySelectorAll('.wall-place')].every(place => place.scrollHeight <= place.clientHeight + 1)
            """);
        projector.AssertNoErrors();
    }

    [Fact]
    public async Task The_projector_view_shows_every_version_card_after_a_version_is_added()
    {
        await using var teacher = await MonitoredBrowserPage.OpenAsync(fixture, "/class/teach");
        var code = await StartClassAsync(teacher.Page);
        await using var projector = await MonitoredBrowserPage.OpenAsync(
            fixture, $"/class/{code}/projector", new BrowserNewContextOptions { ViewportSize = new ViewportSize { Width = 1280, Height = 720 } });
        await SelectLessonAsync(teacher.Page, 4);
        await GetButton(teacher.Page, ClassroomText.Present).ClickAsync();
        await Expect(teacher.Page.GetByText(ClassroomText.Presenting)).ToBeVisibleAsync();
        foreach (var step in new[] { ClassroomText.AskNext, ClassroomText.CloseVoting, ClassroomText.Demonstrate })
        {
            await GetButton(teacher.Page, step).ClickAsync();
        }

        await Expect(projector.Page.Locator(".version"))
            .ToHaveCountAsync(2, new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        await projector.Page.WaitForFunctionAsync("""
            () => {
              const frame = document.querySelector('.wall-picture').getBoundingClientRect();
              return [...document.querySelectorAll('.version')].map(card => card.getBoundingClientRect())
                .every(card => card.top >= frame.top && card.bottom <= frame.bottom + 1 && card.left >= frame.left && card.right <= frame.right + 1);
            }
            """);
        projector.AssertNoErrors();
    }

    [Fact]
    public async Task The_teacher_page_shows_the_ring_and_the_next_button_at_every_prediction_step()
    {
        await using var teacher = await MonitoredBrowserPage.OpenAsync(
            fixture, "/class/teach", new BrowserNewContextOptions { ViewportSize = new ViewportSize { Width = 1280, Height = 720 } });
        await StartClassAsync(teacher.Page);
        await SelectLessonAsync(teacher.Page, 2);
        await StartTeachingAsync(teacher.Page);
        foreach (var step in new[] { ClassroomText.AskNext, ClassroomText.CloseVoting, ClassroomText.Demonstrate, ClassroomText.RevealAnswer, ClassroomText.AskNext })
        {
            var button = GetButton(teacher.Page, step);
            await Expect(button).ToBeInViewportAsync(new() { Ratio = 1, Timeout = ChromiumLauncher.LongTimeoutMs });
            await PageAssert.EventuallyAsync(async () =>
                Assert.True(await teacher.Page.EvaluateAsync<bool>("""
                    name => {
                      const bottom = it => it.getBoundingClientRect().bottom;
                      const button = [...document.querySelectorAll('.class-strip button')].find(it => it.textContent.trim() === name);
                      return Math.max(bottom(document.querySelector('svg.ring')), bottom(button)) <= document.querySelector('.lab-now').getBoundingClientRect().top;
                    }
                    """, step), $"The ring or the button is not fully visible before \"{step}\"."));
            await button.ClickAsync();
        }

        teacher.AssertNoErrors();
    }

    [Theory]
    [InlineData(4)]
    [InlineData(8)]
    [InlineData(9)]
    public async Task Picture_text_on_the_projector_is_at_least_18_pixels(int lesson)
    {
        await using var teacher = await MonitoredBrowserPage.OpenAsync(fixture, "/class/teach");
        var code = await StartClassAsync(teacher.Page);
        await using var projector = await MonitoredBrowserPage.OpenAsync(
            fixture, $"/class/{code}/projector", new BrowserNewContextOptions { ViewportSize = new ViewportSize { Width = 1280, Height = 720 } });
        await SelectLessonAsync(teacher.Page, lesson);

        await StartTeachingAsync(teacher.Page);
        await AssertLargeTextAsync(projector.Page, ".follow-views");

        await teacher.Page.Locator(".teacher-exhibits button").Last.ClickAsync();
        await AssertLargeTextAsync(projector.Page, ".idea-figure");

        await GetButton(teacher.Page, ClassroomText.AskNext).ClickAsync();
        await AssertLargeTextAsync(projector.Page, ".has-bet .follow-views");

        await teacher.Page.GotoAndWaitAsync(new Uri(new Uri(teacher.Page.Url), "/experiments/new").AbsoluteUri);
        await GetButton(teacher.Page, ClassroomText.PresentToClass).ClickAsync();
        await AssertLargeTextAsync(projector.Page, ".chart-stack");
        projector.AssertNoErrors();
    }

    /// <summary>Measures the text on the screen, including the zoom of the page and the scale of each SVG.</summary>
    private static async Task AssertLargeTextAsync(IPage projector, string selector)
    {
        await Expect(projector.Locator($"{selector} svg text").First)
            .ToBeVisibleAsync(new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        await Expect(projector.Locator(".picture-surface:not([data-size])")).ToHaveCountAsync(0);
        await PageAssert.EventuallyAsync(async () =>
        {
            var smallest = await projector.Locator(selector).EvaluateAsync<double>("""
                picture => Math.min(...[...picture.querySelectorAll('*')]
                  .filter(it => it.checkVisibility() && [...it.childNodes].some(node => node.nodeType === Node.TEXT_NODE && node.data.trim()))
                  .map(it => [parseFloat(getComputedStyle(it).fontSize), it.getScreenCTM?.(), it.currentCSSZoom])
                  .map(([size, matrix, zoom]) => size * (matrix ? Math.hypot(matrix.a, matrix.b) : zoom)))
                """);
            Assert.InRange(Math.Round(smallest, 1), 18, 40);
        });
    }

    private static async Task SelectLessonAsync(IPage page, int number)
    {
        await page.GetByRole(AriaRole.Combobox, new() { Name = ClassroomText.TopicLabel }).ClickAsync();
        await page.GetByRole(AriaRole.Option, new() { NameRegex = new Regex($"^{number}[.] ") }).ClickAsync();
        await Expect(page.GetByRole(AriaRole.Listbox)).ToHaveCountAsync(0);
    }
}
