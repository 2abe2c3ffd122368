// The options classes for the "DynamoKv" configuration section. Each settable property is a setting, with its default
// as the initializer and its valid range as an attribute. appsettings.json describes the settings.
using System.ComponentModel.DataAnnotations;
using System.Net;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>The raw configuration settings. <see cref="OptionsReader"/> converts them to server options.</summary>
internal sealed class DynamoKvSettings
{
    [AllowedValues("simulation", "node")] public string Mode { get; init; } = "simulation";
    public string? Hosts { get; init; }
    public string? Class { get; init; }
    public ProxySection Proxy { get; init; } = new();
    public QuorumSection Quorum { get; init; } = new();
    public SimulationSection Simulation { get; init; } = new();
    public ServerLimits Limits { get; init; } = new();
    public NodeSection Node { get; init; } = new();
    public ClusterSection Cluster { get; init; } = new();
    public ReplicationSection Replication { get; init; } = new();
    public StorageSection Storage { get; init; } = new();
    public SecuritySection Security { get; init; } = new();
    public TelemetrySection Watching { get; init; } = new();

    public bool IsNode => Mode == "node";
    private int MaxReplicas => IsNode ? 16 : Math.Clamp(Simulation.Nodes, 5, 16);

    /// <summary>Returns the valid range if the setting's maximum depends on other settings, or else null.</summary>
    public RangeAttribute? GetDependentRange(string path) => path switch
    {
        "DynamoKv:Simulation:Nodes" when Simulation.Nodes != CartsScenario.DefaultNodeCount =>
            new(1, Math.Max(1, Simulation.MaxNodes)),
        "DynamoKv:Quorum:N" => new(1, MaxReplicas),
        "DynamoKv:Quorum:R" or "DynamoKv:Quorum:W" => new(1, Quorum.N >= 1 ? Quorum.N : MaxReplicas),
        _ => null,
    };
}

/// <summary>The reverse proxy settings. TrustedAddresses is a list of IP addresses and networks.</summary>
internal sealed record ProxySection(string? BasePath = null, string? TrustedAddresses = null);

/// <summary>The replication factor and the quorums. R and W default to 2, or to 1 if N is 1.</summary>
internal sealed record QuorumSection(int N = 3, int? R = null, int? W = null);

/// <summary>The simulator's settings.</summary>
internal sealed class SimulationSection
{
    [Range(typeof(long), "0", "9223372036854775807")] public long Seed { get; init; } = 42;
    [Range(SimulationOptions.MinSpeed, SimulationOptions.MaxSpeed)]
    public double Speed { get; init; } = SimulationOptions.DefaultSpeed;
    [Range(1, 1_000)] public int Nodes { get; init; } = CartsScenario.DefaultNodeCount;
    public string? DataFolder { get; init; }
    [Range(1, 1_000)] public int MaxRuns { get; init; } = 400;
    [Range(1, 1_000)] public int MaxRunsOfPage { get; init; } = 4;
    [Range(1, 1_000)] public int MaxNodes { get; init; } = 100;
    [Range(0.1, 1_440)] public double RunIdleMinutes { get; init; } = 30;
    [Range(0, 3_600)] public int MaxCatchUpSeconds { get; init; } = 60;
}

/// <summary>A real node's identity and addresses.</summary>
internal sealed class NodeSection
{
    public string? Id { get; init; }
    public string? Address { get; init; }
    [Range(0, IPEndPoint.MaxPort)] public int? NodePort { get; init; }
    [Range(1, RingMember.MaxTokens)] public int? Tokens { get; init; }
    public string? Rack { get; init; }
    public bool StopsWithParent { get; init; }
    public bool EnableChaos { get; init; }
    public bool DeletedKeysMayReturn { get; init; }
}

/// <summary>The cluster that a real node creates or joins. Seeds and Founders are comma-separated lists.</summary>
internal sealed record ClusterSection(
    string Name = NodeSettings.DefaultClusterName, string Seeds = "", string Founders = "", bool Join = true);

/// <summary>The node storage settings.</summary>
internal sealed class StorageSection
{
    [AllowedValues("sqlite", "memory")] public string Kind { get; init; } = "sqlite";
    public string? Folder { get; init; }
    [AllowedValues("full", "normal")] public string Durability { get; init; } = "full";
    [Range(1_000, 1_000_000)] public int? MemtableRows { get; init; }
    public string? Memory { get; init; }
}

/// <summary>Node and client credentials. Not a record, whose ToString would print the secrets.</summary>
internal sealed class SecuritySection
{
    [MinLength(16)] public string? ClusterSecret { get; init; }
    [MinLength(16)] public string? PreviousClusterSecret { get; init; }
    [MinLength(16)] public string? TeacherPassword { get; init; }
    public bool Insecure { get; init; }
    public string? NodeCertificate { get; init; }
    public string? NodeKey { get; init; }
    public string? NodeAuthority { get; init; }
    public string? FrameAncestors { get; init; }
    public List<TokenSection> Tokens { get; init; } = [];
}

/// <summary>One access token. Scopes is a comma-separated list.</summary>
internal sealed record TokenSection(string? Name = null, string? Sha256 = null, string? Scopes = null);

/// <summary>The settings for exporting metrics and traces.</summary>
internal sealed record TelemetrySection(string? OtlpEndpoint = null);
