using System.Security.Cryptography;
using System.Text.Json.Nodes;
using DynamoKv.Web.Sessions.Experiments;
using Microsoft.Playwright;

namespace DynamoKv.Tests.Browser.Site;

/// <summary>
/// Tests the published service worker on a host that has other pages and changes over time. These tests check the
/// responses and never start the app, which takes seconds.
/// </summary>
[Collection(StaticSiteCollection.Name)]
public sealed class ServiceWorkerTests(StaticSiteFixture fixture) : BrowserTest
{
    private const string StyleSheet = "app.css";

    private const string EmptyPage =
        $"""<base href="./"><script src="js/static/start.js"></script><link rel="stylesheet" href="{StyleSheet}">""";

    private const string UpdateScript = """
        async () => {
          const registration = await navigator.serviceWorker.ready;
          await registration.update();
          const worker = registration.installing ?? registration.waiting ?? registration.active;
          while (worker.state === 'installing') {
            await new Promise(resolve => worker.addEventListener('statechange', resolve, { once: true }));
          }
          return worker.state;
        }
        """;

    [Fact]
    public async Task Other_pages_of_the_host_stay_reachable()
    {
        await using var host = await StartHostAsync();
        await using var visitor = await InstallWorkerAsync(host);
        var tab = await OpenTabWithoutScriptsAsync(visitor);

        foreach (var path in new[] { "syllabus.html", "notes/", "lab/week-1.html", "lessons/week-1/", "class/roster" })
        {
            host.Upload(path, $"<p>{path}</p>");
            Assert.Equal($"<p>{path}</p>", await NavigateAsync(tab, host, path));
        }

        Assert.Equal(404, (await tab.GotoAsync($"{host.Address}/no-such-page.html"))!.Status);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task App_addresses_open_the_app_whether_or_not_they_have_a_file(bool isOffline)
    {
        await using var host = await StartHostAsync();
        await using var visitor = await InstallWorkerAsync(host);
        var tab = await OpenTabWithoutScriptsAsync(visitor);
        host.Upload("lab/run-99", ReadSiteFile("index.html")); // Some hosts answer unknown paths with this file.
        host.IsUnreachable = isOffline;

        string[] paths = ["", "index.html", "help/", "lab/main?e=4", "lab/run-99", "keys/a.txt", "scenarios/my.a/edit"];
        foreach (var path in paths)
        {
            AssertIsApp(host, await NavigateAsync(tab, host, path));
        }
    }

    [Fact]
    public async Task The_site_loads_and_works_offline_again_after_its_cache_is_deleted()
    {
        await using var host = await StartHostAsync();
        await using var visitor = await InstallWorkerAsync(host);
        var tab = await OpenTabWithoutScriptsAsync(visitor);
        await visitor.Page.EvaluateAsync(
            "async () => { for (const key of await caches.keys()) await caches.delete(key); }");

        Assert.Equal(ReadSiteFile(StyleSheet), await FetchAsync(visitor, StyleSheet));
        AssertIsApp(host, await NavigateAsync(tab, host, "lab/main"));

        await Eventually.AssertAsync(
            () => visitor.Page.EvaluateAsync<bool>("async () => await caches.match('index.html') !== undefined"),
            "the worker has filled its cache again");
        host.IsUnreachable = true;
        AssertIsApp(host, await NavigateAsync(tab, host, "lessons"));
        Assert.Equal(ReadSiteFile(StyleSheet), await FetchAsync(visitor, StyleSheet));
    }

    [Fact]
    public async Task A_reload_switches_to_an_update_while_the_HTTP_cache_holds_the_previous_version()
    {
        await using var host = await StartHostAsync();
        host.CacheControl = "max-age=86400";
        await using var visitor = await InstallWorkerAsync(host);

        await DownloadUpdateAsync(host, visitor);
        await visitor.Page.EvaluateAsync("() => { setTimeout(() => location.reload()); }");

        await Assertions.Expect(visitor.Page.Locator("body")).ToHaveCSSAsync("color", "rgb(0, 128, 128)");
        await PageAssert.EventuallyAsync(async () =>
            Assert.Single(await visitor.Page.EvaluateAsync<string[]>("() => caches.keys()")));
    }

    [Fact]
    public async Task An_open_page_keeps_its_version_after_an_update_even_if_another_tab_opens()
    {
        await using var host = await StartHostAsync();
        await using var visitor = await InstallWorkerAsync(host);

        await DownloadUpdateAsync(host, visitor);
        var tab = await visitor.Page.Context.NewPageAsync();
        await tab.GotoAsync(visitor.Page.Url);
        await tab.EvaluateAsync("async () => (await navigator.serviceWorker.ready).update().then(() => {})");

        Assert.Equal(ReadSiteFile(StyleSheet), await FetchAsync(visitor, StyleSheet));
        Assert.Equal(ReadSiteFile(PrecomputedRuns.IndexPath), await FetchAsync(visitor, PrecomputedRuns.IndexPath));
    }

    [Fact]
    public async Task Results_are_cached_for_offline_use_only_after_a_page_requests_them()
    {
        const string Result = $"{PrecomputedRuns.Folder}/cell.txt";
        await using var host = await StartHostAsync();
        await using var visitor = await InstallWorkerAsync(host);
        host.Upload(Result, "runs");
        Task<bool> IsCachedAsync() =>
            visitor.Page.EvaluateAsync<bool>("async path => await caches.match(path) !== undefined", Result);
        Assert.False(await IsCachedAsync());

        await FetchAsync(visitor, Result);

        await Eventually.AssertAsync(IsCachedAsync, "the worker has cached the file");
        host.IsUnreachable = true;
        Assert.Equal("runs", await FetchAsync(visitor, Result));
    }

    private static void AssertIsApp(StaticFileHost host, string html) =>
        Assert.Contains($"<base href=\"{host.Address}/\" />", html, StringComparison.Ordinal);

    private static async Task<string> NavigateAsync(IPage tab, StaticFileHost host, string path) =>
        await (await tab.GotoAsync($"{host.Address}/{path}"))!.TextAsync();

    private static Task<string> FetchAsync(MonitoredBrowserPage visitor, string path) =>
        visitor.Page.EvaluateAsync<string>("async path => (await fetch(path)).text()", path);

    private static async Task<IPage> OpenTabWithoutScriptsAsync(MonitoredBrowserPage visitor)
    {
        var tab = await visitor.Page.Context.NewPageAsync();
        var session = await tab.Context.NewCDPSessionAsync(tab);
        await session.SendAsync("Emulation.setScriptExecutionDisabled", new() { ["value"] = true });
        return tab;
    }

    private async Task<StaticFileHost> StartHostAsync()
    {
        // Without an HTTP cache, only the worker can answer while the host is unreachable.
        var host = new StaticFileHost(fixture.Folder) { CacheControl = "no-store" };
        await host.StartAsync();
        return host;
    }

    /// <summary>Opens an empty page that registers the worker with the app's own script.</summary>
    private async Task<MonitoredBrowserPage> InstallWorkerAsync(StaticFileHost host)
    {
        host.Upload("empty.html", EmptyPage);
        var visitor = await MonitoredBrowserPage.OpenAsync(fixture.Browser, host.Address, "/empty.html");
        await visitor.Page.EvaluateAsync("async () => (await import('./js/static/keeper.js')).keepPage()");
        await visitor.Page.WaitForFunctionAsync("() => navigator.serviceWorker.controller?.state === 'activated'", null,
            new() { Timeout = ChromiumLauncher.LongTimeoutMs });
        return visitor;
    }

    private async Task DownloadUpdateAsync(StaticFileHost host, MonitoredBrowserPage visitor)
    {
        UploadNewVersion(host, StyleSheet, "body { color: teal; }");
        var state = await visitor.Page.EvaluateAsync<string>(UpdateScript)
            .WaitAsync(Eventually.Timeout, TestContext.Current.CancellationToken);
        Assert.Equal("installed", state);
    }

    /// <summary>Changes a file, the lists and the worker, as publishing a new version does.</summary>
    private void UploadNewVersion(StaticFileHost host, string path, string text)
    {
        const string Assignment = "self.assetsManifest = ";
        var manifest = JsonNode.Parse(ReadSiteFile("sw-files.js")[Assignment.Length..].TrimEnd().TrimEnd(';'))!;
        manifest["version"] = "next";
        manifest["assets"]!.AsArray().Single(file => (string?)file!["url"] == path)!["hash"] =
            "sha256-" + Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
        host.Upload(path, text);
        host.Upload(PrecomputedRuns.IndexPath, "The results of the next version.");
        host.Upload("sw-files.js", Assignment + manifest.ToJsonString());
        host.Upload("sw.js", "/* Manifest version: next */\n" + ReadSiteFile("sw.js"));
    }

    private string ReadSiteFile(string path) => File.ReadAllText(Path.Combine(fixture.Folder, path));
}
