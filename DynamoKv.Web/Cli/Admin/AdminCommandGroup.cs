using System.CommandLine;
using System.CommandLine.Completions;
using DynamoKv.Web.Cli.Admin.Backups;

namespace DynamoKv.Web.Cli.Admin;

/// <summary>
/// The 'admin' command group. This class also creates the top-level 'backup', 'restore' and 'health' commands.
/// </summary>
internal sealed class AdminCommandGroup : Command
{
    public const string HelpNotes = $"""
        For help on a command, run 'dynamokv admin <command> --help'.

        {AdminCommand.ExitCodeNotes}
        """;

    public AdminCommandGroup()
        : base("admin", "Inspect or change a running cluster.")
    {
        Array.ForEach(AdminCommand.CreateCommonOptions(), Add);
        Array.ForEach<Command>([.. CreateQueryCommands(), .. CreateChangeCommands(), CreateBackupCommand(), CreateRestoreCommand()], Add);
    }

    public static AdminCommand CreateHealthCommand() => new("health",
        "Check whether a server is ready, and report the result as the exit code. "
        + "If members are unavailable, also report which kinds of requests will fail.",
        call => call.GetAndPrintAsync(call.HasOption("live") ? "/health/live" : "/health/ready", AdminTables.WriteHealth),
        CliOptions.CreateFlag("--live", "Check only that the server is alive, not that it is ready."));

    public static AdminCommand CreateBackupCommand() => new("backup",
        "Back up a node's data to a file and verify the file, or export a cluster's live data.",
        BackupCommands.BackupAsync,
        CliOptions.CreateString("--out", "path",
            "File to write (a folder with --all, or - for standard output). The file appears only once it is complete. "
            + "Required unless --check is used."),
        CliOptions.CreateFlag("--all", "Back up every member into the folder specified by --out, and write a manifest."),
        CliOptions.CreateFlag("--one-member",
            "Back up only the member at --url, even if the cluster has more than N members, so that it lacks keys."),
        CliOptions.CreateString("--check", "path",
            "Verify an existing backup file, backup folder or export. Nothing is written."),
        CliOptions.CreateFlag("--export",
            "Export the whole cluster's data instead of backing up one node. Deleted keys are not included."),
        CreateTextOption("--prefix", "With --export, include only keys that start with this prefix. Default: all keys."),
        CliOptions.CreateFlag("--partial",
            "Accept incomplete data: skip corrupt rows, unavailable members and keys that are too large to export. "
            + "With --check, accept a file that is intact but incomplete."));

    public static AdminCommand CreateRestoreCommand() => new("restore",
        "Import a backup or an export into a running cluster (--url), or merge a backup into a stopped node (--id, "
        + "--data).",
        RestoreCommand.RunAsync,
        CliOptions.CreateString("--file", "path",
            "Backup folder, backup file or export to read, or - for standard input. Required."),
        CreateTextOption("--id", "Name of the stopped node."),
        CliOptions.CreateString("--data", "folder",
            "Data folder of the stopped node. The database is <folder>/<id>/replica.db."),
        CliOptions.CreateFlag("--overwrite",
            "Import keys even if they were updated or deleted after the file was written. "
            + "By default, such keys are skipped."),
        CliOptions.CreateString("--changed-from", "time",
            "Import only the keys whose current versions were all written from this time on, such as "
            + "2027-01-04T09:10Z. Requires --overwrite."),
        CliOptions.CreateString("--changed-until", "time",
            "End of the period. Default and maximum: the start of the command on the server's clock."),
        CreateTextOption("--prefix", "Import only the keys that start with this text."),
        CliOptions.CreateFlag("--dry-run", "List the keys that an import would change, and write nothing."),
        CliOptions.CreateString("--timeout", "value",
            "Longest time without progress, in seconds. Default: no limit, and 5 to connect."),
        CliOptions.CreateFlag("--partial",
            "Import a backup even if it may lack acknowledged writes, or an export even if lines are missing."),
        CliOptions.CreateFlag(RestoreMessages.OverrideOption,
            "Also restore missing keys that may have been deleted, and whose tombstones have been reaped."),
        CliOptions.CreateFlag("--accept-other-cluster",
            "Merge another cluster's backup or export with the existing data, or continue an interrupted recovery. "
            + "A backup also deletes the unchanged copies of the keys that its cluster has deleted."));

    // The common options are listed in the group's help, but they are accepted only after a subcommand.
    public override IEnumerable<CompletionItem> GetCompletions(CompletionContext context) =>
        base.GetCompletions(context).Where(item => Options.All(option => option.Name != item.Label));

    private static AdminCommand[] CreateQueryCommands() =>
    [
        new("status", "Show the status of the node and its cluster.",
            call => call.GetAndPrintAsync("/api/v1/status", AdminTables.WriteStatus)),
        AdminWaitCommand.Create(),
        new("members", "List the cluster members known to the node.",
            call => call.GetAndPrintAsync("/gossip/members", AdminTables.WriteMembers)),
        new("ring", "Show each node's tokens, its rack, and the share of the keys for which it is a replica.",
            ShowRingAsync),
        new("where", "Show which nodes store a key.", call => call.GetAndPrintAsync(
            Key.TryCreate(call.Arguments[0], out var key, out var error)
                ? $"/api/v1/keys/{Uri.EscapeDataString(key.Text)}/preference-list"
                : throw new RequestRejectedException(error),
            AdminTables.WritePreferenceList))
        {
            CreateRequiredArgument("key", "The key to look up."),
        },
        new("hints", "Show the hints that are waiting for delivery.",
            call => call.GetAndPrintAsync("/api/v1/hints", AdminTables.WriteHints)),
        new("transfers", "Show range transfers between nodes.",
            call => call.GetAndPrintAsync("/api/v1/cluster", AdminTables.WriteTransfers)),
    ];

    private static AdminCommand[] CreateChangeCommands() =>
    [
        new("plan", "Show the planned membership changes. With 'join' or 'leave', add that change to the plan first.",
            AdminChangeCommands.PlanAsync,
            CreateTokensOption("the median of the members"),
            CreateRackOption("none"))
        {
            ArgumentSyntax = "[join <id> <address> | leave <id>]",
            Arguments =
            {
                CreateOptionalArgument("change", "The change to add: 'join <id> <address>' or 'leave <id>'.", "join", "leave"),
                CreateOptionalArgument("id", "Name of the node that joins or leaves."),
                CreateOptionalArgument("address", "URL of the joining node."),
            },
        },
        new("replace", "Replace a permanently failed member with a new node.", AdminDeadNodeCommands.ReplaceAsync, CreateConfirmOption(),
            CreateTokensOption("the same as the failed node"),
            CreateRackOption("the same as the failed node"))
        {
            CreateRequiredArgument("dead", "Name of the failed node."),
            CreateRequiredArgument("new", "Name of the new node."),
            CreateRequiredArgument("address", "URL of the new node."),
        },
        new("forget", "Remove a permanently failed member so that the cluster stops waiting for it.",
            AdminDeadNodeCommands.ForgetAsync, CreateConfirmOption())
        {
            CreateRequiredArgument("dead", "Name of the failed node."),
        },
        new("quorum", "Show the cluster's replication factor (N) and quorums (R, W), or plan a change to all three.",
            AdminChangeCommands.ShowOrPlanQuorumAsync)
        {
            ArgumentSyntax = "[<n> <r> <w>]",
            Arguments =
            {
                CreateOptionalArgument("n", "Replication factor."), CreateOptionalArgument("r", "Read quorum."), CreateOptionalArgument("w", "Write quorum."),
            },
        },
        new("commit", "Apply the planned cluster changes.", AdminChangeCommands.CommitPlanAsync,
            CreateTextOption("--plan", "ID that 'admin plan' printed. If the plan has changed since then, nothing is "
                + "applied. Default: apply all planned changes, including those of other operators."),
            CreateTextOption("--give-up", "Leaving members whose hints and unreplicated rows may be given up if they "
                + "do not respond, separated by commas. Default: none, so the change waits for them.")),
        new("clear", "Discard the planned cluster changes.", AdminChangeCommands.ClearPlanAsync),
        new("repair", "Run anti-entropy between the node and every other member.", AdminChangeCommands.RepairAsync,
            CliOptions.CreateFlag("--dry-run", "Report differences without repairing them."),
            CreateTextOption("--with", "Name of the member to compare with. Default: all other members.")),
    ];

    private static async Task<int> ShowRingAsync(AdminCommandContext call)
    {
        await call.Client.RequireSupportedReleaseAsync(); // Older servers report no shares.
        return await call.GetAndPrintAsync("/api/v1/ring", AdminTables.WriteRing);
    }

    private static Option<string> CreateTokensOption(string fallback) => CreateTextOption(
        "--tokens", $"Number of ring tokens for the new node. Default: the node's own setting, or else {fallback}.");

    private static Option<string> CreateRackOption(string fallback) => CreateTextOption(
        "--rack", $"Rack (failure domain) of the new node. Default: the node's own setting, or else {fallback}.");

    private static Option<string> CreateConfirmOption() =>
        CreateTextOption("--confirm", "Name of the failed node, repeated as confirmation. Default: prompt for the name.");

    private static Option<string> CreateTextOption(string name, string description) => CliOptions.CreateString(name, "value", description);

    private static Argument<string> CreateRequiredArgument(string name, string description) =>
        new(name) { Description = description };

    private static Argument<string> CreateOptionalArgument(string name, string description, params string[] suggestions)
    {
        var argument = new Argument<string>(name) { Description = description, Arity = ArgumentArity.ZeroOrOne };
        if (suggestions.Length > 0)
        {
            argument.CompletionSources.Add(suggestions);
        }

        return argument;
    }
}
