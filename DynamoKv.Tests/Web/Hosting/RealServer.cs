using DynamoKv.Web.Hosting;
using Microsoft.AspNetCore.Builder;

namespace DynamoKv.Tests.Hosting;

/// <summary>Runs the application on 127.0.0.1 with its own data folder, as if started from the command line.</summary>
internal sealed class RealServer : IAsyncDisposable
{
    private readonly WebApplication _app;
    private readonly string _dataFolder;

    private bool _keepsDataFolder;

    private RealServer(WebApplication app, string data) => (_app, _dataFolder) = (app, data);

    /// <summary>The base URL, without a trailing slash.</summary>
    public string Address => _app.Urls.First().TrimEnd('/');

    /// <summary>The server's services, which tests use to set up what a page shows.</summary>
    public IServiceProvider Services => _app.Services;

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
        await app.StartAsync();
        return new RealServer(app, data);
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
}
