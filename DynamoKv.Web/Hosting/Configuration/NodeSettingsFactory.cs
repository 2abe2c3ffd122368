using System.Text.RegularExpressions;
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Cli;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>Builds a real node's settings. In simulation mode, they are optional but still validated.</summary>
internal static partial class NodeSettingsFactory
{
    public static NodeSettings Create(
        DynamoKvSettings settings, IConfiguration configuration, Quorum quorum, bool isMoved)
    {
        var id = ParseId(settings.Node.Id ?? configuration[CommandLine.NodeIdVariable], settings.IsNode);
        var founders = FounderList.Parse(Split(settings.Cluster.Founders), id);
        var address = settings.Node.Address is { } text
            ? Normalize(text) ?? throw CreateInvalidValueError("Node:Address", text, "a URL such as https://10.0.0.5:8081")
            : founders.FirstOrDefault(founder => founder.Member.Id == id) is { } listed && settings.IsNode
                ? NodeAddressRules.ChooseFounderAddress(listed.Address, configuration)
                : ServerAddress.GetAdvertisedAddress(configuration);
        var location = new NodeLocation(
            id, address, [.. ServerAddress.GetListenAddresses(configuration)], founders,
            [.. Split(settings.Cluster.Seeds).Select(ParseSeed)])
        {
            IsMoved = isMoved,
        };
        var result = Create(settings, location, ReplicationSection.Defaults with
        {
            Quorum = quorum,
            // The founding members serve as gossip seeds, so that the cluster reconnects after a partition.
            Gossip = new GossipOptions { Seeds = [.. founders.Select(founder => founder.Member.Id)] },
        });
        var problem = !settings.IsNode ? null : FindPortConflict(result.NodeEndpoint.Port, configuration)
            ?? NodeSecurityValidator.Validate(settings.Security, location)
            ?? (settings.Node.Address is null ? NodeAddressRules.FindUnservedAddress(address, configuration) : null);
        return problem is null ? result : throw new SettingException(problem);
    }

    /// <summary>Builds the settings of every real node, whether an operator or a scenario starts it.</summary>
    /// <param name="protocol">Supplies the protocol options that have no setting.</param>
    public static NodeSettings Create(DynamoKvSettings settings, NodeLocation location, NodeOptions protocol)
    {
        var (node, cluster, storage, security) = (settings.Node, settings.Cluster, settings.Storage, settings.Security);
        var (id, address, listenAddresses, listed, allSeeds) = location;
        var declared = listed.FirstOrDefault(founder => founder.Member.Id == id)?.Member ?? new RingMember(id);
        var own = new RingMember(id, node.Tokens ?? declared.Tokens, node.Rack ?? declared.Rack);
        ImmutableArray<string> seeds = [.. allSeeds.Except([address])];
        var isSoleFounder = listed.Length == 1 || (listed.IsEmpty && seeds.IsEmpty && cluster.Join);
        var founders = isSoleFounder ? [new(own, address)] : listed;
        return new NodeSettings(id, address, own.Tokens, own.Rack)
        {
            ClusterName = cluster.Name,
            DeclaredTokens = node.Tokens,
            DeclaredRack = node.Rack,
            NodeEndpoint = NodeAddressRules.GetPeerEndpoint(address, node.NodePort, listenAddresses),
            NodeHost = new Uri(address).Host,
            Seeds = seeds,
            CanJoin = cluster.Join,
            HostOptions = new NodeHostOptions
            {
                MaxWaitingRequests = settings.Limits.MaxWaitingRequests,
                MaxWaitingMessages = settings.Limits.MaxWaitingMessages,
                MaxOpenRequests = settings.Limits.MaxOpenRequests,
                Founders = founders,
                DeletedKeysMayReturn = node.DeletedKeysMayReturn,
                ValidateFounders = () =>
                {
                    FounderList.RequireClusterChoice(own, location, cluster.Join);
                    FounderList.RequireDeclared(own, founders);
                },
                Address = NodeAddressRules.IsSpecific(address) ? address : "",
                MoveGuard = new(address, location.IsMoved),
                Contacts = new([.. allSeeds, .. listed.Select(founder => $"{founder.Member.Id}={founder.Address}")]),
            },
            WorkBounds = settings.Limits.WorkBounds,
            NodeOptions = settings.Replication.ApplyTo(protocol),
            DataFolder = storage.Kind == "memory" ? null : storage.Folder ?? NodeSettings.GetDefaultDataFolder(),
            SyncsEveryCommit = storage.Durability == "full",
            MemtableRows = storage.MemtableRows,
            ReservesSpace = storage.ReserveSpace,
            Memory = storage.Memory is { } size
                ? MemoryBudget.Parse(size)
                : MemoryBudget.CreateDefault(MemoryBudget.AvailableBytes),
            StopsWithParent = node.StopsWithParent,
            IsClusterNew = node.IsClusterNew,
            IsChaosEnabled = node.EnableChaos,
            Security = new NodeSecurity(security.ClusterSecret, security.Insecure)
            {
                PreviousClusterSecret = security.PreviousClusterSecret,
                Certificates = NodeCertificateReader.Read(security),
            },
        };
    }

    public static bool IsValidId(string text) => IdPattern().IsMatch(text);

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

    private static string ParseSeed(string text) =>
        Normalize(text) ?? throw CreateInvalidValueError("Cluster:Seeds", text, "a list such as http://127.0.0.1:8081");

    private static string[] Split(string list) =>
        list.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    private static string? Normalize(string text) => NodeAddress.TryNormalize(text, out var address) ? address : null;

    private static SettingException CreateInvalidValueError(string name, string text, string expected) =>
        new(SettingsBinder.FormatInvalidValue($"{ServerOptions.SectionName}:{name}", text, expected));

    [GeneratedRegex("^[a-z0-9][a-z0-9-]{0,62}$")]
    private static partial Regex IdPattern();
}
