// Tests how a real browser handles oversized pasted text and keys that are not valid in a URL path.
using System.Text.RegularExpressions;
using DynamoKv.Web.UI.Experiments.Scenarios;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

[Collection(BrowserCollection.Name)]
public sealed class LongTextBrowserTests(BrowserFixture fixture) : BrowserTest
{
    private const string VersionsSelector = "section[aria-labelledby=versions-title]";

    [Fact]
    public async Task An_oversized_pasted_scenario_is_not_truncated()
    {
        await using var watched = await OpenAsync("/scenarios/new/edit");
        var page = watched.Page;
        var text = page.GetByLabel(EditorText.TextLabel);
        await Expect(text).ToHaveValueAsync(new Regex("name: my-scenario"));
        var notes = string.Concat(Enumerable.Repeat("# a line of notes, long enough\n", 5_000));
        var pasted = NewScenarioTemplate.Text + notes + "# the end";

        await PasteAsync(page, text, pasted);

        await Expect(text).ToHaveValueAsync(pasted);
        await Expect(page.Locator(".problems")).ToContainTextAsync($"{pasted.Length:N0} characters, but the limit is 32,000.");
        await Expect(HomePageDriver.GetButton(page.Locator("main"), "Save")).ToBeDisabledAsync();
        await page.GetByRole(AriaRole.Link, new PageGetByRoleOptions { Name = "Help", Exact = true }).ClickAsync();
        await Expect(page.Locator("main h1")).ToHaveTextAsync("Help"); // The URL changes before the editor closes.
        await page.GoBackAsync();
        await Expect(text).ToHaveValueAsync(pasted);
        await Expect(HomePageDriver.GetButton(page.Locator("main"), "Save")).ToBeDisabledAsync();

        await PasteAsync(page, text, NewScenarioTemplate.Text);
        await Expect(page.Locator(".problems").GetByText("The scenario is valid")).ToBeVisibleAsync();
        watched.AssertNoErrors();
    }

    [Fact]
    [Limit("Text field")]
    public async Task The_value_field_explains_why_a_paste_was_rejected()
    {
        await using var watched = await OpenAsync("/keys/notes?history=1");
        var page = watched.Page;
        var (value, note) = (page.Locator("#key-value"), page.Locator("#paste-note"));

        await PasteAsync(page, value, new string('x', 200_000));
        await Expect(note).ToContainTextAsync(TextTemplate.Format(ControlText.PasteTooLong, "200,000", "32,000"));
        await Expect(value).ToHaveValueAsync("");

        await PasteAsync(page, page.GetByLabel(KeyText.Prefix), "milk\nbread\n");
        await Expect(note).ToContainTextAsync(ControlText.PasteLines);
        await PasteAsync(page, value, new string('€', 32_000)); // The longest text, at three bytes per character.
        await page.Locator("#key-save").ClickAsync();
        await Expect(page.Locator(VersionsSelector)).ToContainTextAsync(new string('€', 5_000));
        watched.AssertNoErrors();
    }

    [Theory]
    [InlineData("..", "Key ..")]
    [InlineData("list ", "Key list‹space›")]
    [InlineData("list\n", "Key list‹line break›")]
    public async Task Keys_that_browsers_would_normalize_in_a_url_can_be_opened(string key, string title)
    {
        using var client = new HttpClient();
        var asWritten = new UriCreationOptions { DangerousDisablePathAndQueryCanonicalization = true };
        var address = new Uri($"{fixture.Address}/api/v1/data/{Uri.EscapeDataString(key)}", asWritten);
        var stored = await client.PutAsync(address, new StringContent("of " + title), TestContext.Current.CancellationToken);
        stored.EnsureSuccessStatusCode();
        await using var watched = await OpenAsync("/keys");
        var page = watched.Page;

        await page.GetByLabel(KeyText.Prefix).FillAsync(key.TrimEnd());
        await page.GetByLabel(KeyText.Prefix).PressAsync("Enter");
        await Expect(page).ToHaveURLAsync(new Regex("prefix="));
        var link = new PageGetByRoleOptions { Name = title["Key ".Length..], Exact = true };
        await page.GetByRole(AriaRole.Link, link).ClickAsync();

        await Expect(page.Locator("main h1")).ToHaveTextAsync(title);
        await Expect(page.Locator("#key-value")).ToHaveValueAsync("of " + title);
        await page.ReloadAndWaitAsync();
        await Expect(page.Locator("main h1")).ToHaveTextAsync(title);
        await AccessibilityAudit.AssertNoSeriousViolationsAsync(page);
        watched.AssertNoErrors();
    }

    private Task<MonitoredBrowserPage> OpenAsync(string path) => MonitoredBrowserPage.OpenAsync(
        fixture, path, new BrowserNewContextOptions { Permissions = ["clipboard-read", "clipboard-write"] });

    private static async Task PasteAsync(IPage page, ILocator field, string text)
    {
        await page.EvaluateAsync("text => navigator.clipboard.writeText(text)", text);
        await field.FocusAsync();
        await page.Keyboard.PressAsync("Control+A");
        await page.Keyboard.PressAsync("Control+V");
    }
}
