using DynamoKv.Web.Hosting.Administration;

namespace DynamoKv.Web.Hosting;

/// <summary>Reads what the command line says beyond plain settings.</summary>
public static class CommandLine
{
    /// <summary>The configuration key behind --port.</summary>
    public const string PortKey = "port";

    /// <summary>The configuration key behind --listen.</summary>
    public static readonly string ListenKey = WebHostDefaults.ServerUrlsKey;

    /// <summary>The variable of the environment that names a node, and by that asks for one.</summary>
    public const string NodeIdVariable = "NODE_ID";

    /// <summary>The words that may stand first.</summary>
    internal static readonly string[] Verbs =
        ["node", "cluster", "run", "check", "merge", "bench", "experiment", "admin", "backup", "restore", "health", "help", "version"];

    private const string NodeMode = $"--{ServerOptions.Section}:Mode=node";
    private const int FirstClusterPort = 8_081;
    private const int MostNodes = 20;

    private static readonly Dictionary<string, string> Shorthands = new() { ["--port"] = PortKey, ["--data"] = $"{ServerOptions.Section}:Simulation:DataFolder" };

    /// <summary>
    /// Adds the command line to a configuration: any setting as --DynamoKv:Quorum:N=2, and --port and --data of the
    /// simulator.
    /// </summary>
    public static void AddTo(IConfigurationBuilder configuration, string[] arguments) =>
        configuration.AddCommandLine(arguments, Shorthands);

    /// <summary>What the command line asks for.</summary>
    /// <param name="arguments">The words.</param>
    /// <param name="nodeId">What the environment says under NODE_ID; null or empty: nothing.</param>
    /// <exception cref="SettingException">When a word is none that there is.</exception>
    public static StartArguments Read(string[] arguments, string? nodeId = null)
    {
        if (arguments is [var first, ..] && !first.StartsWith('-') && !first.StartsWith('/') && !first.Contains('='))
        {
            return ReadVerb(first, arguments[1..]);
        }

        return AsksForHelp(arguments) ? Help(HelpText.Overview)
            : arguments.Contains("--version") ? Help(HelpText.Version)
            : string.IsNullOrEmpty(nodeId) ? new StartArguments(StartKind.Serve, SimulatorArguments.Check(arguments))
            : Node(arguments);
    }

    /// <summary>The port that --port or PORT names; null: none was named.</summary>
    /// <exception cref="SettingException">When it is no port.</exception>
    public static int? Port(IConfiguration configuration)
    {
        if (configuration[PortKey] is not { Length: > 0 } text)
        {
            return null;
        }

        return int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var port) && port <= 65_535
            ? port
            : throw new SettingException($"Invalid value '{text}' for --port. Expected an integer from 0 to 65535.");
    }

    private static StartArguments ReadVerb(string verb, string[] words) => verb switch
    {
        "help" => Help(HelpText.Overview),
        "version" => Help(HelpText.Build),
        "node" when AsksForHelp(words) => Help(HelpText.Of("node", CommandSwitch.OfNode)),
        "node" => Node(words),
        "cluster" when AsksForHelp(words) => Help(HelpText.Of("cluster", CommandSwitch.OfCluster)),
        "cluster" => ReadCluster(VerbSwitches.Read("cluster", words, CommandSwitch.OfCluster)),
        "run" or "check" or "merge" or "bench" or "experiment" => new StartArguments(StartKind.Run, [verb, .. words]),
        _ when AdminVerb.Knows(verb) => new StartArguments(StartKind.Admin, [verb, .. words]),
        _ when verb.All(char.IsAsciiDigit) => throw new SettingException(
            $"Unknown command '{verb}'. To start the simulator on that port, use '--port "
            + $"{verb}'. To start a real node, use 'node --id <name> --port {verb}'."),
        _ => throw new SettingException($"Unknown command '{verb}'. "
            + MeantWord.Advice(
                verb, Verbs, $"Available commands: {string.Join(", ", Verbs)}. Omit the command to start the simulator.")),
    };

    private static StartArguments Node(string[] words)
    {
        var settings = VerbSwitches.Read("node", words, CommandSwitch.OfNode);
        if (!words.Any(word => word.Split('=')[0] == "--listen") || settings.LastOrDefault(setting => IsOf(setting, ListenKey)) is not { } listen)
        {
            return new StartArguments(StartKind.Serve, [NodeMode, .. settings]);
        }

        var address = listen[(ListenKey.Length + 3)..];
        if (!address.Contains("://", StringComparison.Ordinal))
        {
            throw new SettingException(
                $"Invalid value '{address}' for --listen. Expected a URL such "
                + "as http://10.0.0.1:8081. To set only the port, use --port.");
        }

        // A port in the environment would win against it.
        return new StartArguments(StartKind.Serve, [NodeMode, .. settings, .. settings.Any(setting => IsOf(setting, PortKey)) ? (string[])[] : [$"--{PortKey}="]]);
    }

    private static StartArguments ReadCluster(IReadOnlyList<string> settings)
    {
        var nodes = Number(settings, "nodes", 3, 1, MostNodes);
        var port = Number(settings, PortKey, FirstClusterPort, 1, 65_536 - nodes);
        return new StartArguments(
            StartKind.Cluster, [.. settings.Where(setting => !IsOf(setting, "nodes") && !IsOf(setting, PortKey))], "", nodes, port);
    }

    private static int Number(IReadOnlyList<string> settings, string name, int standard, int low, int high)
    {
        var text = settings.LastOrDefault(setting => IsOf(setting, name))?[(name.Length + 3)..];
        return text is null ? standard
            : int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var value) && value >= low && value <= high ? value
            : throw new SettingException($"Invalid value '{text}' for --{name}. Expected an integer from {low} to {high}.");
    }

    private static bool IsOf(string setting, string name) => setting.StartsWith($"--{name}=", StringComparison.OrdinalIgnoreCase);

    private static bool AsksForHelp(string[] words) => words.Any(word => word is "--help" or "-h" or "-?");

    private static StartArguments Help(string text) => new(StartKind.Help, [], text);
}
