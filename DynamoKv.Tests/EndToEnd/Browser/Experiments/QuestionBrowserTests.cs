using System.Text.RegularExpressions;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Browser.Lab;
using DynamoKv.Tests.Hosting;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Experiments;

/// <summary>Answers questions from the gallery without YAML, in a few clicks each.</summary>
[Collection(LessonBrowserCollection.Name)]
public sealed class QuestionBrowserTests(BrowserFixture fixture) : BrowserTest
{
    private const int MaxClicks = 8;
    private const int MaxClicksFromTheLab = 10;

    /// <summary>Lists the cells and row names that wrap, have more than two lines, or do not fit.</summary>
    private const string FindWrappedCellsScript = """
        () => {
            const table = document.querySelector('.impact-table');
            const wraps = text => text.offsetHeight > 1.5 * parseFloat(getComputedStyle(text).lineHeight);
            return [
                ...[...table.querySelectorAll('.impact-line, tbody th label > span')].filter(wraps),
                ...[...table.querySelectorAll('.impact-value')]
                    .filter(cell => cell.children.length > 2 || cell.scrollWidth > cell.clientWidth),
                ...(table.offsetWidth > table.parentElement.clientWidth + 1 ? [table] : []),
            ].map(element => element.innerText);
        }
        """;

    private static readonly LocatorAssertionsToContainTextOptions Patiently =
        new() { Timeout = ChromiumLauncher.LongTimeoutMs };

    /// <summary>By default, the question with the most rows, and one with long row names.</summary>
    public static TheoryData<string> Experiments =>
        [.. BrowserBreadth.SelectExperiments("which-quorums", "a-data-center-is-lost")];

    [Fact]
    public Task Losing_one_of_three_sites_loses_no_writes() => AskAsync("A data center is lost", async (page, user) =>
    {
        await user.ClickButtonAsync("Nodes: 6");
        await user.ClickButtonAsync("Three sites");
        await user.ClickButtonAsync("70 ms");
        await user.CloseMenuAsync();

        // A quorum needs a round trip to another site.
        await Expect(user.GetValue(ResultText.AllRequests, "put_p99_ms"))
            .ToHaveTextAsync(new Regex(@"p99 [1-4]\d\d ms"), new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        await Expect(user.GetValue(ResultText.AllRequests, "lost_writes"))
            .ToHaveTextAsync("Ruled out", new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        await AccessibilityAudit.AssertNoSeriousViolationsAsync(page);
    });

    [Fact]
    public Task A_hot_key_reaches_the_sibling_limit_after_a_pause() => AskAsync("A node crashes", async (page, user) =>
    {
        await user.ClickAsync(page.Locator(".fault-bar button"));
        await user.ClickButtonAsync(FaultLaneText.PauseInstead);
        await user.ClickButtonAsync("Keys: 20, uniform");
        await user.ClickButtonAsync("1");
        await user.CloseMenuAsync();
        await Expect(user.GetValue("W = 2", "failed_writes"))
            .ToContainTextAsync(new Regex(@"%\s*\d+ per run"), Patiently);
        await user.ClickAsync(user.GetValue("W = 2", "failed_writes"));

        await Expect(user.Details).ToContainTextAsync("limit of 100 siblings", Patiently);
        await Expect(page.Locator(".chart-outline i").First).ToBeVisibleAsync();
        await AccessibilityAudit.AssertNoSeriousViolationsAsync(page);
    });

    [Fact]
    public Task Selected_rows_are_drawn_and_survive_a_reload() => AskAsync("Which quorums should I use?", async (page, user) =>
    {
        await user.ClickAsync(page.GetByLabel("Draw R = 3, W = 3"));
        await Expect(page).ToHaveURLAsync(new Regex(@"rows=[\d-]+9$"));
        await page.ReloadAndWaitAsync();

        await Expect(page.Locator(".period-values tbody th").Last)
            .ToHaveTextAsync("R = 3, W = 3", new() { Timeout = ChromiumLauncher.LongTimeoutMs });
    });

    [Fact]
    public async Task A_fault_from_the_Lab_is_varied_and_shared()
    {
        var run = fixture.Runs.Create(CartsScenario.Create(42, new Quorum(3, 2, 2)), seed: null);
        await using var watched = await OpenAsync("/help");
        var (page, user) = (watched.Page, new ExperimentPageDriver(watched.Page));
        await LabPageDriver.NavigateAsync(page, fixture, $"/lab/{run.Name}");

        await user.ClickAsync(page.Locator("[aria-controls=lab-faults]"));
        await user.ClickAsync(HomePageDriver.GetButton(page.GetByRole(AriaRole.Group, new PageGetByRoleOptions { Name = LabControlText.PauseNode }), "D"));
        await user.ClickAsync(page.Locator("[aria-controls=lab-more]"));
        await user.ClickButtonAsync("Make this an experiment");
        await Expect(page.Locator(".fault-bar", new PageLocatorOptions { HasText = "D pauses" })).ToBeVisibleAsync();
        await user.ClickAsync(page.Locator("[aria-controls=compare-0]"));
        await user.ClickButtonAsync(SetupText.R);
        await Expect(user.GetValue("R = 3", "failed_reads"))
            .ToBeVisibleAsync(new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        await user.ClickButtonAsync(ExperimentPageText.Share);
        await user.ClickButtonAsync(ExperimentPageText.CopyLink);
        await Expect(page.GetByText(ExperimentPageText.LinkCopied)).ToBeVisibleAsync();

        var link = await page.EvaluateAsync<string>("() => navigator.clipboard.readText()");
        watched.AssertNoErrors();
        await using var other = await RealServer.StartAsync();
        await page.GotoAndWaitAsync(other.Address + new Uri(link).PathAndQuery);
        await Expect(page.Locator(".fault-bar", new PageLocatorOptions { HasText = "D pauses" })).ToBeVisibleAsync();
        await Expect(page.Locator(".period-values").First.Locator("tbody th"))
            .ToHaveTextAsync(["R = 1", "R = 2", "R = 3"], new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        Assert.InRange(user.Clicks, 1, MaxClicksFromTheLab);
    }

    [Theory]
    [MemberData(nameof(Experiments))]
    public async Task A_bundled_experiment_is_readable_and_fits_the_window(string path)
    {
        await using var watched = await OpenAsync("/help");
        var (page, name) = (watched.Page, Path.GetFileName(path));
        await page.SetViewportSizeAsync(1280, 720);
        await page.GotoAndWaitAsync($"{fixture.Address}/experiments/{name}");
        await Expect(page.Locator(".chart-picture").First)
            .ToBeVisibleAsync(new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        List<string> problems = [.. await PictureGeometry.FindProblemsAsync(page, name)];
        if (path.StartsWith("questions/", StringComparison.Ordinal))
        {
            if (await page.EvaluateAsync<bool>(
                "() => ['html', '.experiment-results', '.experiment-fields'].map(one => document.querySelector(one)).some(box => box.scrollHeight > box.clientHeight)"))
            {
                problems.Add($"{name} scrolls.");
            }

            var cells = await page.EvaluateAsync<string[]>(FindWrappedCellsScript);
            problems.AddRange(cells.Select(text => $"In {name}, '{text}' does not fit its cell."));
        }

        await page.SetViewportSizeAsync(375, 720);
        problems.AddRange(await PictureGeometry.FindProblemsAsync(page, $"{name} on a phone"));
        await LabPageDriver.AssertNoHorizontalOverflowAsync(page, name);

        ProblemAssert.None(problems);
        watched.AssertNoErrors();
    }

    private async Task AskAsync(string title, Func<IPage, ExperimentPageDriver, Task> answer)
    {
        await using var watched = await OpenAsync("/experiments");
        var user = new ExperimentPageDriver(watched.Page);

        await user.OpenQuestionAsync(title);
        await Expect(watched.Page).ToHaveURLAsync(new Regex("/experiments/[a-z-]+$"));
        await answer(watched.Page, user);

        Assert.InRange(user.Clicks, 1, MaxClicks);
        watched.AssertNoErrors();
    }

    private Task<MonitoredBrowserPage> OpenAsync(string path) => MonitoredBrowserPage.OpenAsync(
        fixture, path, new BrowserNewContextOptions { Permissions = ["clipboard-read", "clipboard-write"] });
}
