using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.UI.Experiments;
using DynamoKv.Web.Sessions.Experiments;
using DynamoKv.Web.Sessions.Links;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DynamoKv.Tests.Browser.Site;

/// <summary>Tests that the static site's published results and its Web Workers agree with native runs.</summary>
[Collection(StaticSiteCollection.Name)]
public sealed class StaticSiteExperimentTests(StaticSiteFixture fixture) : BrowserTest
{
    private const string Small = """
        dynamokv: 1
        name: small
        until: 3s
        settle: 1s
        cluster: { nodes: 3, quorum: { n: 3, r: 1, w: 2, sloppy: false } }
        workload: { clients: auto, rate: { open: 20/s } }
        faults: [{ id: crash, at: 1s, for: 1s, crash: { node: C } }]
        repeat: 2
        sweep: { cluster.quorum.w: [1, 3] }
        """;

    private const string CountWorkerResultsScript = """
        () => {
          window.workerResults = { finished: 0, canceled: 0 };
          window.Worker = class extends Worker {
            constructor(...parameters) {
              super(...parameters);
              this.addEventListener('message', ({ data }) => workerResults[data.result ? 'finished' : 'canceled']++);
            }
          };
        }
        """;

    [Fact]
    public async Task A_published_question_equals_a_fresh_run_and_needs_no_worker()
    {
        var path = Repository.GetPath($"scenarios/questions/{StaticSiteFixture.Question}.yaml");
        await using var watched = await OpenGalleryAsync(fixture.Address);
        Assert.DoesNotContain(
            await watched.Page.EvaluateAsync<string[]>("performance.getEntriesByType('resource').map(one => one.name)"),
            url => url.Contains(PrecomputedRuns.Folder, StringComparison.Ordinal));

        await watched.Page.Locator($"a[href$='experiments/{StaticSiteFixture.Question}']").ClickAsync();

        await ExpectNativeResultsAsync(
            watched.Page, await File.ReadAllTextAsync(path, TestContext.Current.CancellationToken));
        Assert.Empty(watched.Page.Workers);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task Workers_cancel_an_abandoned_experiment_and_compute_the_next_one()
    {
        await using var watched = await OpenGalleryAsync(fixture.Address);
        var page = watched.Page;
        var workers = Math.Min(4, await page.EvaluateAsync<int>("navigator.hardwareConcurrency"));
        await page.EvaluateAsync(CountWorkerResultsScript);
        var lengthy = Small.Replace("until: 3s", "until: 2000s", StringComparison.Ordinal);
        await page.RunAndWaitForWorkerAsync(() => OpenExperimentAsync(page, lengthy));

        await OpenExperimentAsync(page, Small);

        await ExpectNativeResultsAsync(page, Small);
        await page.WaitForFunctionAsync("() => workerResults.canceled > 0", null,
            new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        await Expect(page.Locator(".experiment-results[data-running]"))
            .ToHaveCountAsync(0, new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        var native = SweepResults.Run(ScenarioReader.Require(Small), TestContext.Current.CancellationToken);
        var baselineRuns = new PreviewBaselines(native).Runs.MissingRuns.Count();
        Assert.Equal(4 + baselineRuns, await page.EvaluateAsync<int>("workerResults.finished"));
        Assert.Equal(workers, page.Workers.Count);
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task The_page_and_its_workers_start_over_plain_http_under_another_host_name()
    {
        var address = new UriBuilder(fixture.Address) { Host = ChromiumLauncher.InsecureHost }.Uri.AbsoluteUri;
        await using var watched = await OpenGalleryAsync(address);
        Assert.False(await watched.Page.EvaluateAsync<bool>("isSecureContext"));
        await watched.Page.EvaluateAsync(CountWorkerResultsScript);

        await OpenExperimentAsync(watched.Page, Small);

        await ExpectNativeResultsAsync(watched.Page, Small);
        // If no worker could start, the page would compute the same results itself.
        Assert.NotEqual(0, await watched.Page.EvaluateAsync<int>("workerResults.finished"));
        watched.AssertNoErrors();
    }

    [Fact]
    public async Task The_page_computes_the_experiment_if_no_worker_can_start()
    {
        await using var host = new StaticFileHost(fixture.Folder);
        host.Upload("js/static/experiment-worker.js", "This browser cannot parse the script.");
        await host.StartAsync();
        await using var watched = await OpenGalleryAsync(host.Address);

        await OpenExperimentAsync(watched.Page, Small);

        await ExpectNativeResultsAsync(watched.Page, Small);
    }

    [Fact]
    public async Task A_worker_of_another_build_computes_nothing()
    {
        await using var watched = await OpenGalleryAsync(fixture.Address);
        await watched.Page.EvaluateAsync(CountWorkerResultsScript);
        await watched.Page.EvaluateAsync("() => { Blazor.runtime.getConfig().resources.hash = 'previous'; }");

        await OpenExperimentAsync(watched.Page, Small);

        await ExpectNativeResultsAsync(watched.Page, Small);
        Assert.Equal(0, await watched.Page.EvaluateAsync<int>("workerResults.finished"));
    }

    [Fact]
    public async Task A_phone_computes_a_shared_experiment_in_one_worker()
    {
        await using var host = new StaticFileHost(fixture.Folder) { DropsQueries = true };
        await host.StartAsync();
        var link = "/" + ExperimentLink.Create(Small)!.Replace("?", "#?", StringComparison.Ordinal);
        var phone = new BrowserNewContextOptions { IsMobile = true, HasTouch = true };

        await using var watched = await MonitoredBrowserPage.OpenAsync(fixture.Browser, host.Address, link, phone);

        await ExpectNativeResultsAsync(watched.Page, Small);
        Assert.Single(watched.Page.Workers);
        await Expect(watched.Page).ToHaveURLAsync(host.Address + link);
        watched.AssertNoErrors();
    }

    private static async Task OpenExperimentAsync(IPage page, string text) =>
        await page.EvaluateAsync("link => Blazor.navigateTo(link)", ExperimentLink.Create(text));

    private static async Task ExpectNativeResultsAsync(IPage page, string text)
    {
        var native = ExpectedPageResults.Run(ScenarioReader.Require(text));
        await Expect(page.Locator(".experiment-setup"))
            .ToContainTextAsync(TextTemplate.Format(ExperimentPageText.SeedCount, native.Seeds, native.Seeds),
                new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        var conclusion = native.Conclude();
        foreach (var sentence in conclusion.Notes.Prepend(conclusion.Headline))
        {
            await Expect(page.Locator(".experiment-results"))
                .ToContainTextAsync(sentence, new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        }

        await page.Locator("[aria-controls=experiment-share]").ClickAsync();
        var download = await page.RunAndWaitForDownloadAsync(
            () => page.GetByRole(AriaRole.Button, new() { Name = ExperimentPageText.TimelineCsv }).ClickAsync());
        using var csv = new StreamReader(await download.CreateReadStreamAsync());
        Assert.Equal(
            TimelineTables.FormatIntervals([(native.File.Name, native.Reports)]),
            await csv.ReadToEndAsync(TestContext.Current.CancellationToken));
    }

    private async Task<MonitoredBrowserPage> OpenGalleryAsync(string address)
    {
        var watched = await MonitoredBrowserPage.OpenAsync(fixture.Browser, address, "/experiments");
        await Expect(watched.Page.Locator("main h1")).ToBeVisibleAsync();
        return watched;
    }
}
