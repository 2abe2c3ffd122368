using System.CommandLine;

namespace DynamoKv.Web.Cli.Cluster;

/// <summary>The 'cluster' command, which starts a <see cref="LocalCluster"/>.</summary>
internal sealed class StartClusterCommand : ServerCommand
{
    private const string NodesKey = "nodes";
    private const int MaxNodes = 20;

    public StartClusterCommand()
        : base("cluster", "Start a real cluster of several nodes on this machine.") => AddOptions([
        new SettingOption("--nodes", NodesKey, $"Number of nodes to start, from 1 to {MaxNodes}. Default: 3.")
        {
            NamesInOtherDatabases = ["--count", "--size"],
        },
        new SettingOption("--port", CommandLine.PortKey,
            "HTTP port of the first node. The other nodes use consecutive ports. Default: 8081."),
        CreateNodePortOption(
            "Node-to-node port of the first node. The other nodes use consecutive ports. "
            + "Default: the HTTP port plus 1000."),
        new SettingOption("--data", SectionPrefix + "Storage:Folder",
            "Data folder. Each node's database is stored in <folder>/<id>/replica.db. "
            + "Default: DynamoKv/nodes in the user's local application data folder."),
        CreateDurabilityOption(),
        CreateMemoryOption(),
        .. CreateReplicationOptions(),
        CreateChaosOption()]);

    public override string HelpNotes => $"""
        Each node runs in its own process, and stops when this command stops. The nodes print only problems. To see
        their whole log, add --Logging:LogLevel:Default=Information.

        {base.HelpNotes}
        """;

    public override ParsedCommandLine Validate(ParseResult result, string[] arguments) =>
        base.Validate(result, arguments) with { Arguments = CreateCluster(result).Settings };

    public LocalCluster CreateCluster(ParseResult result)
    {
        var settings = ReadSettings(result);
        var nodes = CliOptions.ParseInteger("--nodes", FindLastValue(settings, NodesKey) ?? "3", 1, MaxNodes);
        var port = CliOptions.ParseInteger(
            "--port", FindLastValue(settings, CommandLine.PortKey) ?? "8081", 1, 65_536 - nodes);
        settings.RemoveAll(setting => HasKey(setting, NodesKey) || HasKey(setting, CommandLine.PortKey));
        return new LocalCluster(nodes, port, settings);
    }

    protected override Task<int> RunAsync(
        ParseResult result, CommandContext context, CancellationToken cancellationToken) =>
        CreateCluster(result).RunAsync(context.Output);
}
