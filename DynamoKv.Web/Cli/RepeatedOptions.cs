using System.CommandLine;

namespace DynamoKv.Web.Cli;

/// <summary>Collects the values of a command line's options, and warns if a later one discards an earlier one.</summary>
internal sealed class RepeatedOptions
{
    private readonly List<(string Key, string Name, string Value)> _given = [];

    /// <summary>One warning for each affected option. The values are omitted, because they may be secrets.</summary>
    public IReadOnlyList<string> Warnings =>
    [
        .. from repeats in _given.GroupBy(one => one.Key, StringComparer.OrdinalIgnoreCase)
           where repeats.DistinctBy(one => one.Value).Skip(1).Any()
           let names = string.Join(" or ", repeats.Select(one => one.Name).Distinct(StringComparer.OrdinalIgnoreCase))
           select $"Warning: {names} is specified more than once, with different values. Only the last one is used.",
    ];

    public void Add(Option option, string value)
    {
        if (option is not ListOption)
        {
            Add((option as SettingOption)?.Key ?? option.Name, option.Name, value);
        }
    }

    /// <param name="key">The setting's key, which an option and the setting's full name share.</param>
    /// <param name="name">The name that the user typed.</param>
    public void Add(string key, string name, string value) => _given.Add((key, name, value));
}
