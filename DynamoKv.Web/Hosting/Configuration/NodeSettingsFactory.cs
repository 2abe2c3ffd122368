using System.Net;
using System.Text.RegularExpressions;
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Cli;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>Builds a real node's settings. In simulation mode, they are optional but still validated.</summary>
internal static partial class NodeSettingsFactory
{
    public static NodeSettings Create(DynamoKvSettings settings, IConfiguration configuration, Quorum quorum)
    {
        var (node, cluster, storage, security) = (settings.Node, settings.Cluster, settings.Storage, settings.Security);
        var id = ParseId(node.Id ?? configuration[CommandLine.NodeIdVariable], settings.IsNode);
        var founders = ParseFounders(cluster.Founders, id);
        var address = node.Address is { } text
            ? Normalize(text) ?? throw CreateInvalidValueError("Node:Address", text, "a URL such as http://10.0.0.5:8081")
            : founders.FirstOrDefault(candidate => candidate.Member.Id == id)?.Address ?? ServerAddress.GetAdvertisedAddress(configuration);
        ImmutableArray<string> seeds = [.. Split(cluster.Seeds).Select(ParseSeed).Except([address])];
        var createsOwnCluster = founders.IsEmpty && seeds.IsEmpty && cluster.Join;
        var result = new NodeSettings(id, address, node.Tokens, node.Rack)
        {
            ClusterName = cluster.Name,
            NodeEndpoint = GetPeerEndpoint(address, node.NodePort),
            NodeHost = new Uri(address).Host,
            Seeds = seeds,
            CanJoin = cluster.Join,
            HostOptions = new NodeHostOptions
            {
                MaxWaitingRequests = settings.Limits.MaxWaitingRequests,
                MaxWaitingMessages = settings.Limits.MaxWaitingMessages,
                MaxOpenRequests = settings.Limits.MaxOpenRequests,
                Founders = createsOwnCluster ? [new(new RingMember(id, node.Tokens, node.Rack), address)] : founders,
            },
            NodeOptions = NodeOptions.AllFeatures with
            {
                Quorum = quorum,
                Reaping = ReapingOptions.OfRealNode,
                // The founding members serve as gossip seeds, so that the cluster reconnects after a partition.
                Gossip = NodeOptions.AllFeatures.Gossip! with { Seeds = [.. founders.Select(candidate => candidate.Member.Id)] },
            },
            DataFolder = storage.Kind == "memory" ? null : storage.Folder ?? NodeSettings.GetDefaultDataFolder(),
            SyncsEveryCommit = storage.Durability == "full",
            MemtableRows = storage.MemtableRows,
            StopsWithParent = node.StopsWithParent,
            IsChaosEnabled = node.EnableChaos,
            Security = new NodeSecurity(security.ClusterSecret, security.Insecure)
            {
                PreviousClusterSecret = security.PreviousClusterSecret,
                Certificates = NodeCertificateReader.Read(security),
            },
        };
        var problem = !settings.IsNode ? null : FindPortConflict(result.NodeEndpoint.Port, configuration)
            ?? NodeSecurityValidator.Validate(result, hasTokens: security.Tokens.Count > 0, founders, configuration);
        return problem is null ? result : throw new SettingException(problem);
    }

    private static string? FindPortConflict(int port, IConfiguration configuration) =>
        port == 0 || port != new Uri(ServerAddress.GetAdvertisedAddress(configuration)).Port ? null
        : $"Port {port} cannot be used for both clients (--port) and other nodes (--node-port). "
            + "Omit --node-port or choose a different port.";

    private static NodeId ParseId(string? text, bool isRequired) => text switch
    {
        null or "" when isRequired => throw new SettingException(
            "A node name is required. Use --id (for example, --id node-1) or set the NODE_ID environment variable."),
        null or "" => new NodeId("node"),
        _ when IdPattern().IsMatch(text) => new NodeId(text),
        _ => throw new SettingException($"Invalid node ID '{text}'. A node ID must consist of 1 to 63 lowercase "
            + "letters, digits or hyphens, and cannot start with a hyphen."),
    };

    private static ImmutableArray<Founder> ParseFounders(string list, NodeId self)
    {
        var founders = Split(list).Select(ParseFounder).ToImmutableArray();
        var ids = founders.Select(founder => founder.Member.Id).ToList();
        if (Split(list).Where((_, index) => ids.IndexOf(ids[index]) < index).FirstOrDefault() is { } duplicate)
        {
            throw CreateInvalidValueError("Cluster:Founders", duplicate, "a list in which each node appears only once");
        }

        return ids is [] || ids.Contains(self) ? founders : throw new SettingException(
            $"Node {self} is not one of the founders ({string.Join(", ", ids)}). "
            + "To join their cluster, use --seeds instead of --founders.");
    }

    private static Founder ParseFounder(string text) =>
        text.Split('=', 2) is [var id, var url] && IdPattern().IsMatch(id) && Normalize(url) is { } address
            ? new Founder(new RingMember(new NodeId(id)), address)
            : throw CreateInvalidValueError("Cluster:Founders", text,
                "a list such as node-1=http://127.0.0.1:8081,node-2=http://127.0.0.1:8082");

    private static string ParseSeed(string text) =>
        Normalize(text) ?? throw CreateInvalidValueError("Cluster:Seeds", text, "a list such as http://127.0.0.1:8081");

    // By default, the node-to-node port is at a fixed offset from the HTTP port.
    private static IPEndPoint GetPeerEndpoint(string address, int? port)
    {
        var url = new Uri(address);
        var offsetPort = url.Port + NodeAddress.PortDistance;
        var host = !NodeSecurityValidator.IsLoopback(address) ? IPAddress.Any
            : IPAddress.TryParse(url.Host.Trim('[', ']'), out var parsed) ? parsed : IPAddress.Loopback;
        return new IPEndPoint(host, port ?? (url.Port == 0 || offsetPort > IPEndPoint.MaxPort ? 0 : offsetPort));
    }

    private static string[] Split(string list) =>
        list.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    private static string? Normalize(string text) => NodeAddress.TryNormalize(text, out var address) ? address : null;

    private static SettingException CreateInvalidValueError(string name, string text, string expected) =>
        new(SettingsBinder.FormatInvalidValue($"{ServerOptions.SectionName}:{name}", text, expected));

    [GeneratedRegex("^[a-z0-9][a-z0-9-]{0,62}$")]
    private static partial Regex IdPattern();
}
