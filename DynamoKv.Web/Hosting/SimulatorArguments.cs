namespace DynamoKv.Web.Hosting;

/// <summary>
/// Checks the words after which the simulator starts: the framework would pass over what it does not know, and the
/// simulator would start as if nothing had been said.
/// </summary>
internal static class SimulatorArguments
{
    private const string SeeHelp = "See 'dynamokv --help'.";

    private static readonly string[] Own = ["--port", "--data"];

    /// <summary>The words, when each is a setting with its value.</summary>
    /// <exception cref="SettingException">When one is not; says what was perhaps meant.</exception>
    public static string[] Check(string[] words)
    {
        for (var index = 0; index < words.Length; index++)
        {
            var word = words[index];
            var at = word.IndexOf('=', StringComparison.Ordinal);
            var said = at < 0 ? word : word[..at];
            var name = NameOf(said) ?? (at < 0 ? throw Stray(word) : said);
            if (at == word.Length - 1 && Array.Exists(words, other => other.StartsWith(said + ":", StringComparison.OrdinalIgnoreCase)))
            {
                continue; // a section without a value of its own: whoever hands a whole configuration on names it too
            }

            if (!IsKnown(name) || said.Equals("data", StringComparison.OrdinalIgnoreCase)) // port is a setting, data is the short name of one
            {
                throw Unknown(said, name);
            }

            if (at < 0 && (++index == words.Length || words[index].StartsWith("--", StringComparison.Ordinal)))
            {
                throw new SettingException($"Option {word} requires a value. {SeeHelp}");
            }
        }

        return words;
    }

    /// <summary>A switch without what marks it as one; null: it is none.</summary>
    private static string? NameOf(string word) =>
        word.StartsWith("--", StringComparison.Ordinal) ? word[2..] : word.StartsWith('/') ? word[1..] : null;

    private static bool IsKnown(string name) =>
        Own.Contains("--" + name, StringComparer.OrdinalIgnoreCase) || name.Equals(CommandLine.NodeIdVariable, StringComparison.OrdinalIgnoreCase)
        || name.StartsWith(ServerOptions.Section + ":", StringComparison.OrdinalIgnoreCase) // its reader names a wrong one
        || (FrameworkSettings.Contain(name) && ServerOptions.MeantBy(name) is null);

    private static SettingException Stray(string word) => new(CommandLine.Verbs.Contains(word)
        ? $"The command '{word}' must be the first argument. {SeeHelp}"
        : $"Unexpected argument '{word}'. {SeeHelp}");

    private static SettingException Unknown(string word, string name)
    {
        if (ServerOptions.MeantBy(name) is { } meant)
        {
            return new SettingException($"Unknown setting '{word}'. Did you mean '--{meant}'?");
        }

        return new SettingException(CommandSwitch.Find(CommandSwitch.OfNode, word) switch
        {
            null => $"Unknown option '{word}'. {MeantWord.Advice(word, Own, SeeHelp)}",
            { } own when Own.Contains(own.Name) => $"Unknown option '{word}'. Use '{own.Name}' instead.",
            { } ofNode when ofNode.Name == word =>
                $"Option '{word}' applies only to a real node. Use it with the 'node' command. {MeantWord.SeeHelp("node")}",
            { } ofNode =>
                $"Unknown option '{word}'. To start a real node, use 'node {ofNode.Name} ...'. {MeantWord.SeeHelp("node")}",
        });
    }
}
