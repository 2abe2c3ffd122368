// The options classes for the "DynamoKv" configuration section. Each settable property is a setting, with its default
// as the initializer and its valid range as an attribute. docs/reference/settings.md is generated from the summaries.
// If the default is computed later, end the summary with "Default: ...".
using System.ComponentModel.DataAnnotations;
using System.Net;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>The raw configuration settings. <see cref="OptionsReader"/> converts them to server options.</summary>
internal sealed class DynamoKvSettings
{
    /// <summary>Whether the server is the simulator or a real node. The 'node' command sets it.</summary>
    [AllowedValues("simulation", "node")] public string Mode { get; init; } = "simulation";

    /// <summary>Additional host names to accept in the Host header, separated by ';'. Wildcards work.</summary>
    public string? Hosts { get; init; }

    /// <summary>This computer's address, at which the simulator serves a class.</summary>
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

/// <summary>The reverse proxy settings.</summary>
/// <param name="BasePath">Public path prefix, such as '/kv'.</param>
/// <param name="TrustedAddresses">
/// IP addresses or networks of the proxies whose forwarded headers apply, separated by ';'.
/// </param>
internal sealed record ProxySection(string? BasePath = null, string? TrustedAddresses = null);

/// <summary>The replication factor and the quorums of a new cluster.</summary>
/// <param name="N">
/// Replication factor of a new cluster, from 1 to 16. The simulator allows more than 5 only with that many nodes.
/// To change N, R or W in an existing cluster, use 'admin quorum'.
/// </param>
/// <param name="R">Read quorum, from 1 to N. Default: 2, or 1 if N is 1.</param>
/// <param name="W">Write quorum, from 1 to N. Default: 2, or 1 if N is 1.</param>
internal sealed record QuorumSection(int N = 3, int? R = null, int? W = null);

/// <summary>The simulator's settings.</summary>
internal sealed class SimulationSection
{
    /// <summary>Seed of the main run, and the default seed of other runs.</summary>
    [Range(typeof(long), "0", "9223372036854775807")] public long Seed { get; init; } = 42;

    /// <summary>Initial speed, in simulated seconds per real second.</summary>
    [Range(SimulationOptions.MinSpeed, SimulationOptions.MaxSpeed)]
    public double Speed { get; init; } = SimulationOptions.DefaultSpeed;

    /// <summary>Number of nodes in the default run, up to 'MaxNodes'.</summary>
    [Range(1, 1_000)] public int Nodes { get; init; } = CartsScenario.DefaultNodeCount;

    /// <summary>Data folder. Default: a folder in the user's local application data folder.</summary>
    public string? DataFolder { get; init; }

    /// <summary>Maximum number of open runs, excluding the main run.</summary>
    [Range(1, 10_000)] public int MaxRuns { get; init; } = 1_000;

    /// <summary>Maximum number of runs that one page keeps open.</summary>
    [Range(1, 1_000)] public int MaxRunsOfPage { get; init; } = 4;

    /// <summary>Maximum number of nodes in an interactive run.</summary>
    [Range(1, 1_000)] public int MaxNodes { get; init; } = 100;

    /// <summary>Time without viewers or requests after which a user's run closes.</summary>
    [Range(0.1, 1_440)] public double RunIdleMinutes { get; init; } = 30;

    /// <summary>Maximum idle time that the main run simulates before an API request. It skips the rest.</summary>
    [Range(0, 3_600)] public int MaxCatchUpSeconds { get; init; } = 60;
}

/// <summary>A real node's identity and addresses.</summary>
internal sealed class NodeSection
{
    /// <summary>Node name, which a real node must have. Default: the 'NODE_ID' environment variable.</summary>
    public string? Id { get; init; }

    /// <summary>URL that other nodes use to reach this node. Default: the address that it listens on.</summary>
    public string? Address { get; init; }

    /// <summary>Port for node-to-node traffic. Default: the HTTP port plus 1000.</summary>
    [Range(0, IPEndPoint.MaxPort)] public int? NodePort { get; init; }

    /// <summary>Number of tokens (virtual nodes) on the ring. Default: as in 'Founders', or 150.</summary>
    [Range(1, RingMember.MaxTokens)] public int? Tokens { get; init; }

    /// <summary>Name of the node's rack (failure domain). Default: as in 'Founders', or none.</summary>
    public string? Rack { get; init; }

    /// <summary>Stop when the parent process exits. The 'cluster' command sets it for its nodes.</summary>
    public bool StopsWithParent { get; init; }

    /// <summary>Do not log the first replica rebuild. The 'cluster' command sets it if no node has data yet.</summary>
    public bool IsClusterNew { get; init; }

    /// <summary>Allow fault injection by clients that have the 'chaos' scope.</summary>
    public bool EnableChaos { get; init; }

    /// <summary>After a disk rollback or a rejoin, skip the check for deleted values, which may then return.</summary>
    public bool DeletedKeysMayReturn { get; init; }
}

/// <summary>The cluster that a real node creates or joins.</summary>
/// <param name="Name">Cluster name, which must be the same on all members.</param>
/// <param name="Seeds">Comma-separated URLs of existing members to join through.</param>
/// <param name="Founders">All initial members of a new cluster, as comma-separated 'name=URL' pairs.</param>
/// <param name="Join">If false, the node waits for an administrator to add it to a cluster.</param>
internal sealed record ClusterSection(
    string Name = NodeSettings.DefaultClusterName, string Seeds = "", string Founders = "", bool Join = true);

/// <summary>The node storage settings.</summary>
internal sealed class StorageSection
{
    /// <summary>Where data is stored. With 'memory', it is lost when the process stops.</summary>
    [AllowedValues("sqlite", "memory")] public string Kind { get; init; } = "sqlite";

    /// <summary>
    /// A real node's data folder. Default: 'DynamoKv/nodes' in the user's local application data folder.
    /// </summary>
    public string? Folder { get; init; }

    /// <summary>
    /// With 'full', acknowledged writes survive a power failure. With 'normal', they survive only a process crash.
    /// </summary>
    [AllowedValues("full", "normal")] public string Durability { get; init; } = "full";

    /// <summary>Number of rows after which a memtable is flushed. Default: derived from 'Memory'.</summary>
    [Range(1_000, 1_000_000)] public int? MemtableRows { get; init; }

    /// <summary>
    /// A real node's memory budget, from 256MiB. More than 2GiB has no further effect. In a container, 75% of its
    /// limit counts as available.
    /// Default: an eighth of the available memory, from 384MiB to 1GiB.
    /// </summary>
    public string? Memory { get; init; }

    /// <summary>Stop storing new values just before the disk is full, and keep a ballast file.</summary>
    public bool ReserveSpace { get; init; } = true;
}

/// <summary>Node and client credentials. Not a record, whose ToString would print the secrets.</summary>
internal sealed class SecuritySection
{
    /// <summary>Shared secret with which members authenticate each other.</summary>
    [MinLength(16)] public string? ClusterSecret { get; init; }

    /// <summary>A second secret that is accepted while the cluster secret is being rotated.</summary>
    [MinLength(16)] public string? PreviousClusterSecret { get; init; }

    /// <summary>Password that identifies a teacher. Default: none, but --class creates one.</summary>
    [MinLength(16)] public string? TeacherPassword { get; init; }

    /// <summary>
    /// Allow a real node to use non-loopback addresses, remote host names or a proxy without authentication or TLS.
    /// </summary>
    public bool Insecure { get; init; }

    /// <summary>
    /// Allow a real node to use non-loopback addresses without TLS, behind a TLS proxy or on a private network.
    /// </summary>
    public bool AllowPlaintext { get; init; }

    /// <summary>Certificate for TLS between nodes, followed by any intermediates, as PEM text or a file path.</summary>
    public string? NodeCertificate { get; init; }

    /// <summary>Private key of 'NodeCertificate', as PEM text or a file path.</summary>
    public string? NodeKey { get; init; }

    /// <summary>Root CAs that nodes trust, and optionally the only intermediates to accept, as PEM text or a file path. Default: 'NodeCertificate'.</summary>
    public string? NodeAuthority { get; init; }

    /// <summary>Origins that may embed the pages in a frame, separated by ';'.</summary>
    public string? FrameAncestors { get; init; }

    /// <summary>Origins whose pages may call the data API (CORS), separated by ';'. Wildcards are refused.</summary>
    public string? AllowedOrigins { get; init; }

    public List<TokenSection> Tokens { get; init; } = [];
}

/// <summary>One access token.</summary>
/// <param name="Name">Name of an access token. Tokens can use any index from 0 to 99. Default: 'token 0'.</param>
/// <param name="Sha256">SHA-256 hash of the token, in hexadecimal.</param>
/// <param name="Scopes">Comma-separated scopes: 'read', 'write', 'admin', 'chaos' or 'metrics'.</param>
internal sealed record TokenSection(string? Name = null, string? Sha256 = null, string? Scopes = null);

/// <summary>The settings for exporting metrics and traces.</summary>
/// <param name="OtlpEndpoint">
/// URL of an OpenTelemetry collector. Default: the 'OTEL_EXPORTER_OTLP_ENDPOINT' environment variable, or none.
/// </param>
internal sealed record TelemetrySection(string? OtlpEndpoint = null);
