using System.CommandLine;
using DynamoKv.Web.Cli.Help;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli;

/// <summary>Parses a command line into a command and its arguments.</summary>
internal static class CommandLine
{
    public const string PortKey = "port";
    public const string MovedKey = "moved";

    /// <summary>The environment variable that holds the node ID. If it is set, the default command is 'node'.</summary>
    public const string NodeIdVariable = "NODE_ID";

    // Response files and option bundling are disabled so that keys and file names can start with '@' or '-'.
    private static readonly ParserConfiguration ParserSettings =
        new() { ResponseFileTokenReplacer = null, EnablePosixBundling = false };

    internal static readonly Dictionary<string, string> SimulatorSwitchMappings = new()
    {
        ["--port"] = PortKey,
        ["--data"] = $"{ServerOptions.SectionName}:Simulation:DataFolder",
        ["--class"] = ClassMode.Key,
        ["--nodes"] = $"{ServerOptions.SectionName}:Simulation:Nodes",
    };

    /// <summary>Adds command-line settings, including the simulator's --port and --data options.</summary>
    public static void AddToConfiguration(IConfigurationBuilder configuration, string[] arguments) =>
        configuration.AddCommandLine(arguments, SimulatorSwitchMappings);

    /// <summary>Returns the port set by --port or the PORT environment variable, or null if neither is set.</summary>
    public static int? GetPort(IConfiguration configuration) =>
        configuration[PortKey] is { Length: > 0 } text ? CliOptions.ParseInteger("--port", text, 0, 65_535) : null;

    /// <summary>
    /// Looks for --moved in a node's parsed arguments. It is not read from the configuration, which is often copied
    /// together with the data folder.
    /// </summary>
    public static bool HasMovedOption(IEnumerable<string> arguments) => arguments.Contains($"--{MovedKey}=true");

    /// <summary>Parses and validates a command line without running it.</summary>
    /// <param name="nodeId">The value of the NODE_ID environment variable, if any.</param>
    /// <exception cref="SettingException">The command line is invalid.</exception>
    public static ParsedCommandLine ParseArguments(string[] arguments, string? nodeId = null)
    {
        var root = new DynamoKvCommand();
        if (ShellCompletion.NormalizeRequest(arguments) is { } request)
        {
            return Parse(root, request);
        }

        if (arguments is [var first, ..] && !first.StartsWith('-') && !first.StartsWith('/') && !first.Contains('='))
        {
            return ParseSubcommand(root, arguments);
        }

        return arguments.Any(IsHelpOption) ? Parse(root, "--help")
            : arguments.Contains("--version") ? Parse(root, "--version")
            : string.IsNullOrEmpty(nodeId) ? ParseSimulator(root, arguments)
            : ParseSubcommand(root, ["node", .. arguments]);
    }

    private static ParsedCommandLine ParseSimulator(DynamoKvCommand root, string[] arguments)
    {
        var given = new RepeatedOptions();
        SimulatorArgumentValidator.Validate(root, arguments, given);
        return Parse(root) with { Arguments = arguments, Warnings = given.Warnings };
    }

    private static ParsedCommandLine ParseSubcommand(DynamoKvCommand root, string[] arguments)
    {
        if (arguments is ["help", .. var topic])
        {
            return ParseHelpRequest(root, topic);
        }

        var command = FindSubcommand(root, arguments[0]);
        var depth = 1;
        if (command.Subcommands.Count > 0)
        {
            if (arguments is [_] or [_, "help", ..] || IsHelpOption(arguments[1]))
            {
                return ParseHelpRequest(root, arguments.Skip(2).Prepend(command.Name));
            }

            command = FindSubcommand(command, arguments[depth++]);
        }

        var (path, rest) = (arguments[..depth], arguments[depth..]);
        if (command is not CliCommand target)
        {
            return Parse(root, path); // 'version' ignores its arguments.
        }

        if (rest.TakeWhile(argument => !target.EndsOptions(argument)).Any(IsHelpOption))
        {
            return Parse(root, [.. path, "--help"]);
        }

        var given = new RepeatedOptions();
        var result = root.Parse([.. path, .. target.Normalize(rest, given)], ParserSettings);
        return target.Validate(result, rest) with { Warnings = given.Warnings };
    }

    // Ignores what follows the command's name, so that 'help' can be put in front of any command line.
    private static ParsedCommandLine ParseHelpRequest(DynamoKvCommand root, IEnumerable<string> arguments)
    {
        Command command = root;
        List<string> path = [];
        foreach (var name in arguments.TakeWhile(argument => command.Subcommands.Count > 0 && !argument.StartsWith('-')))
        {
            command = FindSubcommand(command, name);
            path.Add(name);
        }

        return Parse(root, [.. path, "--help"]);
    }

    private static Command FindSubcommand(Command parent, string name) =>
        parent.Subcommands.FirstOrDefault(command => command.Name == name)
        ?? throw new SettingException(CommandSuggestions.FormatUnknownCommand(parent, name));

    private static bool IsHelpOption(string argument) => argument is "--help" or "-h" or "-?";

    private static ParsedCommandLine Parse(DynamoKvCommand root, params string[] arguments) =>
        new(root.Parse(arguments, ParserSettings), []);
}
