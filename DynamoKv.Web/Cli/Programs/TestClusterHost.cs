using DynamoKv.Engine.Testing;
using DynamoKv.Web.Api.TestClusters;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Cli.Programs;

/// <summary>A private server that gives each run of a program a new test cluster.</summary>
internal sealed class TestClusterHost : IAsyncDisposable
{
    private static readonly SimulationOptions Defaults = new();

    private readonly WebApplication _server;
    private readonly Func<string, CancellationToken, Task<ProgramExit>> _program;

    private TestClusterHost(WebApplication server, Func<string, CancellationToken, Task<ProgramExit>> program) =>
        (_server, _program) = (server, program);

    /// <param name="program">Runs the program against the test cluster at a URL.</param>
    /// <param name="timeout">The longest run, during which a cluster must not be closed as idle.</param>
    public static async Task<TestClusterHost> StartAsync(
        Func<string, CancellationToken, Task<ProgramExit>> program, TimeSpan timeout)
    {
        var server = DynamoKvServer.BuildEmbedded(Defaults with { RunIdleTime = Defaults.RunIdleTime + timeout });
        await server.StartAsync();
        return new TestClusterHost(server, program);
    }

    /// <summary>Runs the program once, and blocks until it has ended.</summary>
    public ProgramRun Execute(WorldCase worldCase, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        using var session = CreateCluster(worldCase);
        var url = _server.Urls.Single() + TestClusterMiddleware.GetBasePath(session.Name);
        var exit = _program(url, cancellationToken).GetAwaiter().GetResult();
        return new(session.TestCluster!.GetResult(exit.Code == 0 ? null : new ProgramFailedException(exit)), exit);
    }

    public async ValueTask DisposeAsync()
    {
        await _server.StopAsync();
        await _server.DisposeAsync();
    }

    private SimulationSession CreateCluster(WorldCase worldCase)
    {
        var (nodes, limit) = (worldCase.File.Cluster.Nodes.Length, Defaults.MaxNodes);
        return nodes <= limit
            ? _server.Services.GetRequiredService<IRunRegistry>().CreateTestCluster(worldCase)
            : throw InputFile.CreateError($"The scenario has {nodes} nodes. A test cluster can have at most {limit}.");
    }
}
