using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Scenarios.Grammar;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Scenarios;

/// <summary>
/// Writes a scenario as YAML in the current format. It omits default values, except those that are special to the
/// production profile.
/// </summary>
public static class ScenarioWriter
{
    /// <summary>Returns the YAML text, which ends with a newline.</summary>
    public static string Write(ScenarioFile file)
    {
        ArgumentNullException.ThrowIfNull(file);
        return WriteWithBasicDefaults(ProductionDefaults.PrepareToWrite(file, isEdited: false));
    }

    /// <summary>Returns a tree in which to change fields. Those that the file omitted follow the changes.</summary>
    internal static TextNode.Mapping WriteTree(ScenarioFile file) => (TextNode.Mapping)YamlText.Parse(
        WriteWithBasicDefaults(ProductionDefaults.PrepareToWrite(file, isEdited: true)));

    /// <summary>Returns the text whose hash identifies the results that 0.13.0 stored for a scenario.</summary>
    internal static string WriteAsRelease13(ScenarioFile file)
    {
        var old = ProductionDefaults.PrepareToWrite(ProductionDefaults.AsInRelease13(file), isEdited: false);
        return WriteWithBasicDefaults(old with
        {
            Network = old.Network with { StatedFields = [] },
            Workload = old.Workload is { } workload
                ? workload with { StatedFields = workload.StatedFields.Remove(DefaultedField.Preload.Path) }
                : null,
        });
    }

    /// <summary>Omits the basic defaults, as the texts do whose hashes identify older stored results.</summary>
    internal static string WriteWithBasicDefaults(ScenarioFile file) =>
        string.Concat(ScenarioGrammar.File.FormatLines(file)!.Select(line => $"{line}\n"));

    /// <summary>Describes an assertion, with its settings in parentheses and no trailing period.</summary>
    public static string Describe(Assertion assertion)
    {
        ArgumentNullException.ThrowIfNull(assertion);
        var text = AssertionGrammar.Assertion.Format(assertion with { Id = "x", Expect = Expected.Pass });
        var settings = text[(text.IndexOf("id: x", StringComparison.Ordinal) + 5)..].Trim(' ', ',', '}');
        return AssertionGrammar.Assertion.Describe(assertion).Replace("`", "", StringComparison.Ordinal)
            + (settings.Length == 0 ? "" : $" ({settings})");
    }
}
