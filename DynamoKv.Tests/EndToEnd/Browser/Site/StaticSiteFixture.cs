// Fixtures that publish the static site (WebAssembly) and serve it as plain files from a subpath.
using System.Diagnostics;
using DynamoKv.Tests.Deployment;
using Microsoft.Playwright;

namespace DynamoKv.Tests.Browser.Site;

/// <summary>The test collection whose tests share one published static site and one browser.</summary>
[CollectionDefinition(Name)]
public sealed class StaticSiteCollection : ICollectionFixture<StaticSiteFixture>
{
    public const string Name = "the site in a browser";
}

/// <summary>
/// Publishes the static site once and serves it. Does nothing if no browser is installed; <see cref="BrowserTest"/>
/// then prevents the tests from running.
/// </summary>
public sealed class StaticSiteFixture : IAsyncLifetime
{
    /// <summary>The only question whose results the fixture publishes, to save time.</summary>
    public const string Question = "a-node-crashes";

    /// <summary>
    /// The environment variable that points to a prebuilt site to test instead of publishing a new build.
    /// </summary>
    private const string SiteFolderVariable = "DYNAMOKV_SITE";

    private readonly DirectoryInfo _temporaryDirectory = Directory.CreateTempSubdirectory("dynamokv-site-");
    private StaticFileHost? _host;
    private IPlaywright? _playwright;
    private IBrowser? _browser;

    /// <summary>The site's base URL, without a trailing slash.</summary>
    public string Address { get; private set; } = string.Empty;

    /// <summary>The folder that contains the published site.</summary>
    public string Folder { get; private set; } = string.Empty;

    public IBrowser Browser => _browser!;

    /// <inheritdoc/>
    public async ValueTask InitializeAsync()
    {
        if (ChromiumLauncher.FindExecutable() is not { } executable)
        {
            return;
        }

        ChromiumLauncher.MakeDriverExecutable();
        Folder = Environment.GetEnvironmentVariable(SiteFolderVariable) is { Length: > 0 } folder
            ? Path.GetFullPath(folder)
            : await PublishAsync(Path.Combine(_temporaryDirectory.FullName, "site"));
        _host = new StaticFileHost(Folder);
        await _host.StartAsync();
        Address = _host.Address;
        _playwright = await Playwright.CreateAsync();
        _browser = await ChromiumLauncher.LaunchAsync(_playwright, executable);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_browser is not null)
        {
            await _browser.DisposeAsync();
        }

        _playwright?.Dispose();
        if (_host is not null)
        {
            await _host.DisposeAsync();
        }

        _temporaryDirectory.Delete(recursive: true);
    }

    private static async Task<string> PublishAsync(string folder)
    {
        // The compiler uses every available core, so run it at low priority to protect timing-sensitive tests.
        // .ci/run publishes the site beforehand instead.
        var (exitCode, output) = await DotnetCommand.RunAsync(
            ProcessPriorityClass.Idle,
            "publish", "DynamoKv.Web/Wasm", "-v", "quiet", "-o", folder, "-p:DYNAMOKV_COMPRESS=false",
            $"-p:SiteQuestions={Question}");
        Assert.True(exitCode == 0, $"Publishing the site failed: {output}");
        return folder;
    }
}
