using DynamoKv.Web.Hosting.Security;
using DynamoKv.Web.Hosting.Telemetry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>Builds the server's options from the configuration, before any service is registered.</summary>
internal static class OptionsReader
{
    /// <param name="isMoved">Whether the command line has --moved, which is not a setting.</param>
    /// <exception cref="SettingException">A setting is invalid or unknown.</exception>
    public static ServerOptions Read(IConfiguration configuration, bool isMoved = false)
    {
        var settings = SettingsBinder.Bind(configuration);
        var ((replicas, reads, writes), limits) = (settings.Quorum, settings.Limits);
        var quorum = new Quorum(replicas, reads ?? Math.Min(2, replicas), writes ?? Math.Min(2, replicas));
        var hosts = HostHeaderFilter.GetAllowedHosts(configuration, settings.Hosts);
        AccessTokenSources.RequireOneEach(configuration);
        var tokens = AccessTokenReader.ReadAll(settings.Security.Tokens, SettingsBinder.GetTokenIndexes(configuration));
        var node = NodeSettingsFactory.Create(settings, configuration, quorum, isMoved);
        var options = new ServerOptions(quorum, CreateSimulationOptions(settings, limits, quorum), limits)
        {
            AllowedHosts = settings.IsNode ? [.. hosts, new Uri(node.Address).Host] : hosts,
            Proxy = ProxyOptions.Read(settings.Proxy, configuration),
            Tokens = tokens,
            TeacherPassword = new(settings.Security.TeacherPassword),
            FrameAncestors = FrameAncestorsReader.Read(settings.Security.FrameAncestors),
            AllowedOrigins = AllowedOriginsReader.Read(settings.Security.AllowedOrigins),
            Classes = new()
            {
                MaxClasses = limits.MaxClasses,
                MaxMembers = limits.MaxClassMembers,
                MaxStudentRuns = limits.MaxClassRuns,
                IdleTimeout = TimeSpan.FromMinutes(limits.ClassIdleMinutes),
                Retention = TimeSpan.FromDays(limits.ClassRetentionDays),
            },
            Telemetry = TelemetryOptions.Read(settings.Watching.OtlpEndpoint, configuration),
            Node = settings.IsNode ? node : null,
        };
        NodeSecurityValidator.RequireTokensBehindProxy(options);
        return options;
    }

    private static SimulationOptions CreateSimulationOptions(DynamoKvSettings settings, ServerLimits limits, Quorum quorum) => new()
    {
        Quorum = quorum,
        Seed = (ulong)settings.Simulation.Seed,
        NodeCount = settings.Simulation.Nodes,
        Speed = settings.Simulation.Speed,
        DataFolder = settings.Simulation.DataFolder,
        MaxRuns = settings.Simulation.MaxRuns,
        MaxRunsOfPage = settings.Simulation.MaxRunsOfPage,
        MaxNodes = settings.Simulation.MaxNodes,
        RunIdleTime = TimeSpan.FromMinutes(settings.Simulation.RunIdleMinutes),
        MaxCatchUp = TimeSpan.FromSeconds(settings.Simulation.MaxCatchUpSeconds),
        MaxLogEntries = limits.MaxLogEntries,
        Retention = new()
        {
            MaxRuns = limits.MaxStoredRuns,
            MaxBytes = (long)limits.MaxStoredMebibytes << 20,
            MaxAge = TimeSpan.FromDays(limits.MaxStoredDays),
        },
        Experiments = new()
        {
            MaxWaiting = limits.MaxWaitingExperiments,
            MaxKept = limits.MaxKeptExperiments,
            MaxParts = limits.MaxExperimentParts,
        },
        StoresInMemory = settings.Storage.Kind == "memory",
    };
}
