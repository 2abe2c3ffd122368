using System.Text.RegularExpressions;
using DynamoKv.Tests.Browser.Lab;
using DynamoKv.Tests.Cli;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Links;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Experiments;

/// <summary>Tests editing, sharing and saving an experiment in a browser.</summary>
[Collection(BrowserCollection.Name)]
public sealed class ExperimentPageBrowserTests(BrowserFixture fixture) : BrowserTest
{
    private const string Scenario = """
        dynamokv: 1
        name: small
        until: 30s
        settle: 1s
        cluster: { quorum: { n: 3, r: 1, w: 2, sloppy: false } }
        workload: { clients: auto, rate: { open: 20/s }, keys: { count: 200, placement: per_seed } }
        faults:
          - { id: out, at: 10s, for: 10s, crash: { node: C } }
        assert:
          - { id: kept, kind: no_lost_acked_writes }
        repeat: 4
        sweep: { cluster.quorum.w: [1, 3] }

        """;

    [Fact]
    public Task A_fault_is_dragged_resized_and_edited_by_pointer_and_keyboard() => RunAsync(async (page, user) =>
    {
        var bar = page.Locator(".fault-bar");
        async Task DragAsync(float fromSecond, float toSecond, string expected)
        {
            // New results can change the height of the conclusion above the track.
            await Expect(page.Locator(".experiment-results[data-running], .experiment-headline.is-outdated"))
                .ToHaveCountAsync(0, new() { Timeout = ChromiumLauncher.LongTimeoutMs });
            await PictureGeometry.WaitUntilSettledAsync(page);
            var track = (await page.Locator(".fault-track").BoundingBoxAsync())!;
            await page.Mouse.MoveAsync(track.X + (track.Width * fromSecond / 30), track.Y + 17);
            await page.Mouse.DownAsync();
            await page.Mouse.MoveAsync(track.X + (track.Width * toSecond / 30), track.Y + 17, new MouseMoveOptions { Steps = 4 });
            await page.Mouse.UpAsync();
            await Expect(bar).ToHaveAttributeAsync("style", new Regex(expected));
        }

        await DragAsync(15, 8, @"--from: 0\.1; --until: 0\.43333");
        await DragAsync(12.8f, 14.8f, @"--from: 0\.1; --until: 0\.5;");
        await Expect(page.Locator(".fault-popover")).ToHaveCountAsync(0);
        await bar.Locator("button").PressAsync("ArrowRight");
        await bar.Locator("button").PressAsync("Shift+ArrowLeft");
        await Expect(bar).ToContainTextAsync("C crashes for 11 s");
        await bar.Locator("button").PressAsync("Enter");
        await user.ClickButtonAsync("D");
        await page.GetByLabel(FaultLaneText.FaultStart).FillAsync("soon");
        await page.Keyboard.PressAsync("Enter");
        await Expect(page.Locator(".fault-popover").GetByRole(AriaRole.Alert)).ToContainTextAsync("'soon'");
        await user.ExpectAnswerAsync("of writes fail");
        await Expect(bar).ToContainTextAsync("D crashes");
        await AccessibilityAudit.AssertNoSeriousViolationsAsync(page);
        await page.Keyboard.PressAsync("Escape");

        await Expect(bar.Locator("button")).ToBeFocusedAsync();
        await page.ReloadAndWaitAsync();
        await Expect(await user.ShowYamlAsync()).ToHaveValueAsync(new Regex(@"at: 4s, for: 11s, crash: \{ node: D"));
    });

    [Fact]
    public Task The_yaml_and_the_form_follow_each_other() => RunAsync(async (page, user) =>
    {
        var yaml = await user.ShowYamlAsync();
        await Expect(yaml).ToHaveValueAsync(Scenario);
        await yaml.FillAsync(Scenario + "nonsense: 1\n");
        await Expect(page.Locator(".problems")).ToContainTextAsync("nonsense");
        await yaml.FillAsync(Scenario.Replace("20/s", "30/s", StringComparison.Ordinal));
        await Expect(page.Locator(".problems")).ToHaveCountAsync(0);

        await user.ClickButtonAsync(ExperimentPageText.EditInForm);

        await Expect(HomePageDriver.GetButton(page.Locator("main"), "Requests: 30 per second")).ToBeVisibleAsync();
        await Expect(page.Locator(".verdict-list:not([open]) summary"))
            .ToContainTextAsync("8 of 8 runs", new() { Timeout = ChromiumLauncher.LongTimeoutMs });
    });

    [Fact]
    public Task The_command_line_gives_the_same_numbers_and_pictures_embed_their_font() => RunAsync(async (_, user) =>
    {
        using var folder = new TemporaryFolder();
        var path = Path.Combine(folder.Path, "small.yaml");
        await File.WriteAllTextAsync(path, await user.DownloadAsync(ExperimentPageText.DownloadFile), TestContext.Current.CancellationToken);
        Assert.Equal(SchemaComment.DownloadLine, File.ReadLines(path).First());
        using var output = new StringWriter();
        string[] arguments = ["run", path, "--metrics-only", "--baseline", "--out", folder.Path];
        Assert.Equal(0, await CliRunner.RunAsync(arguments, output, output));

        (string, string)[] tables =
        [
            (ExperimentPageText.ImpactCsv, "impact.csv"), (ExperimentPageText.TimelineCsv, "timeline.csv"),
            (ExperimentPageText.PeriodsCsv, "periods.csv"), (ExperimentPageText.NodesCsv, "nodes.csv"),
        ];
        Assert.Contains(await user.Headline.InnerTextAsync(), output.ToString(), StringComparison.Ordinal);
        foreach (var (item, name) in tables)
        {
            Assert.Equal(await File.ReadAllTextAsync(Path.Combine(folder.Path, name), TestContext.Current.CancellationToken), await user.DownloadAsync(item));
        }

        Assert.Matches(@"(?s)@font-face.*base64.*of writes", await user.DownloadAsync(ExperimentPageText.ChartsSvg));
    });

    [Fact]
    public Task A_saved_experiment_shows_the_same_answer_on_its_results_page() => RunAsync(async (page, user) =>
    {
        var answer = await user.Headline.InnerTextAsync();

        await user.ClickButtonAsync(ExperimentPageText.Save);
        await Expect(page).ToHaveURLAsync(new Regex(@"/experiments/saved/\d+$"));
        await page.GotoAndWaitAsync(page.Url.Replace("saved/", "", StringComparison.Ordinal));

        await Expect(page.GetByText("4 of 4 seeds"))
            .ToBeVisibleAsync(new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        await Expect(user.Headline).ToHaveTextAsync(answer);
    });

    [Fact]
    public Task A_point_of_a_line_opens_its_run_in_the_Lab() => RunAsync(async (page, user) =>
    {
        var chart = (await page.Locator(".chart-picture").First.BoundingBoxAsync())!;

        await page.Mouse.ClickAsync(chart.X + (chart.Width * 0.55f), chart.Y + chart.Height - 10);
        await user.ClickButtonAsync("Watch in the Lab");

        await LabPageDriver.WaitUntilReadyAsync(page);
        await Expect(page).ToHaveURLAsync(new Regex(@"/lab/run-\d+\?.*e=\d+"));
        await Expect(page.Locator(".lab-settings")).ToContainTextAsync(new Regex(@"W\s*3"));
    });

    [Fact]
    public Task A_value_explains_itself_and_becomes_the_first_chart() => RunAsync(async (page, user) =>
    {
        var value = user.GetValue("W = 3", "failed_writes");
        await value.PressAsync("Enter");
        await Expect(user.Details).ToContainTextAsync(new Regex("(?s)95% interval.*fewer than W = 3.*Before the fault"));

        await user.ClickButtonAsync("Show over time");

        await Expect(page.Locator(".chart-title").First).ToHaveTextAsync("Failed writes");
        await Expect(value).ToBeFocusedAsync();
    });

    [Fact]
    public Task Selecting_the_current_value_again_keeps_the_results() => RunAsync(async (page, user) =>
    {
        await user.ClickButtonAsync("Nodes: 5, one site");
        await user.ClickButtonAsync("5");
        await user.CloseMenuAsync();

        await Expect(page.GetByText("4 of 4 seeds"))
            .ToBeVisibleAsync(new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        await Expect(user.Headline).ToBeVisibleAsync();
    });

    [Fact]
    public Task On_a_phone_the_setup_is_a_drawer() => RunAsync(async (page, user) =>
    {
        await LabViewLayoutTests.SetThemeAndWidthAsync(page, ColorScheme.Dark, 375);
        await Expect(page.Locator(".setup-form")).ToBeHiddenAsync();

        await user.ClickButtonAsync(ExperimentPageText.Setup);

        await Expect(page.Locator(".setup-form")).ToBeVisibleAsync();
        await LabPageDriver.AssertNoHorizontalOverflowAsync(page, "The experiment page");
        await AccessibilityAudit.AssertNoSeriousViolationsAsync(page);
    });

    [Theory]
    [InlineData("/experiments/no-such-question")]
    [InlineData("/experiments/saved/987654")]
    [InlineData("/experiments/new?file=not-a-scenario")]
    public async Task A_bad_address_explains_itself(string path)
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, path);

        await Expect(watched.Page.Locator(".notice h1")).ToHaveTextAsync(ExperimentPageText.CannotOpen);
        watched.AssertNoErrors();
    }

    private async Task RunAsync(Func<IPage, ExperimentPageDriver, Task> test)
    {
        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture, "/" + ExperimentLink.Create(Scenario));
        await Expect(watched.Page.GetByText("4 of 4 seeds"))
            .ToBeVisibleAsync(new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        await Expect(watched.Page.Locator(".experiment-results[data-running]"))
            .ToHaveCountAsync(0, new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        await watched.Page.WaitUntilReadyAsync();
        await PictureGeometry.WaitUntilSettledAsync(watched.Page);
        await test(watched.Page, new ExperimentPageDriver(watched.Page));
        watched.AssertNoErrors();
    }
}
