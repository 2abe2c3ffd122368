namespace DynamoKv.Web.Hosting;

/// <summary>A switch of a verb.</summary>
/// <param name="Name">With its dashes: "--id".</param>
/// <param name="Setting">The configuration key that it sets.</param>
/// <param name="Help">What it means, for --help.</param>
/// <param name="Flag">The value that it stands for by itself; null: the value follows.</param>
internal sealed record CommandSwitch(string Name, string Setting, string Help, string? Flag = null)
{
    private const string Section = ServerOptions.Section + ":";
    private const string DurabilityHelp =
        "'full': acknowledged writes survive a power failure. 'normal': they survive a process crash but not a power failure. Default: full.";

    private const string ChaosHelp =
        "Allow fault injection by clients that have the 'chaos' scope. Injected faults expire automatically.";

    /// <summary>What people call it who come from other systems: refused with the right name.</summary>
    public IReadOnlyList<string> OtherNames { get; init; } = [];

    /// <summary>The switch of a name, or of one that other systems have for it; null: there is none.</summary>
    public static CommandSwitch? Find(IEnumerable<CommandSwitch> switches, string name) =>
        switches.FirstOrDefault(one => one.Name == name) ?? switches.FirstOrDefault(one => one.OtherNames.Contains(name, StringComparer.OrdinalIgnoreCase));

    /// <summary>Those of "node".</summary>
    public static IReadOnlyList<CommandSwitch> OfNode { get; } =
    [
        new("--id", Section + "Node:Id",
            "Node name, made of lowercase letters, digits and hyphens. "
            + "Required unless the NODE_ID environment variable is set.")
        {
            OtherNames = ["--node-id", "--node", "--node-name"],
        },
        new("--port", CommandLine.PortKey,
            "HTTP port to listen on, on localhost only. Default: the PORT environment variable, or 8080.")
        {
            OtherNames = ["--http-port", "--listen-port"],
        },
        new("--listen", CommandLine.ListenKey,
            "URL to listen on instead of --port, such as http://10.0.0.1:8081. "
            + "The node also listens for node-to-node traffic on this host.")
        {
            OtherNames = ["--bind", "--bind-address"],
        },
        new("--node-port", Section + "Node:NodePort", "Port for node-to-node traffic. Default: the HTTP port plus 1000.")
        {
            OtherNames = ["--peer-port", "--gossip-port", "--cluster-port"],
        },
        new("--seeds", Section + "Cluster:Seeds",
            "Comma-separated URLs of existing members to join through, such "
            + "as http://127.0.0.1:8081. Default: none (create a new cluster).")
        {
            OtherNames = ["--seed-node", "--seed-nodes", "--peers", "--join", "--contact-points"],
        },
        new("--founders", Section + "Cluster:Founders",
            "List of all initial members of a new cluster, such as node-1=http://127.0.0.1:8081,node-2=http://127.0.0.1:8082."),
        new("--no-join", Section + "Cluster:Join",
            "Do not create a cluster or contact seeds. Wait for an administrator to add this node.", "false"),
        new("--address", Section + "Node:Address",
            "URL that other nodes use to reach this node. Default: the address that the node listens on.")
        {
            OtherNames = ["--advertise", "--advertise-address", "--host"],
        },
        new("--data", Section + "Storage:Folder",
            "Data folder. The database is stored in <folder>/<id>/replica.db. "
            + "Default: DynamoKv/nodes in the user's local application data folder.")
        {
            OtherNames = ["--data-dir", "--data-folder", "--data-path"],
        },
        new("--durability", Section + "Storage:Durability", DurabilityHelp),
        new("--tokens", Section + "Node:Tokens",
            "Number of tokens (virtual nodes) on the ring, which determines this node's share of the keys. Default: 150.")
        {
            OtherNames = ["--vnodes", "--num-tokens"],
        },
        new("--rack", Section + "Node:Rack", "Name of the rack (failure domain) that this node is in. Default: none."),
        new("--enable-chaos", Section + "Node:EnableChaos", ChaosHelp, "true"),
        new("--insecure", Section + "Security:Insecure",
            "Allow the node to use non-loopback addresses without authentication (no cluster secret or access tokens).", "true"),
    ];

    /// <summary>Those of "cluster"; every other one is handed on to the nodes.</summary>
    public static IReadOnlyList<CommandSwitch> OfCluster { get; } =
    [
        new("--nodes", "nodes", "Number of nodes to start, from 1 to 20. Default: 3.")
        {
            OtherNames = ["--count", "--size"],
        },
        new("--port", CommandLine.PortKey, "HTTP port of the first node. The other nodes use consecutive ports. Default: 8081."),
        new(
            "--node-port", Section + "Node:NodePort",
            "Node-to-node port of the first node. The other nodes use consecutive ports. Default: the HTTP port plus 1000.")
        {
            OtherNames = ["--peer-port", "--gossip-port", "--cluster-port"],
        },
        new("--data", Section + "Storage:Folder",
            "Data folder. Each node's database is stored in <folder>/<id>/replica.db. "
            + "Default: DynamoKv/nodes in the user's local application data folder."),
        new("--durability", Section + "Storage:Durability", DurabilityHelp),
        new("--enable-chaos", Section + "Node:EnableChaos", ChaosHelp, "true"),
    ];
}
