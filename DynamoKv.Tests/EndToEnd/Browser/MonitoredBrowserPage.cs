using System.Collections.Concurrent;
using Microsoft.Playwright;

namespace DynamoKv.Tests.Browser;

/// <summary>An isolated browser page that records console errors, failed requests and external requests.</summary>
internal sealed class MonitoredBrowserPage : IAsyncDisposable
{
    private readonly IBrowserContext _context;
    private readonly string _address;
    private readonly ConcurrentQueue<string> _problems = new();
    private readonly HashSet<string> _allowedErrorPaths = [];

    private MonitoredBrowserPage(IBrowserContext context, IPage page, string address)
    {
        _context = context;
        _address = address;
        Page = page;
    }

    public IPage Page { get; }

    /// <summary>Opens a page on the fixture's server.</summary>
    public static Task<MonitoredBrowserPage> OpenAsync(BrowserFixture fixture, string path, BrowserNewContextOptions? options = null) =>
        OpenAsync(fixture.Browser, fixture.Address, path, options);

    /// <summary>Opens a page on the fixture's server with a 375-pixel phone viewport.</summary>
    public static Task<MonitoredBrowserPage> OpenOnPhoneAsync(BrowserFixture fixture, string path, ColorScheme scheme) => OpenAsync(
        fixture, path, new BrowserNewContextOptions { ColorScheme = scheme, ViewportSize = new ViewportSize { Width = 375, Height = 800 } });

    /// <summary>Opens a page on the server at the specified address.</summary>
    public static async Task<MonitoredBrowserPage> OpenAsync(IBrowser browser, string address, string path, BrowserNewContextOptions? options = null)
    {
        options ??= new BrowserNewContextOptions();
        // Disable animations to save CPU time. They have their own tests.
        options.ReducedMotion ??= ReducedMotion.Reduce;
        var context = await browser.NewContextAsync(options);
        context.SetDefaultTimeout(ChromiumLauncher.TimeoutMs);
        var watched = new MonitoredBrowserPage(context, await context.NewPageAsync(), address);
        watched.SubscribeToPageEvents();
        await watched.Page.GotoAsync(address + path);
        return watched;
    }

    /// <summary>Emulates a system color scheme and waits until the page applies it.</summary>
    public static async Task SetColorSchemeAsync(IPage page, ColorScheme scheme)
    {
        await page.EmulateMediaAsync(new PageEmulateMediaOptions { ColorScheme = scheme });
        await Assertions.Expect(page.Locator(scheme == ColorScheme.Dark ? ".shell.is-dark" : ".shell.is-light")).ToHaveCountAsync(1);
    }

    /// <summary>Allows the specified path to return an error status in this test.</summary>
    public void AllowErrorResponse(string path) => _allowedErrorPaths.Add(path);

    /// <summary>Fails the test if any problem has been recorded.</summary>
    public void AssertNoErrors() => Assert.Empty(_problems);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        // The output is shown if the test fails.
        TestContext.Current.TestOutputHelper?.WriteLine($"The page was last at {Page.Url}. Problems: {string.Join("; ", _problems)}");
        await _context.DisposeAsync();
    }

    private void SubscribeToPageEvents()
    {
        Page.Console += (_, message) =>
        {
            if (message.Type == "error")
            {
                _problems.Enqueue($"console: {message.Text}");
            }
        };
        Page.PageError += (_, error) => _problems.Enqueue($"script: {error}");
        Page.Request += (_, request) => RecordIfUnexpected(request.Url);
        Page.Response += (_, response) => RecordIfUnexpected(response);
    }

    private void RecordIfUnexpected(string url)
    {
        var isLocal = url.StartsWith(_address, StringComparison.Ordinal) || url.StartsWith(_address.Replace("http", "ws"), StringComparison.Ordinal)
            || url.StartsWith("data:", StringComparison.Ordinal) || url.StartsWith("blob:", StringComparison.Ordinal);
        if (!isLocal)
        {
            _problems.Enqueue($"external request: {url}");
        }
    }

    private void RecordIfUnexpected(IResponse response)
    {
        if (response.Status >= 400 && !_allowedErrorPaths.Contains(new Uri(response.Url).AbsolutePath))
        {
            _problems.Enqueue($"{response.Status}: {response.Url}");
        }
    }
}
