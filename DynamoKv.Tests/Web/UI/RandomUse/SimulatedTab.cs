using AngleSharp.Dom;
using Bunit;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Experiments;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Links;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Lab;
using DynamoKv.Web.UI.Layout;
using DynamoKv.Web.UI.Player.Workspace;
using DynamoKv.Web.UI.Shared;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor;

namespace DynamoKv.Tests.UI.RandomUse;

/// <summary>A browser tab in bUnit. Its clock advances only while no thread is working.</summary>
internal sealed class SimulatedTab : IDisposable
{
    private const string Unfinished = "[data-running], [aria-busy=true], .tour-next[aria-disabled]";
    private const string Complaints = "[role=alert], .lab-note .note-bad, .answer:not([data-operation]) .is-bad";
    private const int MaxWaitSeconds = 300;

    private static readonly ScenarioLibrary Library = ScenarioLibrary.Create(null);
    private static readonly QuorumMetricsCache QuorumMetrics = new(Library.BuiltIn);

    private readonly BunitContext _context = new();
    private readonly List<Task> _handlers = [];
    private readonly List<string> _warnings = [];
    private readonly LastResult<PageControl[]> _controls = new();
    private readonly ManualTimeProvider _time;
    private readonly ThreadPoolWatcher _pool;
    private IRenderedComponent<Routes> _page = null!;
    private RunWorkspace? _lab;
    private string _section = "";

    public SimulatedTab(SessionTestHarness server, ExperimentPreviews previews, ThreadPoolWatcher pool)
    {
        (_time, _pool) = (server.Time, pool);
        _context.JSInterop.Mode = JSRuntimeMode.Loose;
        _context.JSInterop.Setup<bool>(_ => true).SetResult(true); // Copying and saving succeed.
        _context.Services.AddSingleton(Library).AddSingleton(QuorumMetrics).AddSingleton(previews).AddPageServices()
            .AddSingleton<IVisitorAccessor>(new FakeVisitor()).AddSingleton<IRunRegistry>(server.Runs)
            .AddSingleton<TimeProvider>(_time).FailOnBoundaryErrors();
    }

    public string Address => Navigation.Uri;

    public bool HasLeftPage =>
        Section != _section || RunLink.Parse(Navigation.ToBaseRelativePath(Address)).Picture is not null;

    /// <summary>What the page has written to the browser's storage, oldest first.</summary>
    public IEnumerable<(string Name, string Text)> StorageWrites => _context.JSInterop.Invocations["keepAs"]
        .Select(call => ((string)call.Arguments[0]!, (string)call.Arguments[1]!));

    private NavigationManager Navigation => _context.Services.GetRequiredService<NavigationManager>();

    private string Section => new Uri(Address).AbsolutePath.Split('/')[1];

    private bool IsWorking => _handlers.Exists(handler => !handler.IsCompleted)
        || _lab is { Tasks.PendingOperations.IsCompleted: false } || Read(Unfinished).Length > 0;

    // Searching the markup first avoids parsing every frame.
    private bool HasProgressNotice =>
        Query(() => _page.Markup.Contains("mud-alert", StringComparison.Ordinal))
        && Read(".mud-alert progress").Length > 0;

    public static string GetText(IElement element) =>
        string.Join(' ', element.TextContent.Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries));

    public void Open(string address, IEnumerable<(string Name, string Text)> storage)
    {
        foreach (var (name, text) in storage)
        {
            _context.JSInterop.Setup<string?>("readKept", name).SetResult(text);
        }

        Navigation.NavigateTo(address);
        _section = Section;
        _page = _context.Render<Routes>();
        WaitForThreads();
        _lab = _page.FindComponents<LabPage>() is [var lab] ? lab.Instance.Workspace : null;
        FinishWork();
    }

    public PageControl[] FindControls() => Query(() =>
        _controls.Get(_page.Markup, () => [.. PageControl.FindAll(_page.Find(".mud-layout"))]));

    public string[] Read(string selector) => Query(() => _page.FindAll(selector).Select(GetText).ToArray());

    public string[] ReadComplaints() => [.. _warnings, .. Read(Complaints).Where(text => text.Length > 0)];

    /// <summary>Raises events without a pause between them, for as long as the control remains available.</summary>
    public void Operate(string control, int occurrence, (string Name, EventArgs Arguments)[] events)
    {
        _page.Interact(_ =>
        {
            foreach (var (name, arguments) in events)
            {
                var target = FindControls().Where(one => one.Name == control).ElementAtOrDefault(occurrence);
                _handlers.Add(target?.RaiseAsync(name, arguments) ?? Task.CompletedTask);
            }
        });
        WaitForThreads();
        FinishWork();
    }

    public void Wait(TimeSpan duration)
    {
        _page.Interact(_ => _time.Advance(duration));
        WaitForThreads();
    }

    /// <summary>Returns the link to what the page shows. The Lab's address is complete only after Copy link.</summary>
    public string Share()
    {
        if (_lab is not null)
        {
            _page.OpenMenu("lab-share");
            _page.Interact(page => page.Find("#lab-share button").Click());
            WaitForThreads();
        }

        return Address;
    }

    public void Dispose() => _context.DisposeAsync().AsTask().WaitAsync(Eventually.Timeout).GetAwaiter().GetResult();

    private void FinishWork()
    {
        for (var seconds = 0; !HasLeftPage && IsWorking; seconds++)
        {
            Assert.True(seconds < MaxWaitSeconds, "The page's work never ends.");
            Wait(TimeSpan.FromSeconds(1));
        }
    }

    private void WaitForThreads()
    {
        // Work with a progress notice pauses in real time between its slices.
        bool IsDone()
        {
            var hadNotice = HasProgressNotice;
            _pool.WaitUntilIdle();
            return !hadNotice && !HasProgressNotice;
        }

        _pool.WaitUntilIdle();
        Assert.True(SpinWait.SpinUntil(IsDone, Eventually.Timeout), "A progress notice never disappears.");
        _handlers.Find(handler => handler.IsFaulted)?.GetAwaiter().GetResult();
        if (_context.Renderer.UnhandledException is { IsCompleted: true } unhandled)
        {
            throw new AggregateException(unhandled.Result);
        }

        var snackbar = _context.Services.GetRequiredService<ISnackbar>();
        if (snackbar.ShownSnackbars.ToArray() is [_, ..] shown)
        {
            _warnings.AddRange(shown.Where(one => one.Severity >= Severity.Warning).Select(one => one.Message ?? ""));
            _page.Interact(_ => snackbar.Clear());
        }
    }

    private T Query<T>(Func<T> read) => _context.Renderer.Dispatcher.InvokeAsync(read).GetAwaiter().GetResult();
}
