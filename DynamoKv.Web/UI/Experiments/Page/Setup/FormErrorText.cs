using System.Text.RegularExpressions;
using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.UI.Experiments.Page.Faults;

namespace DynamoKv.Web.UI.Experiments.Page.Setup;

/// <summary>Rewords a scenario's error for the form, which shows labels instead of YAML fields and lines.</summary>
internal static partial class FormErrorText
{
    /// <summary>Removes locations, and replaces each field that the form shows with its label.</summary>
    public static string Format(string reason, ScenarioFile file)
    {
        ExperimentSetting[] settings =
        [
            ExperimentSettings.Duration, ExperimentSettings.TargetSuccess, ExperimentSettings.TargetP99,
            .. file.Faults.SelectMany(FaultSettings.GetTimes),
            .. file.Faults.SelectMany(fault => FaultSettings.GetFields(fault, file)),
            .. ExperimentSettings.GetComparable(file),
        ];
        return ValueWords.Capitalize(FieldRegex().Replace(LocationRegex().Replace(reason, ""), field =>
            FindLabel(settings, field.Groups["name"].Value) is { } label ? $"“{label}”" : field.Value));
    }

    // An error names a field by the end of its path, or by a section that has only one setting.
    private static string? FindLabel(ExperimentSetting[] settings, string name)
    {
        name = name.StartsWith("load.", StringComparison.Ordinal) ? "work" + name : name; // The simulator's name.
        var section = Array.FindAll(settings, one => one.Path.StartsWith($"{name}.", StringComparison.Ordinal));
        return Array.Find(settings, one => $".{one.Path}".EndsWith($".{name}", StringComparison.Ordinal))?.Label
            ?? (section is [var only] ? only.Label : null);
    }

    [GeneratedRegex(
        @"^sweep: |line \d+, column \d+: |(?<=^|: )(?:clients|cluster|faults|network|target|workload)\S*: ")]
    private static partial Regex LocationRegex();

    // A value that the user typed follows "found", and stays as it is.
    [GeneratedRegex(@"(?<!found )'(?<name>[a-z_.]+)'|(?<![\w'.])(?<name>[a-z_]+(?:\.[\w-]+)+)")]
    private static partial Regex FieldRegex();
}
