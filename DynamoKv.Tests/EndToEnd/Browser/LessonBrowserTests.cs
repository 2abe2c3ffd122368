// Tests the layout of the lesson page and its saved progress in a real browser.
using System.Text.RegularExpressions;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Tests.Browser.Lessons;
using DynamoKv.Tests.Lessons;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

[Collection(BrowserCollection.Name)]
public sealed class LessonBrowserTests(BrowserFixture fixture) : BrowserTest
{
    private const string PageFitsScript =
        "() => document.documentElement.scrollWidth <= innerWidth && document.documentElement.scrollHeight <= innerHeight";

    private static readonly Lesson FirstLesson = LessonFiles.Load("two-calls");

    [Theory]
    [InlineData(ColorScheme.Light, 1280)]
    [InlineData(ColorScheme.Dark, 375)]
    public async Task The_lesson_page_is_accessible_and_does_not_scroll(ColorScheme scheme, int width)
    {
        await using var watched = await OpenAsync(width, scheme);
        var driver = new LessonPageDriver(watched.Page);
        await GoToFirstPredictionAsync(driver);
        await AccessibilityAudit.AssertNoSeriousViolationsAsync(watched.Page);

        await AnswerAsync(driver);

        await AccessibilityAudit.AssertNoSeriousViolationsAsync(watched.Page);
        await PageAssert.EventuallyAsync(async () =>
            Assert.True(await watched.Page.EvaluateAsync<bool>(PageFitsScript)));
        await Expect(driver.GetButton(LessonText.Next)).ToBeInViewportAsync(new() { Ratio = 1 });
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task On_a_phone_the_picture_stays_above_the_text_while_the_text_scrolls()
    {
        await using var watched = await OpenAsync(375);
        var (driver, picture) = (new LessonPageDriver(watched.Page), watched.Page.Locator(".lesson-stage"));
        await GoToFirstPredictionAsync(driver);

        await AnswerAsync(driver);

        await Expect(driver.Feedback).ToBeInViewportAsync();
        await Expect(picture).ToBeInViewportAsync(new() { Ratio = 1 });
        await PageAssert.EventuallyAsync(async () =>
        {
            var (above, below) = (await picture.BoundingBoxAsync(), await driver.Pane.BoundingBoxAsync());
            Assert.InRange(above!.Y + above.Height, 0, below!.Y + 1);
        });
        await driver.GetButton(LessonText.Next).ClickAsync();
        await Expect(driver.Title).ToBeFocusedAsync();
        await Expect(driver.Title).ToBeInViewportAsync();
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Returning_to_a_lesson_restores_the_same_moment_even_if_its_run_was_closed()
    {
        await using var watched = await OpenAsync(1280);
        var (page, driver) = (watched.Page, new LessonPageDriver(watched.Page));
        await GoToFirstPredictionAsync(driver);
        await AnswerAsync(driver);
        var position = await page.Locator(".lesson").GetAttributeAsync("data-position");
        await Expect(page).ToHaveURLAsync(new Regex("[?].+="));
        var run = new Uri(page.Url).Query.Split('=', '&')[1];

        await (await driver.OpenMenuAsync(ClassAccessText.ToLessons)).ClickAsync();
        await Expect(page.Locator(".lesson")).ToHaveCountAsync(0);
        fixture.Runs.Close(run);
        await page.GotoAndWaitAsync($"{fixture.Address}/lessons/{FirstLesson.Id}");

        await Expect(driver.Feedback.Locator(".is-good")).ToBeVisibleAsync();
        await Expect(page.Locator(".lesson[data-settled=true]")).ToHaveAttributeAsync("data-position", position!);
        watched.AssertNoErrors();
    }

    private Task<MonitoredBrowserPage> OpenAsync(int width, ColorScheme scheme = ColorScheme.Light) => MonitoredBrowserPage.OpenAsync(
        fixture, $"/lessons/{FirstLesson.Id}",
        new BrowserNewContextOptions { ColorScheme = scheme, ViewportSize = new ViewportSize { Width = width, Height = 720 } });

    private static async Task GoToFirstPredictionAsync(LessonPageDriver driver)
    {
        foreach (var step in FirstLesson.Steps)
        {
            await driver.WaitForStepAsync(step);
            if (step is LessonStep.Prediction)
            {
                return;
            }

            await driver.GetButton(LessonText.Next).ClickAsync();
        }
    }

    private static async Task AnswerAsync(LessonPageDriver driver)
    {
        await driver.GetOption(0).ClickAsync();
        await Expect(driver.GetOption(0)).ToHaveAttributeAsync("aria-pressed", "true");
        await driver.SkipAsync();
    }
}
