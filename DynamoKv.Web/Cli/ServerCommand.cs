using System.CommandLine;
using System.CommandLine.Parsing;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli;

/// <summary>
/// The base class for commands that start real nodes. Translates options into configuration settings, and passes
/// through fully qualified settings such as --DynamoKv:Quorum:N=2.
/// </summary>
internal abstract class ServerCommand : CliCommand
{
    protected const string SectionPrefix = ServerOptions.SectionName + ":";

    protected ServerCommand(string name, string description)
        : base(name, description) => Add(new Argument<string[]>("settings") { Hidden = true });

    public override string HelpNotes => """
        Any other setting can be specified by its full name, for example --DynamoKv:Quorum:N=2.

        Exit codes:
          0   Stopped normally.
          1   A node could not start or did not stop cleanly.
          2   An option or setting is invalid, or a port is unavailable.
        """;

    /// <summary>Finds an option by its name, or by the name that another database uses for the option.</summary>
    public SettingOption? FindOption(string name) => Options.Cast<SettingOption>().FirstOrDefault(
        option => option.Name == name || option.NamesInOtherDatabases.Contains(name, StringComparer.OrdinalIgnoreCase));

    /// <summary>Returns the settings as --key=value. The order is preserved, because the last value wins.</summary>
    protected List<string> ReadSettings(ParseResult result)
    {
        List<string> settings = [];
        var tokens = result.Tokens.Where(token => token.Type is TokenType.Option or TokenType.Argument).ToList();
        for (var index = 0; index < tokens.Count; index++)
        {
            settings.Add(tokens[index].Type == TokenType.Option && FindOption(tokens[index].Value) is { } option
                ? $"--{option.Key}={option.FlagValue ?? tokens[++index].Value}"
                : $"--{tokens[index].Value}");
        }

        return settings;
    }

    /// <summary>Searches a list of --key=value settings. Returns null if the key is absent.</summary>
    protected static string? FindLastValue(List<string> settings, string key) =>
        settings.FindLast(setting => HasKey(setting, key))?.Split('=', 2)[1];

    protected static bool HasKey(string setting, string key) =>
        setting.StartsWith($"--{key}=", StringComparison.OrdinalIgnoreCase);

    protected static SettingOption CreateNodePortOption(string description) =>
        new("--node-port", SectionPrefix + "Node:NodePort", description)
        {
            NamesInOtherDatabases = ["--peer-port", "--gossip-port", "--cluster-port"],
        };

    protected static SettingOption CreateDurabilityOption() =>
        new SettingOption("--durability", SectionPrefix + "Storage:Durability",
            "'full': acknowledged writes survive a power failure. "
            + "'normal': they survive a process crash but not a power failure. Default: full.")
        .WithCompletions(() => ["full", "normal"]);

    protected static SettingOption CreateMemoryOption() => new("--memory", SectionPrefix + "Storage:Memory",
        "Memory per node, such as 512MiB. More speeds up large stores, until about 2GiB. "
        + "Default: an eighth of the available memory, from 384MiB to 1GiB.");

    protected static SettingOption[] CreateReplicationOptions() =>
    [
        new("--strict-quorum", SectionPrefix + "Replication:Sloppy",
            "Use strict quorums unless a request specifies sloppy=true. Use the same value on all members.", "false"),
        new SettingOption("--read-repair", SectionPrefix + "Replication:ReadRepair",
            "When a read repairs stale replicas: 'async' (after responding), 'sync' (before) or 'off'. Default: async.")
        .WithCompletions(() => ["async", "sync", "off"]),
        new("--hint-lifetime", SectionPrefix + "Replication:HintLifetime",
            "How long a fallback node keeps an undelivered hint that W replicas have. Default: 1h."),
        new("--anti-entropy-interval", SectionPrefix + "Replication:AntiEntropyInterval",
            "Time between two anti-entropy exchanges. Default: 10s."),
        new("--transfer-rate", SectionPrefix + "Replication:TransferKeysPerSecond",
            "Maximum keys per second that a node copies to new replicas in a membership change. Default: no limit."),
        new("--recovery-rate", SectionPrefix + "Replication:RecoveryRate",
            "Maximum rate at which a node receives hints, repairs, rebuilds and transfers together, such as 2MB/s or "
            + "16Mbit/s. --transfer-rate limits only the senders of a membership change. Default: off."),
        new("--tombstone-grace", SectionPrefix + "Replication:TombstoneGrace",
            "How long a tombstone is kept before it can be reaped. Default: 1h."),
        new("--tombstone-retention", SectionPrefix + "Replication:TombstoneRetention",
            "How long this node keeps a delete, so that it can be undone. Default: 72h, or the grace period if that "
            + "is longer than 72h or shorter than 1h."),
    ];

    protected static SettingOption CreateChaosOption() => new("--enable-chaos", SectionPrefix + "Node:EnableChaos",
        "Allow fault injection by clients that have the 'chaos' scope. Injected faults expire automatically.", "true");

    protected override bool IsSetting(string name) =>
        name.StartsWith($"--{SectionPrefix}", StringComparison.OrdinalIgnoreCase)
        || (name.StartsWith("--", StringComparison.Ordinal)
            && FrameworkSettings.Contains(name[2..]) && ServerOptions.SuggestSettingName(name[2..]) is null);

    protected override bool IsPositional(string argument) => false;

    protected override string NormalizeFlag(Option flag, string value)
    {
        var option = (SettingOption)flag;
        var isNegated = option.FlagValue == "false";
        return $"{option.Key}={(isNegated && bool.TryParse(value, out var isSet) ? !isSet : value)}";
    }

    protected override SettingException CreateUnknownArgumentError(string argument, string name) => new(
        $"{(name.StartsWith('-') ? "Unknown option" : "Unexpected argument")} '{argument}'. "
        + (FindOption(name) is { } option ? $"Use '{option.Name}' instead." : SuggestCorrection(name)));
}
