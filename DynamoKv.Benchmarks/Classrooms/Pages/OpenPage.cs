using System.Diagnostics;
using System.Text.Json.Nodes;

namespace DynamoKv.Benchmarks.Classrooms.Pages;

/// <summary>A tab of a <see cref="SimulatedBrowser"/>, which a benchmark reads and operates as a user does.</summary>
internal sealed class OpenPage : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private readonly Lock _gate = new();
    private readonly PageTree _tree = new();
    private readonly List<(Func<PageNode, bool> Matches, TaskCompletionSource<long> Shown)> _waits = [];
    private readonly CancellationTokenSource _closing = new();
    private readonly SimulatedBrowser _browser;
    private readonly CircuitClient _circuit;
    private readonly PageScripts _scripts;
    private readonly Task _connection;
    private int _updateCount;

    public OpenPage(SimulatedBrowser browser, string path, string html)
    {
        _browser = browser;
        _scripts = new PageScripts(browser);
        _circuit = new CircuitClient(browser.Server, browser.LocalStorage, Render)
        {
            IsCompressed = true,
            RunScript = _scripts.RunAsync,
        };
        _connection = _circuit.RunAsync(browser.Http, path, html, _closing.Token);
    }

    /// <summary>The number of render batches that have changed the page.</summary>
    public int UpdateCount => Volatile.Read(ref _updateCount);

    /// <summary>The reason that the page lost its connection, or null.</summary>
    public string? Error => _connection.Exception?.InnerException?.Message;

    /// <summary>Returns a value of the first matching node, or null if there is none.</summary>
    public string? Read(Func<PageNode, bool> matches, Func<PageNode, string?> select)
    {
        lock (_gate)
        {
            return _tree.Root.Find(matches) is { } node ? select(node) : null;
        }
    }

    /// <summary>Waits until the page has a matching node, and returns the timestamp at which it appeared.</summary>
    /// <param name="what">Names the node in the error message.</param>
    public Task<long> WaitForAsync(string what, Func<PageNode, bool> matches)
    {
        var shown = new TaskCompletionSource<long>(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_gate)
        {
            _waits.Add((matches, shown));
            CompleteWaits();
        }

        return WhileConnectedAsync(what, shown.Task);
    }

    /// <summary>Waits until the server sends the browser to an address that starts with a path.</summary>
    public Task<string> WaitForNavigationAsync(string path) =>
        WhileConnectedAsync($"a link to {path}", _scripts.WaitForNavigationAsync(path));

    /// <summary>Waits for an enabled button, clicks it, and waits until the server has handled the click.</summary>
    public Task ClickAsync(string what, Func<PageNode, bool> matches) =>
        RaiseAsync(what, node => node.IsEnabledButton && matches(node), "click", []);

    public Task ClickAsync(string label) => ClickAsync($"the button '{label}'", node => node.Text.Trim() == label);

    /// <summary>Raises an event on the first matching element that handles it.</summary>
    public async Task RaiseAsync(string what, Func<PageNode, bool> matches, string eventName, JsonObject arguments)
    {
        bool IsTarget(PageNode node) => node.GetHandler(eventName) != 0 && matches(node);
        string DescribeEvent()
        {
            lock (_gate)
            {
                var target = _tree.Root.Find(IsTarget) ?? throw new InvalidOperationException($"Lost {what}.");
                var handler = target.GetHandler(eventName);
                var raised = new JsonObject { ["eventHandlerId"] = handler, ["eventName"] = eventName };
                return new JsonArray(raised, arguments).ToJsonString();
            }
        }

        await WaitForAsync(what, IsTarget);
        var handled = await _circuit.CallAsync(_scripts.Renderer, "DispatchEventAsync", DescribeEvent, _closing.Token);
        if (!await WhileConnectedAsync($"a response to {what}", handled))
        {
            throw new InvalidOperationException($"The server failed to handle {what}.");
        }
    }

    /// <summary>Closes the tab. Like a browser, it tells the server, which then frees the circuit at once.</summary>
    public async ValueTask DisposeAsync()
    {
        if (!_connection.IsCompleted && _circuit.Id is { } id)
        {
            using var form = new FormUrlEncodedContent([new("circuitId", id)]);
            await IgnoreFailureAsync(_browser.Http.PostAsync($"{_browser.Server}/_blazor/disconnect", form));
        }

        await _closing.CancelAsync();
        await IgnoreFailureAsync(_connection);
        _circuit.Dispose();
        _closing.Dispose();
    }

    private static async Task IgnoreFailureAsync(Task task) =>
        await task.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private async Task<T> WhileConnectedAsync<T>(string what, Task<T> task)
    {
        await IgnoreFailureAsync(Task.WhenAny(task, _connection).WaitAsync(Patience));
        if (task.IsCompleted)
        {
            return await task;
        }

        var alert = Read(node => node.GetAttribute("role") == "alert", node => node.Text.Trim());
        throw new InvalidOperationException($"The page did not get {what}. {Error ?? alert}".TrimEnd());
    }

    private void Render(byte[] batch)
    {
        lock (_gate)
        {
            if (_tree.Apply(batch))
            {
                _updateCount++;
                CompleteWaits();
            }
        }
    }

    private void CompleteWaits() => _waits.RemoveAll(wait =>
        _tree.Root.Find(wait.Matches) is not null && wait.Shown.TrySetResult(Stopwatch.GetTimestamp()));
}
