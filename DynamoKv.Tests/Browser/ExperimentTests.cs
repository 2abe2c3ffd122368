// The pages of experiments in a real browser: started by keys, followed, left alone, cancelled, read.
using System.Text.RegularExpressions;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Tests.Browser.Workbench;
using DynamoKv.Web.Components.Texts;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser;

[Collection(BrowserCollection.Name)]
public sealed partial class ExperimentTests(BrowserFixture fixture) : BrowserTest
{
    [Fact]
    public async Task One_is_started_by_keys_goes_on_while_the_browser_is_closed_and_is_cancelled_and_gone_on_with()
    {
        long before;
        await using (var first = await OpenAsync("/experiments"))
        {
            await StartByKeysAsync(first.Page, "p:pbs-table-4", isFull: true);
            var row = NewestRow(first.Page);
            await Expect(row).ToContainTextAsync("▶ running");
            await Expect(row).ToContainTextAsync(RateText());
            await Expect(row.GetByRole(AriaRole.Progressbar)).ToBeVisibleAsync();
            before = await DoneAsync(row);
            first.AssertClean();
        }

        await using var watched = await OpenAsync("/experiments");
        var found = NewestRow(watched.Page);
        await Expect(found).ToContainTextAsync("▶ running");
        await Expect(found).ToContainTextAsync(RateText());
        Assert.True(await DoneAsync(found) >= before);
        await Act(found, "Cancel").PressAsync("Enter");
        await Expect(found).ToContainTextAsync($"■ {ExperimentText.Cancelled}");
        var kept = await DoneOfResultsAsync(watched.Page);
        Assert.True(kept > 0, "What was done is gone.");

        await Act(NewestRow(watched.Page), ExperimentText.Resume).PressAsync("Enter");
        await Expect(NewestRow(watched.Page)).ToContainTextAsync(RateText());
        Assert.True(await DoneAsync(NewestRow(watched.Page)) > kept);
        await Act(NewestRow(watched.Page), "Cancel").PressAsync("Enter");
        await Expect(NewestRow(watched.Page)).ToContainTextAsync($"■ {ExperimentText.Cancelled}");
        watched.AssertClean();
    }

    [Theory]
    [InlineData(ColorScheme.Light)]
    [InlineData(ColorScheme.Dark)]
    public async Task What_came_of_them_is_read_in_both_themes_and_on_a_phone(ColorScheme scheme)
    {
        await using var watched = await OpenAsync("/experiments", onPhone: scheme);
        var page = watched.Page;
        await StartByKeysAsync(page, "p:figure-3", isFull: false);
        await Expect(NewestRow(page)).ToContainTextAsync($"✓ {ExperimentText.Done}");
        await IsForEveryoneAsync(page);

        await GoAsync(page, NewestRow(page).GetByRole(AriaRole.Link));
        await Expect(page.GetByText(TextTemplate.Fill(ExperimentText.Verdict, "✓ yes"))).ToBeVisibleAsync();
        await PlayPage.ButtonIn(page.Locator("main"), "Prepare downloads").PressAsync("Enter");
        var download = await page.RunAndWaitForDownloadAsync(() => page.GetByRole(AriaRole.Link, new() { Name = "figure-3.json" }).PressAsync("Enter"));
        Assert.Contains("\"agrees\": \"yes\"", await File.ReadAllTextAsync(await download.PathAsync(), TestContext.Current.CancellationToken), StringComparison.Ordinal);
        await IsForEveryoneAsync(page);
        watched.AssertClean();
    }

    [Theory]
    [InlineData(ColorScheme.Light)]
    [InlineData(ColorScheme.Dark)]
    public async Task A_sweep_is_a_matrix_of_the_figure_that_is_chosen(ColorScheme scheme)
    {
        await using var watched = await OpenAsync("/experiments", onPhone: scheme);
        var page = watched.Page;
        await StartByKeysAsync(page, "s:three-partition-strategies", isFull: false);
        await Expect(NewestRow(page)).ToContainTextAsync($"✓ {ExperimentText.Done}");
        await GoAsync(page, NewestRow(page).GetByRole(AriaRole.Link));
        await Expect(page.GetByRole(AriaRole.Img).First).ToBeVisibleAsync();
        await IsForEveryoneAsync(page);

        await GoAsync(page, page.GetByRole(AriaRole.Link, new() { Name = "Matrix and comparison" }));
        await Choice(page, ExperimentText.FigureChoice).SelectOptionAsync("get p50, ms");
        await Expect(page.Locator(".matrix caption")).ToHaveTextAsync(CellFigure.LabelOf("get p50, ms"));
        await IsForEveryoneAsync(page);
        watched.AssertClean();
    }

    private static async Task IsForEveryoneAsync(IPage page)
    {
        await Accessibility.HasNoSeriousFindingAsync(page);
        await LabPage.FitsAsync(page, page.Url);
    }

    // The heading gets the focus when the next page has come: a key that is pressed before that is lost.
    private static async Task GoAsync(IPage page, ILocator link)
    {
        await link.PressAsync("Enter");
        await Expect(page.Locator("main h1")).ToBeFocusedAsync();
    }

    // The keys of a select are the browser's own: the test says which option, and goes on by keys.
    private static async Task StartByKeysAsync(IPage page, string what, bool isFull)
    {
        var before = await page.Locator("tbody tr").CountAsync();
        await Choice(page, ExperimentText.What).FocusAsync();
        await Choice(page, ExperimentText.What).SelectOptionAsync(what);
        if (isFull)
        {
            await page.Keyboard.PressAsync("Tab");
            await page.Keyboard.PressAsync("ArrowDown");
        }

        await PlayPage.ButtonIn(page.Locator("main"), "Start").PressAsync("Enter");
        await Expect(page.Locator("tbody tr")).ToHaveCountAsync(before + 1);
    }

    private static ILocator Choice(IPage page, string name) => page.GetByRole(AriaRole.Combobox, new() { Name = name });

    private static ILocator NewestRow(IPage page) => page.Locator("tbody tr").First;

    private static ILocator Act(ILocator row, string name) =>
        row.GetByRole(AriaRole.Button, new LocatorGetByRoleOptions { NameRegex = new Regex($"^{name}") });

    private static async Task<long> DoneAsync(ILocator row) =>
        Number(await row.Locator(".experiment-progress span").InnerTextAsync());

    // On its own page, where it says how much of it is done, and back.
    private static async Task<long> DoneOfResultsAsync(IPage page)
    {
        await GoAsync(page, NewestRow(page).GetByRole(AriaRole.Link));
        var done = Number(await page.Locator(".standing .experiment-progress span").InnerTextAsync());
        await GoAsync(page, page.GetByRole(AriaRole.Link, new() { Name = "All experiments" }));
        return done;
    }

    private static long Number(string text) => long.Parse(DoneText().Match(text).Groups[1].Value, NumberStyles.AllowThousands, CultureInfo.InvariantCulture);

    private async Task<WatchedPage> OpenAsync(string path, ColorScheme? onPhone = null)
    {
        var watched = await (onPhone is { } scheme ? WatchedPage.OpenOnPhoneAsync(fixture, path, scheme) : WatchedPage.OpenAsync(fixture, path));
        await Expect(watched.Page.Locator("main h1")).ToBeVisibleAsync();
        return watched;
    }

    [GeneratedRegex("[1-9][0-9,]* of [0-9,]+ parts, [0-9.]+ per second, [0-9]+ (s|min) remaining")]
    private static partial Regex RateText();

    [GeneratedRegex("([0-9,]+) of [0-9,]+ parts")]
    private static partial Regex DoneText();
}
