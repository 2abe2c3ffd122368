namespace DynamoKv.Web.Hosting;

/// <summary>What --help says.</summary>
internal static class HelpText
{
    public const string Overview = """
        DynamoKv: a Dynamo-style key-value store with a built-in simulator.

        Usage: dynamokv [options]              Start the simulator.
               dynamokv <command> [options]    Run a command.

        Commands:
          node         Start one node of a real cluster.
          cluster      Start a real cluster of several nodes on this machine.
          run          Run scenarios without a browser and check their assertions.
          check        Check a recorded history from any system for consistency violations.
          merge        Combine the results of sharded runs.
          bench        Measure the simulator's performance on this machine.
          experiment   Reproduce published results, or run a scenario's parameter sweep.
          admin        Inspect or change a running cluster.
          backup       Back up a node, or export a cluster's live data.
          restore      Restore a backup or import an export.
          health       Check whether a server is ready, and report the result as the exit code.
          help         Show this help.
          version      Show the version and commit.

        Options for the simulator:
          --port <port>     HTTP port to listen on, on localhost only. Default: 8080.
          --data <folder>   Data folder. Default: a folder in the user's local application data folder.

        Any setting can be specified on the command line (--DynamoKv:Quorum:N=2), as an environment variable
        (DynamoKv__Quorum__N=2), or in appsettings.json.

        For help on a command, add --help: for example, 'dynamokv node --help' or 'dynamokv cluster --help'.
        """;

    private const int LineWidth = 110;

    private const string NodeSummary = """
        Start one node of a real cluster. On first start, the node uses --seeds or --founders to find its cluster.
        After that, it uses the membership stored in its data folder.
        """;

    private const string ClusterSummary = """
        Start a real cluster on this machine, with one process per node. The nodes stop when this command stops.
        """;

    private const string Secrets = """
        A node that listens on a non-loopback address requires secrets. Set the DYNAMOKV_SECRETS environment variable
        to a folder that contains one file per setting. The make-secrets.sh script creates such a folder.

          DynamoKv__Security__ClusterSecret       Shared secret that members use to authenticate each other.
          DynamoKv__Security__Tokens__0__Sha256   SHA-256 hash of a client's access token.
          DynamoKv__Security__Tokens__0__Scopes   Scopes of that access token: read, write, admin, chaos.
          DynamoKv__Security__NodeCertificate     TLS certificate for node-to-node traffic.
          DynamoKv__Security__NodeKey             Private key of that certificate.
          DynamoKv__Security__NodeAuthority       CA certificate, needed if the nodes have different certificates.
        """;

    private const string Ending = """
        Any other setting can be specified by its full name, for example --DynamoKv:Quorum:N=2.

        Exit codes:
          0   Stopped normally.
          1   A node could not start or did not stop cleanly.
          2   An option or setting is invalid, or a port is unavailable.
        """;

    /// <summary>"DynamoKv 0.1.0".</summary>
    public static string Version => $"DynamoKv {BuildInfo.Own.Version}";

    /// <summary>The same with the commit that it was built from on a line of its own.</summary>
    public static string Build => $"{Version}\ncommit {BuildInfo.Own.CommitText}";

    /// <summary>The help of a verb.</summary>
    public static string Of(string verb, IReadOnlyList<CommandSwitch> switches) => verb == "node"
        ? $"{NodeSummary}\n\nUsage: dynamokv node --id <name> [options]\n\n{Options(switches)}\n\n{Secrets}\n\n{Ending}"
        : $"{ClusterSummary}\n\nUsage: dynamokv cluster [options]\n\n{Options(switches)}\n\n{Ending}";

    /// <summary>Formats the "Options" section of a command's help.</summary>
    public static string Options(IEnumerable<CommandSwitch> switches) =>
        Section("Options", [.. switches.Select(one => (one.Name + (one.Flag is null ? " <value>" : ""), one.Help))]);

    /// <summary>Formats a heading and a two-column list, wrapping the descriptions at word boundaries.</summary>
    public static string Section(string heading, IReadOnlyList<(string Term, string Description)> rows)
    {
        var indent = rows.Max(row => row.Term.Length) + 4;
        var text = new StringBuilder(heading).Append(':');
        foreach (var (term, description) in rows)
        {
            text.Append('\n').Append($"  {term}".PadRight(indent));
            var column = indent;
            foreach (var word in description.Split(' '))
            {
                if (column > indent && column + 1 + word.Length > LineWidth)
                {
                    text.Append('\n').Append(' ', indent);
                    column = indent;
                }

                text.Append(' ').Append(word);
                column += 1 + word.Length;
            }
        }

        return text.ToString();
    }
}
