namespace DynamoKv.Web.Hosting;

/// <summary>Turns the switches of a verb into settings, and refuses what is none.</summary>
internal static class VerbSwitches
{
    /// <summary>The settings as --key=value, in order.</summary>
    /// <exception cref="SettingException">When a word is no switch, or its value is missing.</exception>
    public static IReadOnlyList<string> Read(string verb, string[] words, IReadOnlyList<CommandSwitch> switches)
    {
        var settings = new List<string>();
        for (var index = 0; index < words.Length; index++)
        {
            var (name, value) = Split(words[index]);
            var known = switches.FirstOrDefault(one => one.Name == name);
            if (known is null && !IsPlainSetting(name))
            {
                var kind = name.StartsWith('-') ? "Unknown option" : "Unexpected argument";
                throw new SettingException($"{kind} '{words[index]}'. {Advice(verb, name, switches)}");
            }

            value ??= known?.Flag ?? (index + 1 < words.Length && !words[index + 1].StartsWith("--", StringComparison.Ordinal)
                ? words[++index]
                : throw MeantWord.MissingValue(verb, name));
            settings.Add($"--{known?.Setting ?? name[2..]}={value}");
        }

        return settings;
    }

    /// <summary>The right word for one that a verb does not know, or where to look for it.</summary>
    public static string Advice(string verb, string name, IReadOnlyList<CommandSwitch> switches) => CommandSwitch.Find(switches, name) is { } other
        ? $"Use '{other.Name}' instead."
        : ServerOptions.MeantBy(name.TrimStart('-')) is { } setting ? $"Did you mean '--{setting}'?"
        : MeantWord.Advice(name, switches.Select(one => one.Name), MeantWord.SeeHelp(verb));

    private static (string Name, string? Value) Split(string word) =>
        word.IndexOf('=', StringComparison.Ordinal) is > 0 and var at ? (word[..at], word[(at + 1)..]) : (word, null);

    // Any setting of the configuration can be given in full, as for the simulator.
    private static bool IsPlainSetting(string name) =>
        name.StartsWith("--", StringComparison.Ordinal)
        && (name.StartsWith($"--{ServerOptions.Section}:", StringComparison.OrdinalIgnoreCase)
            || (FrameworkSettings.Contain(name[2..]) && ServerOptions.MeantBy(name[2..]) is null));
}
