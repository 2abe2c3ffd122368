using System.Collections.Concurrent;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.RealRuns.Processes;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace DynamoKv.Tests.Hosting;

/// <summary>Runs the application on 127.0.0.1 with its own data folder, as if started from the command line.</summary>
internal sealed class RealServer : IAsyncDisposable
{
    private const int MaxLogEntries = 200;

    private static readonly ConcurrentDictionary<string, RecentLineBuffer> LogsByAddress = new();

    private readonly WebApplication _app;
    private readonly string _dataFolder;

    private bool _keepsDataFolder;

    private RealServer(WebApplication app, string data) => (_app, _dataFolder) = (app, data);

    /// <summary>The base URL, without a trailing slash.</summary>
    public string Address => _app.Urls.First().TrimEnd('/');

    /// <summary>The server's services, which tests use to set up what a page shows.</summary>
    public IServiceProvider Services => _app.Services;

    /// <summary>Returns the recent log of the latest server at an address, even if that server has stopped.</summary>
    public static string ReadLog(string address) =>
        LogsByAddress.TryGetValue(address, out var log) ? log.ToString() : "No log was recorded for this address.";

    /// <summary>Starts a server on a free port with the specified additional command-line options.</summary>
    public static Task<RealServer> StartAsync(params string[] settings) =>
        StartAsync("0", Directory.CreateTempSubdirectory("dynamokv-browser-").FullName, settings);

    /// <summary>Stops the server and starts a new server with the same address and data folder.</summary>
    /// <param name="whileStopped">Runs while the server is stopped.</param>
    public async Task<RealServer> RestartAsync(Func<Task> whileStopped)
    {
        var port = new Uri(Address).Port.ToString(CultureInfo.InvariantCulture);
        _keepsDataFolder = true;
        await DisposeAsync();
        await whileStopped();
        return await StartAsync(port, _dataFolder, []);
    }

    private static async Task<RealServer> StartAsync(string port, string data, string[] settings)
    {
        var app = DynamoKvServer.Build(
        [
            // Detailed errors make a failing page show its exception.
            $"--port={port}", "--environment=Production", "--applicationName=DynamoKv.Web", "--Logging:LogLevel:Default=Warning", "--DetailedErrors=true",
            $"--DynamoKv:Simulation:DataFolder={data}", .. settings,
        ]);
        var log = new RecentLineBuffer(MaxLogEntries);
        app.Services.GetRequiredService<ILoggerFactory>().AddProvider(new RecentLogWriter(log, ""));
        await app.StartAsync();
        var server = new RealServer(app, data);
        LogsByAddress[server.Address] = log;
        return server;
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _app.StopAsync();
        await _app.DisposeAsync();
        if (!_keepsDataFolder)
        {
            Directory.Delete(_dataFolder, recursive: true);
        }
    }

    private sealed class RecentLogWriter(RecentLineBuffer log, string category) : ILoggerProvider, ILogger
    {
        public ILogger CreateLogger(string categoryName) => new RecentLogWriter(log, categoryName);

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception,
            Func<TState, Exception?, string> formatter) =>
            log.Add($"{DateTimeOffset.UtcNow:O} {logLevel} {category}: {formatter(state, exception)} {exception}");

        public void Dispose()
        {
            // The log outlives the server.
        }
    }
}
