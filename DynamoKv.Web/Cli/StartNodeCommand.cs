using System.CommandLine;
using DynamoKv.Web.Cli.Admin.Backups;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Hosting.ScenarioNodes;

namespace DynamoKv.Web.Cli;

/// <summary>The 'node' command, which starts one node of a real cluster.</summary>
internal sealed class StartNodeCommand : ServerCommand
{
    private readonly SettingOption _listenOption = new("--listen", WebHostDefaults.ServerUrlsKey,
        "URL to listen on instead of --port, such as https://10.0.0.1:8081. "
        + "The node also listens for node-to-node traffic on this host.")
    {
        NamesInOtherDatabases = ["--bind", "--bind-address"],
    };

    private readonly SettingOption _scenarioOption = new(
        ScenarioNodeArguments.OptionName, "scenario-node", "Run as a node of 'dynamokv run --real'.")
    {
        Hidden = true,
    };

    private readonly SettingOption _movedOption = new("--moved", CommandLine.MovedKey,
        "Confirm that this member has moved to another host or port, and that its data folder is not a copy. "
        + "Needed only for the first start at the new address.", "true");

    public StartNodeCommand()
        : base("node", "Start one node of a real cluster.") => AddOptions([
        new SettingOption("--id", SectionPrefix + "Node:Id",
            "Node name, made of lowercase letters, digits and hyphens. "
            + "Required unless the NODE_ID environment variable is set.")
        {
            NamesInOtherDatabases = ["--node-id", "--node", "--node-name"],
        },
        new SettingOption("--port", CommandLine.PortKey,
            "HTTP port to listen on, on localhost only. Default: the PORT environment variable, or 8080.")
        {
            NamesInOtherDatabases = ["--http-port", "--listen-port"],
        },
        _listenOption,
        _scenarioOption,
        CreateNodePortOption("Port for node-to-node traffic. Default: the HTTP port plus 1000."),
        new SettingOption("--seeds", SectionPrefix + "Cluster:Seeds",
            "Comma-separated URLs of existing members to join through, such as http://127.0.0.1:8081.")
        {
            NamesInOtherDatabases = ["--seed-node", "--seed-nodes", "--peers", "--join", "--contact-points"],
        },
        new SettingOption("--founders", SectionPrefix + "Cluster:Founders",
            "List of all initial members of a new cluster, such as "
            + "node-1=http://127.0.0.1:8081,node-2=http://127.0.0.1:8082. "
            + "To declare a founder's layout, append +rack=<name> or +tokens=<count> to its entry."),
        new SettingOption("--no-join", SectionPrefix + "Cluster:Join",
            "Do not create a cluster or contact seeds. Wait for an administrator to add this node.", "false"),
        new SettingOption("--address", SectionPrefix + "Node:Address",
            "URL that other nodes use to reach this node. Default: the address that the node listens on.")
        {
            NamesInOtherDatabases = ["--advertise", "--advertise-address", "--host"],
        },
        _movedOption,
        .. CreateOperationOptions()]);

    private static SettingOption[] CreateOperationOptions() =>
    [
        new SettingOption("--data", SectionPrefix + "Storage:Folder",
            "Data folder. The database is stored in <folder>/<id>/replica.db. "
            + "Default: DynamoKv/nodes in the user's local application data folder.")
        {
            NamesInOtherDatabases = ["--data-dir", "--data-folder", "--data-path"],
        },
        CreateDurabilityOption(),
        CreateMemoryOption(),
        new SettingOption("--tokens", SectionPrefix + "Node:Tokens",
            "Number of tokens (virtual nodes) on the ring, which determines this node's share of the keys. "
            + "Default: 150.")
        {
            NamesInOtherDatabases = ["--vnodes", "--num-tokens"],
        },
        new SettingOption("--rack", SectionPrefix + "Node:Rack",
            "Name of the rack (failure domain) that this node is in. Default: none."),
        .. CreateReplicationOptions(),
        new SettingOption(RestoreMessages.OverrideOption, SectionPrefix + "Node:DeletedKeysMayReturn",
            "After a disk rollback or a rejoin, skip the check for deleted values, which may then return.", "true"),
        CreateChaosOption(),
        new SettingOption("--allow-plaintext", SectionPrefix + "Security:AllowPlaintext",
            "Allow the node to use non-loopback addresses without TLS, behind a TLS proxy or on a private network.",
            "true"),
        new SettingOption("--insecure", SectionPrefix + "Security:Insecure",
            "Allow the node to use non-loopback addresses, remote host names or a proxy without authentication "
            + "(no cluster secret or access tokens). Implies --allow-plaintext.", "true"),
    ];

    public override string HelpNotes => $"""
        On first start, the node uses --seeds or --founders to find its cluster. With neither option, it creates a
        cluster of its own on loopback, and refuses to start on any other address. After that, it uses the membership
        stored in its data folder. If the list changes and names none of the stored peers, the node forgets their
        addresses and contacts only the listed ones. Otherwise, a node whose host or port has changed requires --moved.

        A node that uses a non-loopback address requires HTTPS and secrets. Set the DYNAMOKV_SECRETS environment
        variable to a folder that contains one file per setting. The 'dynamokv secrets' command creates such a folder.

          DynamoKv__Security__ClusterSecret       Shared secret that members use to authenticate each other.
          DynamoKv__Security__Tokens__0__Sha256   SHA-256 hash of a client's access token.
          DynamoKv__Security__Tokens__0__Scopes   Scopes of that access token: read, write, admin, chaos, metrics.
          DynamoKv__Security__NodeCertificate     TLS certificate for node-to-node traffic.
          DynamoKv__Security__NodeKey             Private key of that certificate.
          DynamoKv__Security__NodeAuthority       CA certificate, needed if the nodes have different certificates.

        {base.HelpNotes}
        """;

    public override ParsedCommandLine Validate(ParseResult result, string[] arguments)
    {
        var parsed = base.Validate(result, arguments);
        var settings = ReadSettings(result);
        if (result.GetResult(_listenOption) is not null && FindLastValue(settings, _listenOption.Key) is { } url)
        {
            if (!url.Contains("://", StringComparison.Ordinal))
            {
                throw CliOptions.CreateInvalidValueError(
                    _listenOption.Name, url, "a URL such as https://10.0.0.1:8081. To set only the port, use --port");
            }

            if (FindLastValue(settings, CommandLine.PortKey) is null)
            {
                settings.Add($"--{CommandLine.PortKey}="); // Otherwise, the PORT variable would override --listen.
            }
        }

        return parsed with { Arguments = [$"--{SectionPrefix}Mode=node", .. settings] };
    }

    protected override string NormalizeFlag(Option flag, string value) => flag == _movedOption
        ? throw new SettingException($"Option {flag.Name} takes no value. {HelpHint}")
        : base.NormalizeFlag(flag, value);

    protected override Task<int> RunAsync(
        ParseResult result, CommandContext context, CancellationToken cancellationToken) =>
        result.GetValue(_scenarioOption) is { } scenario
            ? ScenarioNodeProcess.RunAsync(
                ScenarioNodeArguments.Parse(scenario), Console.In, context.Output, context.Error)
            : DynamoKvServer.ServeAsync([.. context.Arguments]);
}
