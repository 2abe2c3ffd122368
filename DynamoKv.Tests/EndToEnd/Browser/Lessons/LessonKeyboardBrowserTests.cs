// Tests completing the first lesson with the keyboard alone.
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Tests.Lessons;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Lessons;

[Collection(LessonBrowserCollection.Name)]
public sealed class LessonKeyboardBrowserTests(BrowserFixture fixture) : BrowserTest
{
    [Fact]
    public async Task The_first_lesson_can_be_completed_by_keyboard()
    {
        var lessons = LessonFiles.Names.Select(LessonFiles.Load).OrderBy(lesson => lesson.Number).ToArray();
        await using var watched = await MonitoredBrowserPage.OpenAsync(
            fixture, $"/lessons/{lessons[0].Id}", new BrowserNewContextOptions { ReducedMotion = ReducedMotion.Reduce });
        var (driver, keyboard) = (new LessonPageDriver(watched.Page), new KeyboardUser(watched.Page));
        foreach (var (index, step) in lessons[0].Steps.Index())
        {
            if (index > 0)
            {
                await keyboard.ActivateAsync(driver.GetButton(LessonText.Next));
                await Expect(driver.Pane.Locator("h2:focus")).ToContainTextAsync(step.Title);
            }

            await driver.WaitForStepAsync(step);
            await (step switch
            {
                LessonStep.Prediction or LessonStep.Quiz => AnswerAsync(driver, keyboard),
                LessonStep.Do task => SolveAsync(driver, keyboard, task),
                _ => Task.CompletedTask,
            });
        }

        await keyboard.ActivateAsync(driver.Pane.GetByRole(AriaRole.Link, new() { Name = LessonText.NextLesson }));
        await Expect(driver.Pane.Locator("h1")).ToContainTextAsync(lessons[1].Title);
        await Expect(driver.Title).ToContainTextAsync(lessons[1].Steps[0].Title);
        watched.AssertNoErrors();
    }

    private static async Task AnswerAsync(LessonPageDriver driver, KeyboardUser keyboard)
    {
        await keyboard.PressKeyAsync("b");
        await Expect(driver.GetOption(0)).ToBeFocusedAsync();
        for (var index = 0; await driver.GetButton(LessonText.Next).IsDisabledAsync(); index++)
        {
            await keyboard.ActivateAsync(driver.GetOption(index));
            await Expect(driver.GetOption(index)).ToHaveAttributeAsync("aria-pressed", "true");
            await driver.SkipAsync();
            await Expect(driver.GetOption(index)).ToBeFocusedAsync();
        }
    }

    // Enter sends a get in the key field and a put in the value field.
    private static async Task SolveAsync(LessonPageDriver driver, KeyboardUser keyboard, LessonStep.Do task)
    {
        var answer = driver.Tools.Locator(".answer");
        foreach (var request in task.Good.OfType<LessonAct.Ask>())
        {
            var before = await answer.GetAttributeAsync("data-operation");
            await keyboard.TabToAsync(driver.Tools.Locator("#request-key"));
            await keyboard.PressKeyAsync("ControlOrMeta+a");
            await driver.Page.Keyboard.TypeAsync(request.Key.Text);
            if (request.Kind == OperationKind.Put)
            {
                await keyboard.PressKeyAsync("Tab");
            }

            await keyboard.FillAndSubmitAsync(request.Kind == OperationKind.Put ? request.Value : request.Key.Text);
            await Expect(driver.Tools.Locator($".answer[data-operation]:not([data-operation='{before}'])")).ToBeVisibleAsync();
        }

        await Expect(driver.Feedback).ToContainTextAsync(LessonText.Done);
        await Expect(driver.Feedback).ToBeFocusedAsync();
    }
}
