using System.Text.Json;
using System.Text.Json.Serialization;
using DynamoKv.Web.Api.Batch;
using DynamoKv.Web.Api.Cluster;
using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Api.Diagnostics;
using DynamoKv.Web.Api.Events;
using DynamoKv.Web.Api.Faults;
using DynamoKv.Web.Api.Http.Authorization;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Api.Http.OpenApi;
using DynamoKv.Web.Api.ImportExport;
using DynamoKv.Web.Api.Listings;
using DynamoKv.Web.Api.Riak;
using DynamoKv.Web.Api.Runs;
using DynamoKv.Web.Sessions.Registry;
using Scalar.AspNetCore;

namespace DynamoKv.Web.Api;

/// <summary>Registers the services, middleware and endpoints of the REST API.</summary>
public static class ApiEndpoints
{
    private const string Root = "/api/v1";
    private const string RunPattern = "/runs/{run}";

    internal static void AddApi(
        this IServiceCollection services, int maxConnections, int maxWebSocketReaders, TimeSpan idleTimeout,
        SpoolSpace spool)
    {
        services.AddSingleton(new StreamLimits(idleTimeout));
        services.AddSingleton(spool);
        services.AddSingleton<ApiRunSource>(provider => _ => provider.GetRequiredService<IRunRegistry>());
        services.AddOpenApi("v1", options =>
        {
            OpenApiOperationNames.Configure(options);
            OpenApiDocumentSetup.Configure(options, maxConnections, maxWebSocketReaders);
            OpenApiSecurity.Configure(options);
        });
        services.ConfigureHttpJsonOptions(options => options.SerializerOptions.TypeInfoResolverChain.Insert(0, ApiJson.Default));
        services.ConfigureHttpJsonOptions(options => options.SerializerOptions.PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower);
        services.ConfigureHttpJsonOptions(options => options.SerializerOptions.NumberHandling = JsonNumberHandling.Strict);
        services.AddSingleton<BucketPropertyStore>();
        services.AddSingleton(provider => new WebSocketConnectionHandler(
            maxWebSocketReaders, provider.GetRequiredService<IRunRegistry>(), provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<IHostApplicationLifetime>()));
    }

    /// <summary>Call this before adding any middleware that serves API requests.</summary>
    public static void UseApiErrors(this IApplicationBuilder app)
    {
        // This middleware must run first because it can rewrite a request to an API path.
        app.UseMiddleware<ServerIndexMiddleware>();
        app.UseMiddleware<ApiErrorMiddleware>();
    }

    /// <summary>Adds the API middleware that must run before routing.</summary>
    public static void UseApi(this IApplicationBuilder app)
    {
        app.UseMiddleware<KeyPathMiddleware>();
        app.UseMiddleware<RiakMiddleware>();
        app.UseMiddleware<MainRunRestoreMiddleware>();
    }

    /// <summary>Run-specific routes are mapped twice: for the main run and under /runs/{run}.</summary>
    public static void MapApi(this IEndpointRouteBuilder routes)
    {
        var main = routes.MapGroup(Root);
        MapRunScopedEndpoints(main);
        RunEndpoints.MapRunCollection(main);
        RunComparisonEndpoints.Map(main);
        ExperimentEndpoints.Map(main.MapGroup("").WithMetadata(SkipsCatchUp.Instance));
        BackupEndpoints.Map(main);
        main.MapApi("GET", "/resources", RiakServerEndpoints.ListResources)
            .Describe<Dictionary<string, string>>(ApiTag.Cluster, "listResources", "List API resources",
                "Returns a description of the server, along with the resource paths that Riak clients expect. All "
                + "values are strings. GET / returns the same response to clients that accept only JSON.", 400);
        var perRunCopies = main.MapGroup(RunPattern).WithMetadata(PerRunCopy.Instance);
        MapRunScopedEndpoints(perRunCopies);
        RunEndpoints.MapSingleRun(main.MapGroup(RunPattern));
        GossipEndpoints.Map(routes);
        GossipEndpoints.Map(perRunCopies);
        HealthEndpoints.Map(routes);
        routes.MapRiak();
        routes.MapGet("/ws", (HttpContext http, WebSocketConnectionHandler readers) => readers.AcceptAsync(http))
            .ExcludeFromDescription().RequireAuthorization(AccessPolicies.BrowserRead);
        routes.MapOpenApi().RequireAuthorization(AccessPolicies.BrowserRead);
        routes.MapScalarApiReference("/scalar", options => options.WithTitle("DynamoKv API").DisableDefaultFonts().DisableAgent().DisableMcp().DisableTelemetry())
            .RequireAuthorization(AccessPolicies.BrowserRead).DisallowAnonymous();
    }

    private static void MapRunScopedEndpoints(IEndpointRouteBuilder routes)
    {
        DataEndpoints.Map(routes);
        BatchEndpoints.Map(routes);
        RoutingEndpoints.Map(routes);
        KeyListingEndpoints.Map(routes);
        KeyPlacementEndpoints.Map(routes);
        ClusterEndpoints.Map(routes);
        EventEndpoints.Map(routes);
        HintEndpoints.Map(routes);
        VectorClockEndpoints.Map(routes);
        ImportExportEndpoints.Map(routes);
        MembershipEndpoints.Map(routes);
        LostMemberEndpoints.Map(routes);
        QuorumEndpoints.Map(routes);
        MerkleEndpoints.Map(routes);
        FaultEndpoints.Map(routes);
    }
}
