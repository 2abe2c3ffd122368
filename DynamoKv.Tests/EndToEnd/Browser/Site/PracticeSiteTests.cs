using DynamoKv.Engine.Practice;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Site;

/// <summary>Tests that WebAssembly asks the same questions as a native process, and that they fit a phone.</summary>
[Collection(StaticSiteCollection.Name)]
public sealed class PracticeSiteTests(StaticSiteFixture fixture) : BrowserTest
{
    [Fact]
    public async Task A_question_in_the_browser_is_the_same_as_a_native_question()
    {
        var phone = new BrowserNewContextOptions { ViewportSize = new ViewportSize { Width = 375, Height = 800 } };
        await using var watched =
            await MonitoredBrowserPage.OpenAsync(fixture.Browser, fixture.Address, "/practice?question=1", phone);
        var page = watched.Page;
        await Expect(page.Locator(".score")).ToHaveTextAsync("Score: 0 of 0");

        foreach (var (index, topic) in PracticeTopics.All.Index())
        {
            var question = PracticeQuestion.Generate(topic, ulong.MaxValue);
            var address = $"practice?topic={topic.Id()}&question={question.Seed}";
            await page.EvaluateAsync("address => Blazor.navigateTo(address)", address);
            await Expect(page.Locator(".prompt :is(p, li)"))
                .ToHaveTextAsync([question.Setup, .. question.Facts, question.Instruction],
                    new() { Timeout = ChromiumLauncher.LongTimeoutMs });

            await page.GetByLabel(PracticeText.YourAnswer).FillAsync(question.Answer);
            await page.GetByLabel(PracticeText.YourAnswer).PressAsync("Enter");

            await Expect(page.Locator(".score")).ToHaveTextAsync($"Score: {index + 1} of {index + 1}");
            await Expect(page.Locator(".solution svg")).ToBeVisibleAsync();
            await PageAssert.EventuallyAsync(async () =>
                Assert.InRange(await page.EvaluateAsync<int>("() => document.documentElement.scrollWidth"), 0, 375));
        }

        await AccessibilityAudit.AssertNoSeriousViolationsAsync(page);
        watched.AssertNoErrors();
    }
}
