using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Scenarios.Grammar;

namespace DynamoKv.Engine.Scenarios;

/// <summary>Writes scenarios as YAML. What holds anyway is left out; what is read back is the same.</summary>
public static class ScenarioWriter
{
    /// <summary>The text, which ends with a line break.</summary>
    public static string Write(ScenarioFile file)
    {
        ArgumentNullException.ThrowIfNull(file);
        return string.Concat(ScenarioGrammar.File.WriteLines(file)!.Select(line => $"{line}\n"));
    }

    /// <summary>What an assertion says: what its kind means and, in brackets, the words that stand there. No full stop.</summary>
    public static string Describe(Assertion assertion)
    {
        ArgumentNullException.ThrowIfNull(assertion);
        var text = AssertionGrammar.Assertion.Write(assertion with { Id = "x", Expect = Expected.Pass });
        var words = text[(text.IndexOf("id: x", StringComparison.Ordinal) + 5)..].Trim(' ', ',', '}');
        return AssertionGrammar.Assertion.Describe(assertion).Replace("`", "", StringComparison.Ordinal)
            + (words.Length == 0 ? "" : $" ({words})");
    }
}
