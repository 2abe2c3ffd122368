using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Scenarios.Grammar;

namespace DynamoKv.Engine.Scenarios;

/// <summary>Writes a scenario as YAML in the current format, without default values.</summary>
public static class ScenarioWriter
{
    /// <summary>Returns the YAML text, which ends with a newline.</summary>
    public static string Write(ScenarioFile file)
    {
        ArgumentNullException.ThrowIfNull(file);
        return string.Concat(ScenarioGrammar.File.FormatLines(file)!.Select(line => $"{line}\n"));
    }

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
