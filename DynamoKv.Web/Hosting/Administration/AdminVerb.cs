using DynamoKv.Engine.Storage.Backup;

namespace DynamoKv.Web.Hosting.Administration;

/// <summary>Commands of an administrator, for scripts: 0 done, 1 refused, 2 wrong words, 3 nobody there.</summary>
internal static class AdminVerb
{
    public const int Done = 0;
    public const int Refused = 1;
    public const int Unreachable = 3;

    private const string ExitCodes = """
        Exit codes:
          0   The command succeeded.
          1   The command failed or was rejected. The reason is printed to standard error.
          2   An option or argument is invalid.
          3   The server is unreachable.
        """;

    /// <summary>The verbs that come here.</summary>
    public static bool Knows(string verb) => verb is "admin" or "backup" or "restore" or "health";

    /// <summary>Runs a command.</summary>
    /// <param name="words">The verb and all that follows it.</param>
    /// <param name="environment">What the environment says under a name.</param>
    /// <param name="output">Takes what was asked for.</param>
    /// <param name="errors">Takes the sentence of a failure.</param>
    /// <exception cref="SettingException">When a word is wrong.</exception>
    public static async Task<int> RunAsync(IReadOnlyList<string> words, Func<string, string?> environment, TextWriter output, TextWriter errors)
    {
        var (command, rest) = Find(words);
        if (command is null || rest.Any(word => word is "--help" or "-h" or "-?"))
        {
            await output.WriteLineAsync(command is null ? Overview() : HelpOf(command));
            return Done;
        }

        var (following, switches) = AdminArguments.Read(command, rest);
        using var client = new AdminClient(switches.GetValueOrDefault("url"), Token(switches, environment), AdminReach.Read(switches));
        try
        {
            return await command.RunAsync(new AdminCall(client, following, switches, output, errors));
        }
        catch (Exception failed) when (failed is ServerRefusedException or RestoreRefusedException or BackupRefusedException
            or StoreRefusedException or StoreFailedException or StoreFullException or IOException or UnauthorizedAccessException)
        {
            await errors.WriteLineAsync(failed.Message);
            return Refused;
        }
        catch (ServerUnreachableException silent)
        {
            await errors.WriteLineAsync(silent.Message);
            return Unreachable;
        }
    }

    /// <summary>The command of words, and what follows it; null: none is named, and all are told.</summary>
    internal static (AdminCommand? Command, string[] Following) Find(IReadOnlyList<string> words)
    {
        if (words[0] != "admin")
        {
            return (words[0] switch { "backup" => AdminCommands.Backup, "restore" => AdminCommands.Restore, _ => AdminCommands.Health }, [.. words.Skip(1)]);
        }

        if (words.Count == 1 || words[1] is "--help" or "-h" or "-?" or "help")
        {
            return (null, []);
        }

        return (AdminCommands.All.FirstOrDefault(command => command.Name == words[1])
            ?? throw new SettingException($"Unknown command 'admin {words[1]}'. "
                + MeantWord.Advice(
                    words[1], AdminCommands.All.Select(command => command.Name),
                    $"Available commands: {string.Join(", ", AdminCommands.All.Select(command => command.Name))}.")),
            [.. words.Skip(2)]);
    }

    // Never a word of the command line: everybody on the machine could read it there.
    private static string? Token(IReadOnlyDictionary<string, string> switches, Func<string, string?> environment)
    {
        if (!switches.TryGetValue("token-file", out var file))
        {
            return environment(AdminClient.TokenVariable);
        }

        try
        {
            return SettingFiles.Read(file).Trim();
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            throw new SettingException($"Cannot read the access token file (--token-file): {unreadable.Message}");
        }
    }

    private static string Overview() => string.Join(
        "\n\n",
        "Inspect or change a running cluster through a server's API.",
        "Usage: dynamokv admin <command> [options]",
        HelpText.Section("Commands", [.. AdminCommands.All.Select(command => ($"{command.Name} {command.Words}", command.Help))]),
        HelpText.Options(AdminCommands.OfAll),
        "For help on a command, run 'dynamokv admin <command> --help'.",
        ExitCodes);

    private static string HelpOf(AdminCommand command) => string.Join(
        "\n\n",
        command.Help,
        $"Usage: dynamokv {command.InFull} {command.Words}".TrimEnd() + " [options]",
        HelpText.Options(command.AllSwitches),
        ExitCodes);
}
