// Validated settings for a real node, including its security settings.
using System.Net;
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Web.Live.Overload;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>Validated settings for a real node.</summary>
/// <param name="Address">The address that other nodes use to reach this node.</param>
/// <param name="Tokens">The number of virtual nodes on the ring.</param>
/// <param name="Rack">The node's failure domain, or null if unknown.</param>
internal sealed record NodeSettings(NodeId Id, string Address, int Tokens, string? Rack)
{
    /// <summary>The cluster name. Nodes from a different cluster are rejected.</summary>
    public string ClusterName { get; init; } = DefaultClusterName;

    /// <summary>The value of --tokens, or null if the option is not set.</summary>
    public int? DeclaredTokens { get; init; }

    /// <summary>The value of --rack, or null if the option is not set.</summary>
    public string? DeclaredRack { get; init; }

    public IPEndPoint NodeEndpoint { get; init; } = new(IPAddress.Loopback, 0);

    /// <summary>The host name that other nodes use to reach this machine, or null to use the endpoint's IP.</summary>
    public string? NodeHost { get; init; }

    /// <summary>The addresses of the seed nodes, excluding this node's own address.</summary>
    public ImmutableArray<string> Seeds { get; init; } = [];

    /// <summary>Whether the node sends a join request to a seed node.</summary>
    public bool CanJoin { get; init; } = true;

    /// <summary>The node host options, including resource limits and the founding members.</summary>
    public NodeHostOptions HostOptions { get; init; } = NodeHostOptions.Default;

    /// <summary>The upper bounds on the client work that the node starts.</summary>
    internal WorkBounds WorkBounds { get; init; } = new();

    public NodeOptions NodeOptions { get; init; } = NodeOptions.AllFeatures;

    /// <summary>The parent of the per-node data folders, or null to store data in memory only.</summary>
    public string? DataFolder { get; init; }

    /// <summary>This node's data folder, or null if data is stored in memory only.</summary>
    public string? NodeFolder => DataFolder is null ? null : Path.Combine(DataFolder, Id.Value);

    /// <summary>Whether every commit waits for an fsync.</summary>
    public bool SyncsEveryCommit { get; init; } = true;

    /// <summary>The rows that the memtable holds before it is flushed, or null to follow the memory budget.</summary>
    public int? MemtableRows { get; init; }

    /// <summary>Whether the node keeps a reserve of disk space and a ballast file.</summary>
    internal bool ReservesSpace { get; init; } = true;

    internal MemoryBudget Memory { get; init; } = MemoryBudget.CreateDefault(MemoryBudget.AvailableBytes);

    public SqliteStoreOptions SqliteOptions => Memory.ApplyTo(
        new() { Durability = SyncsEveryCommit ? SqliteDurability.Full : SqliteDurability.Normal }, MemtableRows);

    /// <summary>Whether the process exits when its standard input closes, as the 'cluster' command requires.</summary>
    public bool StopsWithParent { get; init; }

    /// <summary>True if every member starts without data, so the first replica rebuild has nothing to restore.</summary>
    public bool IsClusterNew { get; init; }

    public bool IsChaosEnabled { get; init; }

    /// <summary>The addresses of the other founders, and of the seeds that the node may contact.</summary>
    public IEnumerable<string> ContactAddresses => HostOptions.Founders
        .Where(founder => founder.Member.Id != Id).Select(founder => founder.Address).Union(CanJoin ? Seeds : []);

    public NodeSecurity Security { get; init; } = new(null, false);

    public const string DefaultClusterName = "dynamokv";

    public JoinRequest JoinRequest => new(Id.Value, Address, Tokens, Rack);

    /// <summary>Returns the default data folder, "DynamoKv/nodes" in the user's local application data.</summary>
    public static string GetDefaultDataFolder()
    {
        var local = Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify);
        return Path.Combine(string.IsNullOrEmpty(local) ? Path.GetTempPath() : local, "DynamoKv", "nodes");
    }
}

/// <summary>The settings that authenticate and encrypt traffic between nodes.</summary>
/// <param name="ClusterSecret">The shared secret that authenticates members, or null if there is none.</param>
/// <param name="IsInsecure">Whether the operator has explicitly allowed running without authentication.</param>
internal sealed record NodeSecurity(string? ClusterSecret, bool IsInsecure)
{
    /// <summary>The previous cluster secret during a secret rotation, and null otherwise.</summary>
    public string? PreviousClusterSecret { get; init; }

    /// <summary>The TLS certificates for traffic between nodes, or null if that traffic is unencrypted.</summary>
    public NodeCertificates? Certificates { get; init; }

    /// <summary>Reports whether a cluster secret is set, without revealing it.</summary>
    public override string ToString() =>
        $"cluster secret {(ClusterSecret is null ? "absent" : "present")}, insecure: {IsInsecure}";
}
