using System.Collections.Concurrent;
using DynamoKv.Tests.Hosting;
using Microsoft.Playwright;

namespace DynamoKv.Tests.Browser;

/// <summary>An isolated browser page that records console errors, failed requests and external requests.</summary>
internal sealed class MonitoredBrowserPage : IAsyncDisposable
{
    private readonly IBrowserContext _context;
    private readonly string _address;
    private readonly Func<string> _readServerLog;
    private readonly ConcurrentQueue<string> _problems = new();
    private readonly HashSet<string> _allowedErrorPaths = [];

    private MonitoredBrowserPage(IBrowserContext context, IPage page, string address, Func<string> readServerLog)
    {
        _context = context;
        _address = address;
        _readServerLog = readServerLog;
        Page = page;
    }

    public IPage Page { get; }

    public FailureEvidence Evidence { get; } = new();

    /// <summary>Opens a page on the fixture's server.</summary>
    public static Task<MonitoredBrowserPage> OpenAsync(BrowserFixture fixture, string path, BrowserNewContextOptions? options = null) =>
        OpenAsync(fixture.Browser, fixture.Address, path, options);

    /// <summary>Opens a page on the fixture's server with a 375-pixel phone viewport.</summary>
    public static Task<MonitoredBrowserPage> OpenOnPhoneAsync(BrowserFixture fixture, string path, ColorScheme scheme) => OpenAsync(
        fixture, path, new BrowserNewContextOptions { ColorScheme = scheme, ViewportSize = new ViewportSize { Width = 375, Height = 800 } });

    /// <summary>Opens a page on the server at the specified address, and waits until the page is ready.</summary>
    /// <param name="readServerLog">Returns the log, if the address is not that of a <see cref="RealServer"/>.</param>
    public static async Task<MonitoredBrowserPage> OpenAsync(
        IBrowser browser, string address, string path, BrowserNewContextOptions? options = null,
        Func<string>? readServerLog = null)
    {
        var watched = await CreateAsync(browser, address, options, readServerLog);
        try
        {
            await watched.Page.GotoAsync(address + path);
            if (options?.JavaScriptEnabled != false)
            {
                await watched.Page.WaitUntilReadyAsync();
            }

            return watched;
        }
        catch
        {
            await watched.DisposeAsync();
            throw;
        }
    }

    /// <summary>Creates a blank page for the fixture's server, for a test that does its own navigation.</summary>
    public static Task<MonitoredBrowserPage> CreateAsync(
        BrowserFixture fixture, BrowserNewContextOptions? options = null) =>
        CreateAsync(fixture.Browser, fixture.Address, options);

    /// <summary>Creates a blank page in a new browser context.</summary>
    public static async Task<MonitoredBrowserPage> CreateAsync(
        IBrowser browser, string address, BrowserNewContextOptions? options = null, Func<string>? readServerLog = null)
    {
        options ??= new BrowserNewContextOptions();
        // Disable animations to save CPU time. They have their own tests.
        options.ReducedMotion ??= ReducedMotion.Reduce;
        var context = await browser.NewContextAsync(options);
        context.SetDefaultTimeout(ChromiumLauncher.TimeoutMs);
        readServerLog ??= () => RealServer.ReadLog(address);
        var watched = new MonitoredBrowserPage(context, await context.NewPageAsync(), address, readServerLog);
        watched.SubscribeToPageEvents();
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
        var summary = $"The page was last at {Page.Url}. Problems: {string.Join("; ", _problems)}";
        TestContext.Current.TestOutputHelper?.WriteLine(summary);
        Evidence.Dispose();
        await Evidence.SaveIfFailedAsync(_context, () => $"{summary}\n\nThe log of {_address}:\n{_readServerLog()}");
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
