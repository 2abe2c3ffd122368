// Parses and formats individual scenario entries, such as one fault or one assertion, for the scenario form.
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Web.UI.Scenarios;

/// <summary>The result of parsing or editing part of a scenario: either a value or an error message.</summary>
public readonly record struct ScenarioEditResult<T>(T? Value, string? Error);

/// <summary>Parses and formats individual scenario entries by reusing the scenario file reader and writer.</summary>
public static class ScenarioFragments
{
    private const string ListItemPrefix = "  - ";

    public static ImmutableArray<string> FormatFaults(ScenarioFile file) => FormatListItems(CreateEmptyScenario(file) with { Faults = file.Faults });

    public static ImmutableArray<string> FormatAssertions(ScenarioFile file) =>
        FormatListItems(CreateEmptyScenario(file) with { Assertions = file.Assertions });

    public static ScenarioEditResult<PlannedFault> ParseFault(ScenarioFile file, string line) =>
        ParseEntry(ScenarioWriter.Write(file with { Faults = [], Assertions = [], Sweep = [] }), "faults", line, read => read.Faults.FirstOrDefault());

    public static ScenarioEditResult<Assertion> ParseAssertion(ScenarioFile file, string line) =>
        ParseEntry(ScenarioWriter.Write(file with { Assertions = [], Sweep = [] }), "assert", line, read => read.Assertions.FirstOrDefault());

    /// <summary>Parses a duration such as "90s".</summary>
    public static ScenarioEditResult<TimeSpan?> ConvertDuration(string text)
    {
        var (file, problems) = ScenarioReader.Read($"dynamokv: 1\nname: x\nuntil: {RemoveLineBreaks(text)}\n");
        return file is null ? new(null, problems[0].Reason) : new(file.Until, null);
    }

    public static string CreateUniqueId(string prefix, IEnumerable<string> taken)
    {
        var names = taken.ToHashSet(StringComparer.Ordinal);
        return Enumerable.Range(1, names.Count + 1).Select(number => string.Create(CultureInfo.InvariantCulture, $"{prefix}{number}")).First(name => !names.Contains(name));
    }

    private static ScenarioFile CreateEmptyScenario(ScenarioFile file) => new() { Name = file.Name };

    private static ImmutableArray<string> FormatListItems(ScenarioFile file) =>
        [.. ScenarioWriter.Write(file).Split('\n').Where(line => line.StartsWith(ListItemPrefix, StringComparison.Ordinal)).Select(line => line[ListItemPrefix.Length..])];

    private static ScenarioEditResult<T> ParseEntry<T>(string head, string section, string line, Func<ScenarioFile, T?> find)
        where T : class
    {
        var (file, problems) = ScenarioReader.Read($"{head}{section}:\n{ListItemPrefix}{RemoveLineBreaks(line)}\n");
        var value = file is null ? null : find(file);
        return new(value, value is null ? problems.FirstOrDefault()?.Reason ?? "The entry is empty." : null);
    }

    private static string RemoveLineBreaks(string text) => text.ReplaceLineEndings(" ");
}
