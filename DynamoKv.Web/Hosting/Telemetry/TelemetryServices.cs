using System.Diagnostics.Metrics;
using DynamoKv.Engine.Hosting;
using DynamoKv.Web.Api.Http.Authorization;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.Sessions.Registry;
using OpenTelemetry.Exporter;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace DynamoKv.Web.Hosting.Telemetry;

/// <summary>Serves metrics at /metrics and exports telemetry to an optional collector.</summary>
/// <remarks>
/// Labels never contain keys, values or client identities. ASP.NET Core's own traces are not collected, because request
/// paths contain keys. Each server collects only from its own meter factory, because a process can host several.
/// </remarks>
internal static partial class TelemetryServices
{
    public const string MetricsPath = "/metrics";

    private const string DisabledVariable = "OTEL_SDK_DISABLED";
    private const int OtlpHttpPort = 4318;
    private const string RequestLogCategory = "Microsoft.AspNetCore.Hosting.Diagnostics";

    public static void AddTelemetry(this IServiceCollection services, ServerOptions options)
    {
        services.AddMetrics();
        services.AddSingleton<OperationMetrics>();
        services.AddSingleton<IOperationObserver>(provider => provider.GetRequiredService<OperationMetrics>());
        services.AddSingleton<IHostObserver>(provider => provider.GetRequiredService<OperationMetrics>());
        services.AddSingleton<ServerMetrics>();
        if (options.Node is not null)
        {
            services.AddSingleton<NodeSnapshotCache>();
            services.AddSingleton<NodeMetrics>();
            services.AddSingleton<TransportMetrics>();
            services.AddSingleton(new LastBackupTracker(options.Node.NodeFolder));
            services.AddSingleton<IBackupObserver>(provider => provider.GetRequiredService<LastBackupTracker>());
            services.AddSingleton<OperatorMetrics>();
            services.AddSingleton<RecoveryMetrics>();
            services.AddSingleton<ClusterHealthLogger>();
            services.AddSingleton<UnreachedMemberLogger>();
            services.AddSingleton<PeerHealthMonitor>();
            services.AddHostedService<NodeSampler>();
        }

        services.AddSingleton<OtlpExportFailureLogger>();
        services.AddHostedService(provider => new MetricsInitializer(provider, isNode: options.Node is not null, hasCollector: options.Telemetry.Endpoint is not null));
        ConfigureOpenTelemetry(services, options);
    }

    /// <summary>
    /// Disables per-request tracing when no collector is configured. ASP.NET Core creates an activity for every request
    /// while its diagnostics log category is enabled, which costs about 7% of a put. An explicit log level for that
    /// category takes precedence.
    /// </summary>
    public static void DisableUnusedRequestTracing(this IHostApplicationBuilder builder, TelemetryOptions options)
    {
        if (options.Endpoint is null && builder.Configuration[$"Logging:LogLevel:{RequestLogCategory}"] is null)
        {
            builder.Logging.AddFilter(RequestLogCategory, LogLevel.None);
        }
    }

    /// <summary>
    /// Logs node backups. Call this method after adding authorization, so that rejected requests are not logged as
    /// backups.
    /// </summary>
    public static void UseBackupLogging(this WebApplication app)
    {
        if (app.Services.GetService<NodeSettings>() is not null)
        {
            app.UseMiddleware<BackupLoggingMiddleware>();
        }
    }

    /// <summary>Refreshes the node snapshot before each scrape. Call this after adding authorization.</summary>
    public static void UseMetricsRefresh(this WebApplication app)
    {
        if (app.Services.GetService<NodeSnapshotCache>() is { } snapshots)
        {
            app.UseWhen(context => context.Request.Path == MetricsPath, scrape => scrape.Use(async (context, next) =>
            {
                await Task.WhenAll(snapshots.RefreshAsync(context.RequestAborted), context.RequestServices.GetRequiredService<IRunRegistry>().Main.RefreshAsync(context.RequestAborted));
                await next(context);
            }));
        }
    }

    public static void MapMetrics(this IEndpointRouteBuilder routes) =>
        routes.MapPrometheusScrapingEndpoint(MetricsPath).RequireAuthorization(AccessPolicies.ReadOrMetrics);

    private static void ConfigureOpenTelemetry(IServiceCollection services, ServerOptions options)
    {
        var endpoint = options.Telemetry.Endpoint;
        var telemetry = services.AddOpenTelemetry().ConfigureResource(resource => resource.AddService(
            options.Telemetry.ServiceName, serviceVersion: BuildInfo.Current.Version, serviceInstanceId: options.Node?.Id.Value ?? "simulation"));
        telemetry.WithMetrics(metrics =>
        {
            metrics.AddMeter(MetricConventions.MeterName).AddPrometheusExporter(ConfigurePrometheusExporter);
            if (endpoint is not null)
            {
                metrics.AddOtlpExporter(otlp => ConfigureOtlpExporter(otlp, endpoint, "v1/metrics"));
            }
        });
        services.ConfigureOpenTelemetryMeterProvider((provider, metrics) => metrics.AddView(instrument =>
            CreateMetricView(provider.GetRequiredService<IMeterFactory>(), instrument)));
        if (endpoint is not null)
        {
            telemetry.WithTracing(traces => traces.AddSource(OperationTracing.SourceName).AddOtlpExporter(otlp => ConfigureOtlpExporter(otlp, endpoint, "v1/traces")));
        }
    }

    /// <summary>
    /// Configures an OTLP exporter. Port 4318 implies HTTP unless a protocol is set. The signal's path is appended
    /// here, because the exporter does not append it to an explicitly configured endpoint.
    /// </summary>
    internal static void ConfigureOtlpExporter(OtlpExporterOptions otlp, Uri endpoint, string path)
    {
        if (endpoint.Port == OtlpHttpPort && Environment.GetEnvironmentVariable("OTEL_EXPORTER_OTLP_PROTOCOL") is null)
        {
            otlp.Protocol = OtlpExportProtocol.HttpProtobuf;
        }

        otlp.Endpoint = otlp.Protocol == OtlpExportProtocol.HttpProtobuf ? new Uri($"{endpoint.AbsoluteUri.TrimEnd('/')}/{path}") : endpoint;
    }

    private static void ConfigurePrometheusExporter(PrometheusAspNetCoreOptions options)
    {
        options.ScopeInfoEnabled = false; // There is only one meter, so the scope label adds nothing.
        options.ScrapeResponseCacheDurationMilliseconds = 0;
    }

    /// <summary>Excludes instruments that belong to other servers in the same process, as happens in tests.</summary>
    private static MetricStreamConfiguration? CreateMetricView(IMeterFactory factory, Instrument instrument) =>
        ReferenceEquals(instrument.Meter.Scope, factory)
            ? new MetricStreamConfiguration { CardinalityLimit = MetricConventions.GetCardinalityLimit(instrument.Name) }
            : MetricStreamConfiguration.Drop;

    [LoggerMessage(Level = LogLevel.Warning, Message = DisabledVariable + " is true, so " + MetricsPath
        + " is empty, nothing is sent to a collector, and alerts on metrics cannot fire. Unset it to get metrics.")]
    private static partial void TelemetryDisabled(ILogger log);

    /// <summary>Instantiates the metric publishers at startup, because no other service resolves them.</summary>
    private sealed class MetricsInitializer(IServiceProvider provider, bool isNode, bool hasCollector) : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken)
        {
            var configuration = provider.GetRequiredService<IConfiguration>();
            if (bool.TryParse(configuration[DisabledVariable], out var isDisabled) && isDisabled)
            {
                TelemetryDisabled(provider.GetRequiredService<ILogger<ServerMetrics>>());
            }

            provider.GetRequiredService<OperationMetrics>();
            provider.GetRequiredService<ServerMetrics>();
            if (hasCollector)
            {
                provider.GetRequiredService<OtlpExportFailureLogger>();
            }

            if (isNode)
            {
                provider.GetRequiredService<NodeMetrics>();
                provider.GetRequiredService<TransportMetrics>();
                provider.GetRequiredService<OperatorMetrics>();
                provider.GetRequiredService<RecoveryMetrics>();
            }

            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
