// Actions in a class that the classroom browser tests share.
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

internal static class TeacherTestActions
{
    public static ILocator GetButton(IPage page, string name) => HomePageDriver.GetButton(page.Locator("main"), name);

    public static async Task<string> StartClassAsync(IPage page)
    {
        await GetButton(page, "Start a class").ClickAsync();
        return await ReadClassCodeAsync(page);
    }

    public static async Task<string> ReadClassCodeAsync(IPage page) =>
        (await page.Locator(".room-code").InnerTextAsync()).Replace(" ", "", StringComparison.Ordinal);

    public static async Task SelectDemoAsync(IPage page)
    {
        var topic = page.GetByRole(AriaRole.Combobox, new() { Name = ClassroomText.TopicLabel });
        await topic.ClickAsync();
        await page.GetByRole(AriaRole.Option, new() { Name = ClassroomText.DemoTitle, Exact = true }).ClickAsync();
        await Expect(page.GetByRole(AriaRole.Listbox)).ToHaveCountAsync(0);
        await Expect(topic).ToBeFocusedAsync(); // Otherwise, the returning focus could take the caller's next key.
    }

    public static async Task PresentDemoAsync(IPage page)
    {
        await SelectDemoAsync(page);
        await StartTeachingAsync(page);
    }

    public static async Task StartTeachingAsync(IPage page)
    {
        await GetButton(page, ClassroomText.Present).ClickAsync();
        await Expect(page.GetByText(ClassroomText.Presenting)).ToBeVisibleAsync();
        await HomePageDriver.WaitUntilLoadedAsync(page);
    }

    public static ILocator GetVoteOption(IPage page, string label) =>
        page.Locator(".bet-choice").Filter(new() { HasText = label });

    public static async Task VoteAsync(IPage page, string label)
    {
        await GetVoteOption(page, label).ClickAsync();
        await Expect(GetVoteOption(page, label)).ToHaveAttributeAsync("aria-pressed", "true");
    }

    public static async Task OpenPredictionAsync(IPage page, string question, string options)
    {
        // The form is collapsed if the lesson has its own predictions.
        await page.EvaluateAsync("() => document.querySelectorAll('.desk-other').forEach(form => { form.open = true; })");
        await page.GetByLabel(ClassroomText.Question, new PageGetByLabelOptions { Exact = true }).FillAsync(question);
        await page.GetByLabel(ClassroomText.Options).FillAsync(options);
        await GetButton(page, ClassroomText.OpenVoting).PressAsync("Enter");
        await Expect(page.GetByText("Voting is open.")).ToBeVisibleAsync();
    }
}
