using System.Text.RegularExpressions;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Experiments;

/// <summary>Drives the experiment page as a user does, and counts the clicks.</summary>
internal sealed class ExperimentPageDriver(IPage page)
{
    public int Clicks { get; private set; }

    public ILocator Headline => page.Locator(".experiment-headline:not(.is-outdated)");

    public ILocator Details => page.Locator(".impact-details");

    /// <summary>Locates a current value of the impact table.</summary>
    public ILocator GetValue(string row, string metric) =>
        page.Locator($".impact:not(.is-outdated) tr:has(th span:text-is('{row}')) [data-metric={metric}] > button");

    public async Task CloseMenuAsync()
    {
        Clicks++;
        await page.Mouse.ClickAsync(4, 400);
        await Expect(page.Locator(".exports-behind")).ToHaveCountAsync(0);
    }

    public Task ClickAsync(ILocator target)
    {
        Clicks++;
        return target.ClickAsync();
    }

    public Task ClickButtonAsync(string name) =>
        ClickAsync(page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { Name = name, Exact = true }));

    public Task OpenQuestionAsync(string title) =>
        ClickAsync(page.GetByRole(AriaRole.Link, new PageGetByRoleOptions { Name = title }));

    /// <summary>Waits until the sentence matches, which can take several seeds.</summary>
    public Task ExpectAnswerAsync(string pattern) =>
        Expect(Headline).ToHaveTextAsync(new Regex(pattern), new() { Timeout = ChromiumLauncher.LongTimeoutMs });

    /// <summary>Returns the scenario's text, and leaves the page in its YAML mode.</summary>
    public async Task<ILocator> ShowYamlAsync()
    {
        await ClickButtonAsync(ExperimentPageText.EditAsYaml);
        return page.GetByLabel(EditorText.TextLabel);
    }

    public async Task<string> DownloadAsync(string shareItem)
    {
        await ClickButtonAsync(ExperimentPageText.Share);
        var download = await page.RunAndWaitForDownloadAsync(() => ClickButtonAsync(shareItem));
        return await File.ReadAllTextAsync(await download.PathAsync(), TestContext.Current.CancellationToken);
    }
}
