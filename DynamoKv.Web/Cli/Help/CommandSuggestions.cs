using System.CommandLine;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Help;

/// <summary>Explains what to type instead of an unknown command.</summary>
internal static class CommandSuggestions
{
    // The names that other tools use. Spelling alone would mislead: 'set' is closest to 'get'.
    private static readonly Dictionary<string, string> CommandsBySynonym = new(StringComparer.OrdinalIgnoreCase)
    {
        ["set"] = "put",
        ["write"] = "put",
        ["insert"] = "put",
        ["read"] = "get",
        ["del"] = "delete",
        ["rm"] = "delete",
        ["remove"] = "delete",
        ["ls"] = "keys",
        ["list"] = "keys",
        ["scan"] = "keys",
        ["ping"] = "health",
        ["info"] = "admin status",
        ["nodes"] = "admin members",
    };

    public static string FormatUnknownCommand(Command parent, string name)
    {
        string[] names = [.. parent.Subcommands.Select(command => command.Name)];
        var available = $"Available commands: {string.Join(", ", names)}.";
        if (parent is not RootCommand)
        {
            var isTopLevel = parent.Parents.OfType<Command>().Any(root => root.Subcommands.Any(one => one.Name == name));
            return $"Unknown command '{parent.Name} {name}'. "
                + (isTopLevel ? $"Did you mean '{name}'?" : SpellingSuggestions.FormatSuggestion(name, names, available));
        }

        return $"Unknown command '{name}'. " + (name.All(char.IsAsciiDigit)
            ? $"To start the simulator on that port, use '--port {name}'. "
                + $"To start a real node, use 'node --id <name> --port {name}'."
            : FindIntended(parent, name) is [_, ..] intended
                ? $"Did you mean '{string.Join("' or '", intended)}'?"
                : $"{available} Omit the command to start the simulator.");
    }

    private static string[] FindIntended(Command root, string name)
    {
        if (CommandsBySynonym.TryGetValue(name, out var intended))
        {
            return [intended];
        }

        // A top-level command comes first, so that it hides a subcommand with the same name.
        var paths = root.Subcommands.Select(command => (command.Name, Path: command.Name))
            .Concat(root.Subcommands.SelectMany(
                group => group.Subcommands, (group, command) => (command.Name, Path: $"{group.Name} {command.Name}")))
            .DistinctBy(command => command.Name).ToDictionary(command => command.Name, command => command.Path);
        return [.. SpellingSuggestions.FindClosest(name, paths.Keys).Select(closest => paths[closest])];
    }
}
