// Browser tests are split into three collections, each with its own server and browser. The collections run in parallel
// because they spend much of their time waiting.
using DynamoKv.Tests.Hosting;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Classrooms.Model;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;

namespace DynamoKv.Tests.Browser;

/// <summary>The general browser tests. They share a server and a browser, but not a browser context.</summary>
[CollectionDefinition(Name)]
public sealed class BrowserCollection : ICollectionFixture<BrowserFixture>
{
    public const string Name = "browser";
}

/// <summary>The browser tests for Lab views and actions.</summary>
[CollectionDefinition(Name)]
public sealed class LabBrowserCollection : ICollectionFixture<BrowserFixture>
{
    public const string Name = "Lab in a browser";
}

/// <summary>The slow browser tests that play entire lessons or start real node processes.</summary>
[CollectionDefinition(Name)]
public sealed class LessonBrowserCollection : ICollectionFixture<BrowserFixture>
{
    public const string Name = "lessons in a browser";
}

/// <summary>
/// Starts the server and the browser. If no browser is installed, nothing is started and <see cref="BrowserTest"/>
/// prevents the tests from running.
/// </summary>
public sealed class BrowserFixture : IAsyncLifetime
{
    private const int MaxOpenRunsAndClasses = 500; // Most tests leave their runs open.

    private RealServer? _server;
    private IPlaywright? _playwright;
    private IBrowser? _browser;

    /// <summary>The base URL of the server.</summary>
    public string Address { get; private set; } = string.Empty;

    /// <summary>The server's run registry, which tests use to set up what a page shows.</summary>
    internal IRunRegistry Runs => _server!.Services.GetRequiredService<IRunRegistry>();

    internal ClassroomRegistry Classrooms => _server!.Services.GetRequiredService<ClassroomRegistry>();

    internal IServiceProvider Services => _server!.Services;

    public IBrowser Browser => _browser!;

    /// <summary>Ends every class, because an open class locks the answer sheets and the editor for later tests.</summary>
    public void EndClasses()
    {
        foreach (var classroom in Classrooms.All)
        {
            Classrooms.End(classroom);
        }
    }

    /// <inheritdoc/>
    public async ValueTask InitializeAsync()
    {
        if (ChromiumLauncher.FindExecutable() is not { } executable)
        {
            return;
        }

        ChromiumLauncher.MakeDriverExecutable();
        _server = await RealServer.StartAsync($"--DynamoKv:Simulation:MaxRuns={MaxOpenRunsAndClasses}", $"--DynamoKv:Limits:MaxClasses={MaxOpenRunsAndClasses}");
        Address = _server.Address;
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
        if (_server is not null)
        {
            await _server.DisposeAsync();
        }
    }
}
