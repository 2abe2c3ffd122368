using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Web.Api;
using DynamoKv.Web.Api.Batch;
using DynamoKv.Web.Api.Cluster;
using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Api.Faults;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Hosting.Chaos;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Hosting.Nodes;
using DynamoKv.Web.Hosting.Security;
using DynamoKv.Web.Hosting.Telemetry;
using DynamoKv.Web.Sessions.Simulation;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace DynamoKv.Web.Hosting.ScenarioNodes;

/// <summary>
/// Builds the server of a scenario node: the production node with the scenario's network and disk, and only the parts
/// of the API that a real run calls.
/// </summary>
internal static class ScenarioNodeApplication
{
    /// <summary>Builds the server. It touches no port, folder or file until it is started.</summary>
    public static WebApplication Build(
        ScenarioNodeArguments node, ScenarioFile file, NodeSettings settings, bool logsToConsole)
    {
        // The empty builder reads no settings, so the user's environment cannot change the experiment.
        var builder = WebApplication.CreateEmptyBuilder(new() { ContentRootPath = AppContext.BaseDirectory });
        var options = new ServerOptions(settings.NodeOptions.Quorum, new SimulationOptions(), new ServerLimits())
        {
            Node = settings,
        };
        builder.WebHost.UseKestrelCore().UseUrls(settings.Address);
        WebServerLimits.Apply(builder.WebHost, options.Limits);
        if (logsToConsole)
        {
            builder.Logging.AddConsole().SetMinimumLevel(LogLevel.Warning);
            builder.AddConsoleLogDefaults();
        }

        // DynamoKvServer prints a startup failure as a one-line error.
        builder.Logging.AddFilter(DynamoKvServer.HostLogCategory, LogLevel.None);
        builder.DisableUnusedRequestTracing(options.Telemetry);
        AddApiServices(builder.Services, options, node.DataFolder);
        builder.Services.AddNode(settings);
        AddScenarioServices(builder.Services, node, file, settings);
        var app = builder.Build();
        app.UseForwardedRequestGuard();
        app.UseHostHeaderFilter([]);
        app.UseMiddleware<CrossOriginPostGuard>();
        app.UseApiErrors();
        app.UseNodeStartupGuard();
        app.UseMiddleware<DataFastPath>();
        app.UseShutdownGuard();
        app.UseApi();
        app.UseRouting();
        app.UseAccessControl();
        MapEndpoints(app);
        return app;
    }

    // Building the routes of the whole API would take most of the time that a restart needs.
    private static void MapEndpoints(WebApplication app)
    {
        var api = app.MapGroup("/api/v1");
        DataEndpoints.Map(api);
        BatchEndpoints.Map(api);
        ClusterEndpoints.Map(api);
        MembershipEndpoints.Map(api);
        FaultEndpoints.Map(api);
        GossipEndpoints.Map(app);
        HealthEndpoints.Map(app);
    }

    private static void AddApiServices(IServiceCollection services, ServerOptions options, string dataFolder)
    {
        var limits = options.Limits;
        services.AddSingleton(options);
        services.AddSingleton(TimeProvider.System);
        services.AddSingleton<IHostLifetime, ParentControlledLifetime>();
        services.AddSingleton<NodeSnapshotCache>();
        services.AddRouting();
        services.AddApi(
            limits.MaxConnections, limits.MaxWebSocketReaders,
            limits.BatchIdleTimeout, new SpoolSpace(dataFolder, limits.BatchSpoolBytes));
        services.AddAccessControl(options.Tokens);

        // Authentication registers a service that would create data protection keys in the user's home folder.
        services.RemoveAll<IHostedService>();
    }

    // These registrations replace those of the production node.
    private static void AddScenarioServices(
        IServiceCollection services, ScenarioNodeArguments node, ScenarioFile file, NodeSettings settings)
    {
        services.AddSingleton(_ => new NodeTraceWriter(node.Node, new FileStream(
            node.TraceFile, FileMode.Create, FileAccess.Write, FileShare.Read, bufferSize: 0)));
        services.AddSingleton(new ScenarioLinks(node.Node, file.Network.ToOptions(file.Cluster), node.Seed));
        var diskRandom = new DeterministicRandom(node.Seed).Stream($"disk/{node.Node}");
        var hasReserve = settings.HostOptions.Profile.Has(ProtocolFeatures.DiskReserve);
        services.AddSingleton(_ => new ChaosDisk { Random = diskRandom, HasReserve = hasReserve });
        services.AddSingleton<ITransport>(provider => new ScenarioTransport(
            provider.GetRequiredService<PeerTransport>(), provider.GetRequiredService<ScenarioLinks>(),
            provider.GetRequiredService<NodeTraceWriter>(), provider.GetRequiredService<ILogger<ScenarioTransport>>()));
        services.AddSingleton<IStoreFactory>(provider => new ChaosStoreFactory(
            new SqliteStoreFactory(node.DataFolder, settings.SqliteOptions),
            new ScenarioDisk(
                file.Cluster.Disk.CommitLatency, provider.GetRequiredService<ChaosDisk>(),
                provider.GetRequiredService<NodeTraceWriter>())));

        // The transport needs its receiver before the node can start, so the subscription misses no event.
        services.AddSingleton<IMessageReceiver>(provider =>
        {
            var trace = provider.GetRequiredService<NodeTraceWriter>();
            var host = provider.GetRequiredService<NodeHost>();
            _ = host.Listen(step => trace.RecordEvent(step.What));
            return new TimedMessageReceiver(host, trace);
        });
    }

    /// <summary>Replaces the console lifetime, which would stop the node on Ctrl+C.</summary>
    private sealed class ParentControlledLifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
