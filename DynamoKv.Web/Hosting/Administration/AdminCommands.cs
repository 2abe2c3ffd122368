namespace DynamoKv.Web.Hosting.Administration;

/// <summary>The commands of an administrator.</summary>
internal static class AdminCommands
{
    private static readonly CommandSwitch Out = new("--out", "out", "the file to write; it appears when it is whole");
    private static readonly CommandSwitch In = new("--file", "file", "the file to read");

    private static readonly CommandSwitch Confirm = new("--confirm", "confirm", "the name of the dead one once more; without it you are asked");

    /// <summary>Switches that every command has.</summary>
    public static IReadOnlyList<CommandSwitch> OfAll { get; } =
    [
        new("--url", "url", $"the server; {AdminClient.StandardUrl} if nothing is said"),
        new("--token-file", "token-file", $"a file with the token; without it {AdminClient.TokenVariable} in the environment is the token"),
        new("--ca", "ca", "a PEM file with the certificates that may have signed that of an https server"),
        new("--timeout", "timeout", "how many seconds an answer may take; 30 if nothing is said"),
        new("--json", "json", "the server's own answer instead of a table", "true"),
    ];

    /// <summary>Those of "admin".</summary>
    public static IReadOnlyList<AdminCommand> All { get; } =
    [
        new("status", "", 0, "how the node and its cluster are", call => call.ShowAsync("/api/v1/status", AdminTables.Status)),
        new("members", "", 0, "who is a member, as the node sees them", call => call.ShowAsync("/gossip/members", AdminTables.Members)),
        new("ring", "", 0, "the nodes and their shares of the ring", call => call.ShowAsync("/api/v1/ring", AdminTables.Ring)),
        new("where", "<key>", 1, "which nodes hold a key", call => call.ShowAsync($"/api/v1/keys/{Uri.EscapeDataString(call.Words[0])}/preference-list", AdminTables.Where)) { MinWords = 1 },
        new("hints", "", 0, "what nodes keep for others", call => call.ShowAsync("/api/v1/hints", AdminTables.Hints)),
        new("transfers", "", 0, "key ranges on their way", call => call.ShowAsync("/api/v1/cluster", AdminTables.Transfers)),
        new("plan", "[join <id> <address> | leave <id>]", 3, "shows what is planned; with join or leave plans it first", AdminChanges.PlanAsync)
        {
            Switches = [new("--tokens", "tokens", "the weight of a node that joins"), new("--rack", "rack", "what fails together with it")],
        },
        new("replace", "<dead> <new> <address>", 3, "lets another node take the place of a member that never returns", AdminLosses.ReplaceAsync)
        {
            MinWords = 3,
            Switches = [Confirm, new("--tokens", "tokens", "the weight of the new one; that of the dead one if nothing is said"), new("--rack", "rack", "what fails together with it")],
        },
        new("forget", "<dead>", 1, "lets a member go that never returns: nobody waits for it any more", AdminLosses.ForgetAsync) { MinWords = 1, Switches = [Confirm] },
        new("quorum", "[<n> <r> <w>]", 3, "shows the cluster's N, R and W; with numbers plans that they change", AdminChanges.QuorumAsync),
        new("commit", "", 0, "carries the plan out", call => AdminChanges.DoAsync(call, "commit")),
        new("clear", "", 0, "forgets the plan", call => AdminChanges.DoAsync(call, "clear")),
        new("repair", "", 0, "compares the node with each other member and evens them out", AdminChanges.RepairAsync)
        {
            Switches = [new("--dry-run", "dry-run", "compare only, change nothing", "true"), new("--with", "with", "this member only")],
        },
        Backup,
        Restore,
    ];

    /// <summary>Whether a server takes requests: for scripts, and for containers that have no other client.</summary>
    public static AdminCommand Health { get; } = new("health", "", 0, "whether this one server takes requests (exit code 0 or not), and what fails for want of members", call => call.ShowAsync(
        call.Has("live") ? "/health/live" : "/health/ready", AdminTables.Health))
    {
        Switches = [new("--live", "live", "whether it is alive at all", "true")],
    };

    /// <summary>Also a command of its own.</summary>
    public static AdminCommand Backup => new("backup", "", 0, "writes what the node's disk holds into a file, and checks it", BackupFiles.BackupAsync)
    {
        Switches =
        [
            Out, new("--all", "all", "every member of the cluster, into the folder --out, with a manifest", "true"),
            new("--check", "check", "read a backup, such a folder or an export to its end instead, and change nothing"),
            new("--export", "export", "the live data of the whole cluster instead, without deleted keys", "true"),
            new("--prefix", "prefix", "with --export: only the keys that begin so"),
            new("--partial", "partial", "with --export: what the members that answer hold, even if keys are missing then", "true"),
        ],
    };

    /// <summary>Also a command of its own.</summary>
    public static AdminCommand Restore => new(
        "restore", "", 0,
        "merges a backup into a stopped node's disk (--id, --data), or puts what a cluster lacks of an export into it (--url)",
        BackupFiles.RestoreAsync)
    {
        Switches =
        [
            In,
            new("--id", "id", "the stopped node"),
            new("--data", "data", "its data folder: the database is <folder>/<id>/replica.db"),
            new(
                RestoreMessages.Switch, "deleted-keys-may-return",
                "restore a backup although deletes since it are forgotten: deleted keys may come back", "true"),
            new("--overwrite", "overwrite", "write every key of an export, also over newer values and over deletes", "true"),
        ],
    };
}
