using System.CommandLine;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli;

/// <summary>
/// Validates the simulator's arguments, because ASP.NET Core silently ignores unknown keys. These arguments bypass
/// System.CommandLine and use the case-insensitive ASP.NET Core configuration syntax: --key value, /key value or
/// key=value.
/// </summary>
internal static class SimulatorArgumentValidator
{
    private const string HelpHint = "See 'dynamokv --help'.";

    /// <summary>Checks that each argument is a known setting with a value.</summary>
    /// <param name="given">Receives the value of each setting.</param>
    /// <exception cref="SettingException">An argument is unknown or has no value.</exception>
    public static void Validate(RootCommand root, string[] arguments, RepeatedOptions given)
    {
        string[] options = [.. root.Options.OfType<Option<string>>().Select(option => option.Name)];
        for (var index = 0; index < arguments.Length; index++)
        {
            var argument = arguments[index];
            var parts = argument.Split('=', 2);
            var name = parts[0];
            var key = name.StartsWith("--", StringComparison.Ordinal) ? name[2..]
                : name.StartsWith('/') ? name[1..]
                : parts.Length == 2 ? name
                : throw CreateUnexpectedArgumentError(root, argument);
            if (parts is [_, ""]
                && arguments.Any(other => other.StartsWith(name + ":", StringComparison.OrdinalIgnoreCase)))
            {
                continue; // A host that forwards its whole configuration passes each section name with an empty value.
            }

            // "port" is a configuration key, but "data=folder" and "nodes=3" would have no effect.
            if (!IsKnownSetting(key, options) || name.ToLowerInvariant() is "data" or "nodes" or "class")
            {
                throw CreateUnknownOptionError(root, name, key, options);
            }

            if (parts.Length == 1
                && (++index == arguments.Length || arguments[index].StartsWith("--", StringComparison.Ordinal)))
            {
                throw new SettingException($"Option {argument} requires a value. {HelpHint}");
            }

            var setting = CommandLine.SimulatorSwitchMappings.GetValueOrDefault($"--{key.ToLowerInvariant()}", key);
            given.Add(setting, name, parts is [_, var value] ? value : arguments[index]);
        }
    }

    // Unknown keys inside the DynamoKv section are reported later, when the configuration is read.
    private static bool IsKnownSetting(string key, string[] options) =>
        options.Contains("--" + key, StringComparer.OrdinalIgnoreCase)
        || key.Equals(CommandLine.NodeIdVariable, StringComparison.OrdinalIgnoreCase)
        || key.StartsWith(ServerOptions.SectionName + ":", StringComparison.OrdinalIgnoreCase)
        || (FrameworkSettings.Contains(key) && ServerOptions.SuggestSettingName(key) is null);

    private static SettingException CreateUnexpectedArgumentError(RootCommand root, string argument) => new(
        root.Subcommands.Any(command => command.Name == argument)
            ? $"The command '{argument}' must be the first argument. {HelpHint}"
            : $"Unexpected argument '{argument}'. {HelpHint}");

    private static SettingException CreateUnknownOptionError(RootCommand root, string name, string key, string[] options)
    {
        if (ServerOptions.SuggestSettingName(key) is { } setting)
        {
            return new SettingException($"Unknown setting '{name}'. Did you mean '--{setting}'?");
        }

        var seeNodeHelp = SpellingSuggestions.FormatHelpHint("node");
        return new SettingException(root.Subcommands.OfType<StartNodeCommand>().Single().FindOption(name)?.Name switch
        {
            null => $"Unknown option '{name}'. {SpellingSuggestions.FormatSuggestion(name, options, HelpHint)}",
            var option when options.Contains(option) => $"Unknown option '{name}'. Use '{option}' instead.",
            var option when option == name =>
                $"Option '{name}' applies only to a real node. Use it with the 'node' command. {seeNodeHelp}",
            var option => $"Unknown option '{name}'. To start a real node, use 'node {option} ...'. {seeNodeHelp}",
        });
    }
}
