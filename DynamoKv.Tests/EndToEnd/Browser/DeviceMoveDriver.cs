using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Tests.Browser.Lessons;
using DynamoKv.Tests.Lessons;
using Microsoft.Playwright;
using static DynamoKv.Tests.Browser.TeacherTestActions;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

/// <summary>The steps that take a student's progress to another browser, on a server or on the static site.</summary>
internal static class DeviceMoveDriver
{
    public static async Task<string> CreateLinkAsync(IPage page, string address)
    {
        await page.NavigateInAppAsync(address + "/lessons");
        await page.GetByRole(AriaRole.Link, new() { Name = DeviceText.Title }).ClickAsync();
        await Expect(page.GetByText(DeviceText.LocalLink)).ToBeVisibleAsync(); // The tests use a loopback address.
        return await page.GetByRole(AriaRole.Textbox, new() { Name = DeviceText.LinkLabel }).InputValueAsync();
    }

    /// <summary>Answers a prediction in one browser, and checks that another resumes with that answer.</summary>
    public static async Task MoveLessonAsync(IBrowser browser, string address)
    {
        var lesson = LessonFiles.Load("two-calls");
        await using var phone = await MonitoredBrowserPage.OpenAsync(browser, address, "/lessons/two-calls");
        var prediction = await AnswerFirstPredictionAsync(new LessonPageDriver(phone.Page), lesson);
        var link = await CreateLinkAsync(phone.Page, address);

        // The link is pasted into a tab that already shows the page, which changes only the fragment.
        await using var laptop = await MonitoredBrowserPage.OpenAsync(browser, address, "/lessons/progress/move");
        await Expect(laptop.Page.GetByText(DeviceText.NothingToMove)).ToBeVisibleAsync();
        await laptop.Page.GotoAsync(link);
        await Expect(laptop.Page.GetByText(TextTemplate.Format(DeviceText.LessonCount, 1)))
            .ToBeVisibleAsync(new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        await laptop.Page.WaitForFunctionAsync("() => location.hash === ''");
        await GetButton(laptop.Page, DeviceText.Accept).ClickAsync();
        await Expect(laptop.Page.GetByText(DeviceText.Imported)).ToBeVisibleAsync();

        await laptop.Page.GotoAndWaitAsync(address + "/lessons/two-calls");
        var resumed = new LessonPageDriver(laptop.Page);
        await resumed.WaitForStepAsync(prediction);
        await Expect(resumed.GetOption(1)).ToHaveAttributeAsync("aria-pressed", "true");
        Assert.All([phone, laptop], watched => watched.AssertNoErrors());
    }

    private static async Task<LessonStep> AnswerFirstPredictionAsync(LessonPageDriver driver, Lesson lesson)
    {
        foreach (var step in lesson.Steps.TakeWhile(step => !step.HasTask))
        {
            await driver.WaitForStepAsync(step);
            await driver.GetButton(LessonText.Next).ClickAsync();
        }

        var prediction = lesson.Steps.First(step => step.HasTask);
        await driver.WaitForStepAsync(prediction);
        await driver.GetOption(1).ClickAsync();
        await driver.Page.WaitForFunctionAsync(
            "() => localStorage.getItem('dynamokv-lesson-two-calls').includes('\"first_choice\":1')");
        return prediction;
    }
}
