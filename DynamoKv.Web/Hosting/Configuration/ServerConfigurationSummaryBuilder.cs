using DynamoKv.Web.Sessions.Hosting;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>Summarizes the server's options for display. Secrets are shown only as set or not set.</summary>
internal static class ServerConfigurationSummaryBuilder
{
    private const string ServerGroup = "Server";
    private const string ClusterGroup = "Cluster";
    private const string LimitsGroup = "Limits";
    private const string SecurityGroup = "Security";

    public static ServerConfigurationSummary Build(ServerOptions options) =>
        new ServerConfigurationSummary([.. DescribeServer(options), .. DescribeCluster(options), .. DescribeLimits(options), .. DescribeSecurity(options)]);

    private static IEnumerable<ServerConfigurationItem> DescribeServer(ServerOptions options) =>
    [
        new(ServerGroup, "Mode", "Server mode", options.Node is null ? "simulation" : "node"),
        new(ServerGroup, "Hosts",
            "Allowed host names in addition to localhost",
            options.AllowedHosts.Count == 0 ? "none" : string.Join(", ", options.AllowedHosts)),
        new(ServerGroup, "Proxy:BasePath", "Base path",
            options.Proxy.BasePath.HasValue ? options.Proxy.BasePath.Value : "none"),
        new(ServerGroup, "Proxy:TrustedAddresses", "Trusted reverse proxies",
            !options.Proxy.TrustedNetworks.IsEmpty ? string.Join(", ", options.Proxy.TrustedNetworks)
            : options.Proxy.UsesFrameworkSwitch ? "any address" : "none"),
        new(
            ServerGroup, "Watching:OtlpEndpoint", "OpenTelemetry collector for metrics and traces",
            options.Telemetry.Endpoint?.GetLeftPart(UriPartial.Authority) ?? "none"),
    ];

    private static IEnumerable<ServerConfigurationItem> DescribeCluster(ServerOptions options) => options.Node is { } node
        ?
        [
            new(ClusterGroup, "Cluster:Name", "Cluster name", node.ClusterName), new(ClusterGroup, "Node:Id", "Node name", node.Id.Value),
            new(ClusterGroup, "Node:Address", "Advertised address", node.Address),
            new(ClusterGroup, "Node:Tokens", "Virtual nodes", FormatInteger(node.Tokens)),
            new(ClusterGroup, "Node:Rack", "Rack", node.Rack ?? "none"), DescribeQuorum(options),
            new(
                ClusterGroup, "Storage:Durability", "Write durability",
                node.DataFolder is null ? "none (in memory only)"
                : node.SyncsEveryCommit ? "full (survives a power failure)" : "normal (survives a process crash)"),
        ]
        :
        [
            DescribeQuorum(options), new(ClusterGroup, "Simulation:Seed", "Seed of the main run", FormatInteger((long)options.Simulation.Seed)),
            new(ClusterGroup, "Simulation:Speed",
                "Initial speed (simulated seconds per second)",
                options.Simulation.Speed.ToString("0.###", CultureInfo.InvariantCulture)),
            new(ClusterGroup, "Storage:Kind",
                "Storage engine for simulated nodes", options.Simulation.StoresInMemory ? "memory" : "sqlite"),
        ];

    private static ServerConfigurationItem DescribeQuorum(ServerOptions options) =>
        new(ClusterGroup, "Quorum",
            "Replication factor and quorums (N, R, W)",
            string.Create(CultureInfo.InvariantCulture, $"{options.Quorum.N}, {options.Quorum.R}, {options.Quorum.W}"));

    private static IEnumerable<ServerConfigurationItem> DescribeLimits(ServerOptions options) =>
    [
        new(LimitsGroup, "Limits:MaxConnections", "Maximum connections", FormatInteger(options.Limits.MaxConnections)),
        new(LimitsGroup, "Limits:MaxCircuits", "Maximum open browser pages", FormatInteger(options.Limits.MaxCircuits)),
        new(LimitsGroup, "Limits:MaxWebSocketReaders", "Maximum WebSocket clients on /ws", FormatInteger(options.Limits.MaxWebSocketReaders)),
        new(LimitsGroup, "Limits:MaxLogEntries", "Maximum events in a run's event log", FormatInteger(options.Simulation.MaxLogEntries)),
        new(LimitsGroup, "Simulation:MaxRuns", "Maximum runs in addition to the main run", FormatInteger(options.Simulation.MaxRuns)),
        new(LimitsGroup, "Simulation:MaxRunsOfPage", "Maximum runs opened by one page", FormatInteger(options.Simulation.MaxRunsOfPage)),
        new(LimitsGroup, "Simulation:MaxNodes", "Maximum nodes in an interactive scenario", FormatInteger(options.Simulation.MaxNodes)),
        new(LimitsGroup, "Simulation:RunIdleMinutes",
            "Idle timeout for runs (minutes)", FormatInteger((long)options.Simulation.RunIdleTime.TotalMinutes)),
        new(LimitsGroup, "Simulation:MaxCatchUpSeconds", "Maximum time simulated between two API requests (seconds)",
            FormatInteger((long)options.Simulation.MaxCatchUp.TotalSeconds)),
        new(LimitsGroup, "Limits:MaxClasses", "Maximum concurrent classes", FormatInteger(options.Classes.MaxClasses)),
        new(LimitsGroup, "Limits:MaxClassMembers", "Maximum students per class", FormatInteger(options.Classes.MaxMembers)),
        new(LimitsGroup, "Limits:MaxClassRuns", "Maximum student runs per class", FormatInteger(options.Classes.MaxStudentRuns)),
        new(LimitsGroup, "Limits:ClassIdleMinutes",
            "Idle timeout for classes (minutes)", FormatInteger((long)options.Classes.IdleTimeout.TotalMinutes)),
        new(LimitsGroup, "Limits:ClassRetentionDays",
            "Retention of classes (days)", FormatInteger((long)options.Classes.Retention.TotalDays)),
        new(LimitsGroup, "", "Maximum request line length (bytes)", FormatInteger(ServerLimits.MaxRequestLineBytes)),
        new(LimitsGroup, "", "Maximum total size of request headers (bytes)", FormatInteger(ServerLimits.MaxHeaderBytes)),
    ];

    private static IEnumerable<ServerConfigurationItem> DescribeSecurity(ServerOptions options)
    {
        yield return new(
            SecurityGroup, "Security:Tokens", "API authentication",
            options.Tokens.IsAuthenticationDisabled ? "disabled (no access tokens are configured)" : "access token required");
        yield return new(
            SecurityGroup, "Security:FrameAncestors", "Sites that may embed the pages",
            options.FrameAncestors.Count == 0 ? "none" : string.Join(", ", options.FrameAncestors));
        yield return new(
            SecurityGroup, "Security:AllowedOrigins", "Sites that may call the data API",
            options.AllowedOrigins.Count == 0 ? "none" : string.Join(", ", options.AllowedOrigins));
        yield return new(
            SecurityGroup, "Security:TeacherPassword", "Teacher password",
            options.TeacherPassword.IsSet ? "set (hidden)" : "not set");
        if (options.Node is { } node)
        {
            yield return new(
                SecurityGroup, "Security:ClusterSecret", "Cluster secret", node.Security.ClusterSecret is null ? "not set" : "set (hidden)");
            yield return new(SecurityGroup, "Node:EnableChaos", "Fault injection", node.IsChaosEnabled ? "enabled" : "disabled");
        }
    }
}
