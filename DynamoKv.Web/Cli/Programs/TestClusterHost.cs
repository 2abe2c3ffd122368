using DynamoKv.Engine.Testing.Search;
using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Api.TestClusters;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Cli.Programs;

/// <summary>A private server that gives each run of a program a new address, and each test a new cluster.</summary>
internal sealed class TestClusterHost : IAsyncDisposable
{
    private static readonly SimulationOptions Defaults = new();

    private readonly WebApplication _server;
    private readonly Func<string, string?, CancellationToken, Task<ProgramExit>> _program;
    private volatile bool _hasDroppedPath;

    private TestClusterHost(Func<string, string?, CancellationToken, Task<ProgramExit>> program, TimeSpan timeout)
    {
        _program = program;
        _server = DynamoKvServer.BuildEmbedded(
            Defaults with { RunIdleTime = Defaults.RunIdleTime + timeout }, RejectOtherPathsAsync);
    }

    /// <param name="program">Runs the program with the test cluster's URL and the selected test, if any.</param>
    /// <param name="timeout">The longest run, during which a cluster must not be closed as idle.</param>
    public static async Task<TestClusterHost> StartAsync(
        Func<string, string?, CancellationToken, Task<ProgramExit>> program, TimeSpan timeout)
    {
        var host = new TestClusterHost(program, timeout);
        await host._server.StartAsync();
        return host;
    }

    /// <summary>Runs the program once, and blocks until it has ended.</summary>
    public ProgramRun Execute(SuiteRun suite, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        _hasDroppedPath = false;
        using var session = CreateSession(suite);
        var url = _server.Urls.Single() + TestClusterMiddleware.GetBasePath(session.Name);
        var exit = _program(url, suite.SelectedTest, cancellationToken).GetAwaiter().GetResult();
        session.End();
        return new(suite, exit, _hasDroppedPath ? ProgramAdvice.DroppedPath : session.Misuse);
    }

    public async ValueTask DisposeAsync()
    {
        await _server.StopAsync();
        await _server.DisposeAsync();
    }

    private TestSuiteSession CreateSession(SuiteRun suite)
    {
        var (nodes, limit) = (suite.Start.File.Cluster.Nodes.Length, Defaults.MaxNodes);
        return nodes <= limit
            ? new TestSuiteSession(_server.Services.GetRequiredService<IRunRegistry>(), suite)
            : throw InputFile.CreateError($"The scenario has {nodes} nodes. A test cluster can have at most {limit}.");
    }

    // The root of the server has a cluster without faults, where such a request would seem to succeed.
    private Task RejectOtherPathsAsync(HttpContext http, RequestDelegate next)
    {
        // A relative URL replaces only the last segment of the base's path, which is the name of the cluster.
        var (path, prefix) = (KeyPathMiddleware.GetRawPath(http), TestClusterMiddleware.GetBasePath(""));
        var hasDroppedName = path.StartsWith($"{prefix}api/", StringComparison.Ordinal);
        if (path.StartsWith(prefix, StringComparison.Ordinal) && !hasDroppedName)
        {
            return next(http);
        }

        // A request for a page may come from another program, such as an editor that probes new ports.
        if (hasDroppedName || ApiErrorMiddleware.IsApiOrRiakPath(http.Request.Path)
            || http.Request.Path.StartsWithSegments("/health", StringComparison.Ordinal))
        {
            _hasDroppedPath = true;
        }

        return ProblemResults.Create(StatusCodes.Status400BadRequest, ProgramAdvice.DroppedPath, TimeProvider.System)
            .ExecuteAsync(http);
    }
}
