using DynamoKv.Engine.Experiments.Conclusions;

namespace DynamoKv.Web.UI.Experiments.Page.Setup;

/// <summary>A scenario field that the form can set or compare. Its values are YAML text.</summary>
/// <param name="Path">The field's path, as in a sweep.</param>
/// <param name="Default">The value when the scenario omits the field.</param>
/// <param name="Options">The values that the menu offers.</param>
public sealed record ExperimentSetting(string Path, string Label, string Default, params string[] Options)
{
    /// <summary>The values that a new comparison starts with. The default is the first three valid options.</summary>
    public string[]? Compared { get; init; }

    /// <summary>False if the options are all possible values, so that the user cannot type another one.</summary>
    public bool AcceptsOther { get; init; } = true;

    /// <summary>An explanation that appears below the values.</summary>
    public string? Note { get; init; }

    /// <summary>Formats the values of a setting that is not a single scenario field.</summary>
    public Func<string, string>? Formatter { get; init; }

    /// <summary>Converts a value to its display text.</summary>
    public string Format(string value) => (Formatter ?? SettingWords.Find(Path).Format)(value);

    public string GetLineName(string value) => SettingWords.Find(Path).GetName(value);

    public string GetPhrase(string value) => SettingWords.Find(Path).GetPhrase(value);

    /// <summary>Creates a setting with a fixed set of values.</summary>
    public static ExperimentSetting CreateChoice(string path, string label, string defaultValue, params string[] options) =>
        new(path, label, defaultValue, options) { AcceptsOther = false };
}
