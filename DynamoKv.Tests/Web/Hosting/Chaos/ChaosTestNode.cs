using System.Collections.Concurrent;
using DynamoKv.Tests.Api;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting.Chaos;

/// <summary>An in-process node that records its log. Without seeds, it forms a single-node cluster.</summary>
internal sealed class ChaosTestNode : IAsyncDisposable, ILoggerProvider
{
    private readonly WebApplication _app;
    private HttpClient? _client;

    private ChaosTestNode(WebApplication app) => _app = app;

    public ConcurrentQueue<(string Category, string Text)> LogEntries { get; } = new();

    public IEnumerable<string> SecurityLog => LogEntries.Where(line => line.Category == "DynamoKv.Security").Select(line => line.Text);

    public IServiceProvider Services => _app.Services;

    /// <summary>The URL on which the node accepts client requests.</summary>
    public string Address => _app.Urls.First();

    public static Task<ChaosTestNode> StartAsync(params string[] arguments) => StartAsync(NodeHostHelpers.Node1, arguments);

    public static async Task<ChaosTestNode> StartAsync(DynamoKv.Engine.Primitives.NodeId id, params string[] arguments)
    {
        string[] singleNode = ["--DynamoKv:Quorum:N=1", "--DynamoKv:Quorum:R=1", "--DynamoKv:Quorum:W=1", "--DynamoKv:Storage:Kind=memory"];
        var node =
            new ChaosTestNode(
                DynamoKvServer.Build(
                    [.. CommandLine.ParseArguments(["node", $"--id={id}", "--port=0", "--node-port=0", .. singleNode,
                        .. arguments]).Arguments]));
        node._app.Services.GetRequiredService<ILoggerFactory>().AddProvider(node);
        await WithTimeout(node._app.StartAsync());
        node._client = new HttpClient { BaseAddress = new Uri(node._app.Urls.First()) };
        return node;
    }

    public async Task<BufferedResponse> SendAsync(HttpMethod method, string path, HttpContent? content = null, string? token = null)
    {
        using var request = new HttpRequestMessage(method, new Uri(path, UriKind.Relative)) { Content = content };
        if (token is not null)
        {
            request.Headers.Authorization = new("Bearer", token);
        }

        using var response = await WithTimeout(_client!.SendAsync(request));
        return await BufferedResponse.ReadAsync(response);
    }

    public Task<BufferedResponse> InjectFaultAsync(string fault, string? token = null) =>
        SendAsync(HttpMethod.Post, "/api/v1/faults", ServerFixture.CreateTextContent(fault, "application/json"), token);

    public Task<BufferedResponse> PutAsync(string key) => SendAsync(HttpMethod.Put, $"/api/v1/data/{key}", JsonContent.Create(new { value = "1" }));

    public ILogger CreateLogger(string categoryName) => new RecordingLogger(categoryName, LogEntries);

    public void Dispose()
    {
        // The log provider holds no resources.
    }

    public async ValueTask DisposeAsync()
    {
        _client?.Dispose();
        await WithTimeout(_app.StopAsync());
        await _app.DisposeAsync();
    }

    private sealed class RecordingLogger(string category, ConcurrentQueue<(string Category, string Text)> lines) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            lines.Enqueue((category, formatter(state, exception)));
    }
}
