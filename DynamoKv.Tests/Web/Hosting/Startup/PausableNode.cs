using System.Collections.Concurrent;
using DynamoKv.Tests.Api;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace DynamoKv.Tests.Hosting.Startup;

/// <summary>An in-process node that a test can pause at a log message, to force the order of startup events.</summary>
internal sealed class PausableNode : IAsyncDisposable, ILoggerProvider, ILogger
{
    private readonly TaskCompletionSource _paused = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ManualResetEventSlim _resumed = new();
    private readonly ConcurrentQueue<string> _messages = new();
    private readonly HttpClient _client = new(new SocketsHttpHandler { UseProxy = false });
    private readonly WebApplication _app;
    private readonly string? _pauseAt;

    /// <param name="pauseAt">The thread that logs this text blocks until <see cref="Resume"/> is called.</param>
    public PausableNode(NodeId id, int port, string? pauseAt, params string[] arguments)
    {
        (Address, _pauseAt) = ($"http://127.0.0.1:{port}", pauseAt);
        _app = DynamoKvServer.Build([.. CommandLine.ParseArguments(
        [
            "node", $"--id={id}", $"--port={port}",
            "--DynamoKv:Quorum:N=1", "--DynamoKv:Quorum:R=1", "--DynamoKv:Quorum:W=1", .. arguments,
        ]).Arguments]);
        GetService<ILoggerFactory>().AddProvider(this);
        Started = Task.Run(() => _app.StartAsync()).WaitAsync(2 * Eventually.Timeout);
    }

    public string Address { get; }

    public Task Started { get; }

    public Task Paused => _paused.Task.WaitAsync(Eventually.Timeout);

    public T GetService<T>()
        where T : notnull => _app.Services.GetRequiredService<T>();

    public bool HasLogged(string text) => _messages.Any(message => message.Contains(text, StringComparison.Ordinal));

    public Task WaitForLogAsync(string text) =>
        Eventually.AssertAsync(() => Task.FromResult(HasLogged(text)), $"the node logs '{text}'");

    public void Resume() => _resumed.Set();

    public async Task<BufferedResponse> GetAsync(string path)
    {
        using var response = await _client.GetAsync(new Uri(Address + path));
        return await BufferedResponse.ReadAsync(response);
    }

    public async ValueTask DisposeAsync()
    {
        Resume();
        await Started.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _app.StopAsync().WaitAsync(Eventually.Timeout);
        await _app.DisposeAsync();
        _client.Dispose();
        _resumed.Dispose();
    }

    void IDisposable.Dispose()
    {
        // The logger factory calls this method. DisposeAsync releases the resources.
    }

    ILogger ILoggerProvider.CreateLogger(string categoryName) => this;

    IDisposable? ILogger.BeginScope<TState>(TState state) => null;

    bool ILogger.IsEnabled(LogLevel logLevel) => true;

    void ILogger.Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter)
    {
        var message = formatter(state, exception);
        _messages.Enqueue(message);
        if (_pauseAt is not null && message.Contains(_pauseAt, StringComparison.Ordinal) && _paused.TrySetResult())
        {
            _resumed.Wait();
        }
    }
}
