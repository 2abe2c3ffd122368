namespace DynamoKv.Web.Hosting;

/// <summary>What --help says.</summary>
internal static class HelpText
{
    public const string Overview = """
        DynamoKv: a Dynamo-style key-value cluster to watch, and to run.

          (no command)   start the simulator, http://localhost:8080; with --port and --data elsewhere
          node           start a node of a real cluster; node --help
          cluster        start a real cluster of several nodes on this machine; cluster --help
          run            run scenarios without a browser and judge them; run --help
          check          judge a history that somebody recorded, of any system; check --help
          merge          join results that were made in parts; merge --help
          bench          measure the simulator on this machine; bench --help
          experiment     measure published results again and compare; experiment --help
          admin          ask a running node, or tell it what to do, for scripts; admin --help
          backup         write what a node's disk holds, or a cluster's live data, into a file; backup --help
          restore        put such a file back; restore --help
          health         whether a server can serve, as exit code; health --help
          help, version  this text; which version this is, and of which commit

        Any setting can be given as --DynamoKv:Quorum:N=2, as DynamoKv__Quorum__N=2 in the environment, or in appsettings.json.
        """;

    private const string Secrets = """


        To listen beyond this machine a node needs secrets. DYNAMOKV_SECRETS in the environment names a folder of them,
        as make-secrets.sh makes it, with a file for each setting:

          DynamoKv__Security__ClusterSecret                 by which members know each other
          DynamoKv__Security__Tokens__0__Sha256, __Scopes   of a token that clients send; read, write, admin, chaos
          DynamoKv__Security__NodeCertificate, __NodeKey    to encrypt what nodes say to each other
          DynamoKv__Security__NodeAuthority                 who has signed the nodes' certificates, where they differ
        """;

    /// <summary>"DynamoKv 0.1.0".</summary>
    public static string Version => $"DynamoKv {BuildInfo.Own.Version}";

    /// <summary>The same with the commit that it was built from on a line of its own.</summary>
    public static string Build => $"{Version}\ncommit {BuildInfo.Own.CommitText}";

    /// <summary>The help of a verb.</summary>
    public static string Of(string verb, IReadOnlyList<CommandSwitch> switches)
    {
        var text = new StringBuilder(verb == "node"
            ? "node: starts a node of a real cluster. Its disk says who is a member; the first time, seeds or founders do.\n"
            : "cluster: starts several nodes on this machine as processes of their own, and stops them with itself.\n");
        foreach (var one in switches)
        {
            text.Append("\n  ").Append((one.Name + (one.Flag is null ? " <value>" : "")).PadRight(22)).Append(one.Help);
        }

        return text.Append(verb == "node" ? Secrets : "").Append("\n\nAny other setting can be given as --DynamoKv:Quorum:N=2.").ToString();
    }
}
