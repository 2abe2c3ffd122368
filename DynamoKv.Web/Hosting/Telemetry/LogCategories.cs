using DynamoKv.Web.Api.Batch;
using DynamoKv.Web.Api.Riak;
using DynamoKv.Web.Hosting.Networking;
using DynamoKv.Web.Hosting.Nodes;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Hosting.Telemetry;

/// <summary>
/// Keeps log category names stable when types are renamed or moved, because operators use the names in Logging:LogLevel
/// settings and log queries.
/// </summary>
internal static class LogCategories
{
    public const string ClusterHealth = "DynamoKv.Web.Hosting.Watching.WaitNotice";

    public static IServiceCollection AddStableLogCategories(this IServiceCollection services)
    {
        Pin<ApiErrorMiddleware>("DynamoKv.Web.Api.ApiErrors");
        Pin<BatchStreamResult>("DynamoKv.Web.Api.BatchStream");
        Pin<RiakMiddleware>("DynamoKv.Web.Api.Riak.RiakGate");
        Pin<ExperimentWorker>("DynamoKv.Web.Hosting.Experiments.ExperimentWorker");
        Pin<StartupMessageService>("DynamoKv.Web.Hosting.FirstCommands");
        Pin<NodeListener>("DynamoKv.Web.Hosting.Networking.NodeListener");
        Pin<NodeRunner>("DynamoKv.Web.Hosting.NodeRunner");
        Pin<OtlpExportFailureLogger>("DynamoKv.Web.Hosting.Watching.CollectorNotice");
        Pin<UnreachedMemberLogger>("DynamoKv.Web.Hosting.Watching.UnheardNotice");
        Pin<ClusterHealthLogger>(ClusterHealth);
        Pin<RunRegistry>("DynamoKv.Web.Sessions.RunRegistry");
        Pin<RunArchiveService>("DynamoKv.Web.Sessions.Stored.StoredRuns");
        return services;

        void Pin<T>(string category) => services.AddSingleton<ILogger<T>>(provider =>
            new CategoryLogger<T>(provider.GetRequiredService<ILoggerFactory>().CreateLogger(category)));
    }

    private sealed class CategoryLogger<T>(ILogger logger) : ILogger<T>
    {
        public IDisposable? BeginScope<TState>(TState state) where TState : notnull => logger.BeginScope(state);

        public bool IsEnabled(LogLevel logLevel) => logger.IsEnabled(logLevel);

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception,
            Func<TState, Exception?, string> formatter) => logger.Log(logLevel, eventId, state, exception, formatter);
    }
}
