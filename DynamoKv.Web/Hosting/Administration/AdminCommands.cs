namespace DynamoKv.Web.Hosting.Administration;

/// <summary>The commands of an administrator.</summary>
internal static class AdminCommands
{
    private static readonly CommandSwitch Out = new("--out", "out",
        "File to write (a folder with --all). The file appears only once it is complete. Required unless --check is used.");
    private static readonly CommandSwitch In = new("--file", "file", "Backup or export file to read. Required.");
    private static readonly CommandSwitch Rack = new("--rack", "rack", "Rack (failure domain) of the new node.");

    private static readonly CommandSwitch Confirm = new("--confirm", "confirm",
        "Name of the failed node, repeated as confirmation. Default: prompt for the name.");

    /// <summary>Switches that every command has.</summary>
    public static IReadOnlyList<CommandSwitch> OfAll { get; } =
    [
        new("--url", "url", $"URL of the server. Default: {AdminClient.StandardUrl}."),
        new("--token-file", "token-file",
            "File that contains the access token. Default: read the access "
            + $"token from the {AdminClient.TokenVariable} environment variable."),
        new("--ca", "ca", "PEM file with the CA certificates to trust for HTTPS. Default: the system trust store."),
        new("--timeout", "timeout", "Time to wait for a response, in seconds. Default: 30."),
        new("--json", "json", "Print JSON instead of a table.", "true"),
    ];

    /// <summary>Those of "admin".</summary>
    public static IReadOnlyList<AdminCommand> All { get; } =
    [
        new("status", "", 0,
            "Show the status of the node and its cluster.", call => call.ShowAsync("/api/v1/status", AdminTables.Status)),
        new("members", "", 0,
            "List the cluster members known to the node.", call => call.ShowAsync("/gossip/members", AdminTables.Members)),
        new("ring", "", 0, "Show each node's share of the ring.", call => call.ShowAsync("/api/v1/ring", AdminTables.Ring)),
        new("where", "<key>", 1,
            "Show which nodes store a key.",
            call => call.ShowAsync($"/api/v1/keys/{Uri.EscapeDataString(call.Words[0])}/preference-list", AdminTables.Where))
        {
            MinWords = 1,
        },
        new("hints", "", 0,
            "Show the hints that are waiting for delivery.", call => call.ShowAsync("/api/v1/hints", AdminTables.Hints)),
        new("transfers", "", 0,
            "Show range transfers between nodes.", call => call.ShowAsync("/api/v1/cluster", AdminTables.Transfers)),
        new("plan", "[join <id> <address> | leave <id>]", 3,
            "Show the planned membership changes. With 'join' or 'leave', add that change to the plan first.",
            AdminChanges.PlanAsync)
        {
            Switches = [new("--tokens", "tokens", "Number of ring tokens for the joining node."), Rack],
        },
        new("replace", "<dead> <new> <address>", 3,
            "Replace a permanently failed member with a new node.", AdminLosses.ReplaceAsync)
        {
            MinWords = 3,
            Switches =
            [
                Confirm,
                new("--tokens", "tokens", "Number of ring tokens for the new node. Default: the same as the failed node."),
                Rack,
            ],
        },
        new("forget", "<dead>", 1,
            "Remove a permanently failed member so that the cluster stops waiting for it.", AdminLosses.ForgetAsync)
        {
            MinWords = 1,
            Switches = [Confirm],
        },
        new("quorum", "[<n> <r> <w>]", 3,
            "Show the cluster's replication factor (N) and quorums (R, W), or plan a change to them.", AdminChanges.QuorumAsync),
        new("commit", "", 0, "Apply the planned cluster changes.", call => AdminChanges.DoAsync(call, "commit")),
        new("clear", "", 0, "Discard the planned cluster changes.", call => AdminChanges.DoAsync(call, "clear")),
        new("repair", "", 0, "Run anti-entropy between the node and every other member.", AdminChanges.RepairAsync)
        {
            Switches =
            [
                new("--dry-run", "dry-run", "Report differences without repairing them.", "true"),
                new("--with", "with", "Name of the member to compare with. Default: all other members."),
            ],
        },
        Backup,
        Restore,
    ];

    /// <summary>Whether a server takes requests: for scripts, and for containers that have no other client.</summary>
    public static AdminCommand Health { get; } = new("health", "", 0,
        "Check whether a server is ready. If members are unavailable, also report which kinds of requests will fail.",
        call => call.ShowAsync(call.Has("live") ? "/health/live" : "/health/ready", AdminTables.Health))
    {
        Switches = [new("--live", "live", "Check only that the server is alive, not that it is ready.", "true")],
    };

    /// <summary>Also a command of its own.</summary>
    public static AdminCommand Backup => new("backup", "", 0,
        "Back up a node's data to a file and verify the file.", BackupFiles.BackupAsync)
    {
        Switches =
        [
            Out, new("--all", "all", "Back up every member into the folder specified by --out, and write a manifest.", "true"),
            new("--check", "check", "Verify an existing backup file, backup folder or export. Nothing is written."),
            new("--export", "export",
                "Export the whole cluster's data instead of backing up one node. Deleted keys are not included.", "true"),
            new("--prefix", "prefix", "With --export, include only keys that start with this prefix."),
            new("--partial", "partial",
                "With --export, export the data of the reachable members even if some keys would be missing.", "true"),
        ],
    };

    /// <summary>Also a command of its own.</summary>
    public static AdminCommand Restore => new(
        "restore", "", 0,
        "Merge a backup into a stopped node (--id, --data), or import an export into a running cluster (--url).",
        BackupFiles.RestoreAsync)
    {
        Switches =
        [
            In,
            new("--id", "id", "Name of the stopped node."),
            new("--data", "data", "Data folder of the stopped node. The database is <folder>/<id>/replica.db."),
            new(
                RestoreMessages.Switch, "deleted-keys-may-return",
                "Restore the backup even if doing so may bring back "
                + "deleted keys whose tombstones have already been reaped.", "true"),
            new("--overwrite", "overwrite",
                "Import every key, even if it was updated or deleted after the export. By default, such keys are skipped.", "true"),
        ],
    };
}
