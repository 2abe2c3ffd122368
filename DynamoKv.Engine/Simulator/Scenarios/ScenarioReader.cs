// Texts to scenarios.
using DynamoKv.Engine.Scenarios.Grammar;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;
using DynamoKv.Engine.Simulation.Runtime;

namespace DynamoKv.Engine.Scenarios;

/// <summary>What came of reading a text: a scenario, or all that is wrong with it.</summary>
/// <param name="File">The scenario; null: it has problems.</param>
/// <param name="Problems">What is wrong, in the order of the text; empty: nothing.</param>
public sealed record ScenarioReading(ScenarioFile? File, ImmutableArray<ScenarioProblem> Problems);

/// <summary>Reads scenarios: YAML, or JSON as the same thing.</summary>
public static class ScenarioReader
{
    /// <summary>Reads a text. An invalid one never becomes a scenario.</summary>
    public static ScenarioReading Read(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        try
        {
            return Read(YamlText.Parse(text));
        }
        catch (TextException broken)
        {
            return new ScenarioReading(null, [new ScenarioProblem(broken.At, "", broken.Message)]);
        }
    }

    /// <summary>
    /// Reads the bytes of a file or of a body. A text in an encoding that is not read never becomes a scenario.
    /// </summary>
    public static ScenarioReading Read(ReadOnlySpan<byte> bytes)
    {
        try
        {
            return Read(TextDecoding.Decode(bytes));
        }
        catch (TextEncodingException wrong)
        {
            return new ScenarioReading(null, [ScenarioProblem.Of(wrong)]);
        }
    }

    /// <summary>Reads a text that has to be right.</summary>
    /// <exception cref="FormatException">When it is not: the message has a line for each problem.</exception>
    public static ScenarioFile Require(string text)
    {
        var (file, problems) = Read(text);
        return file ?? throw new FormatException(string.Join('\n', problems));
    }

    /// <summary>Reads nodes; the cells of a sweep are tried too.</summary>
    internal static ScenarioReading Read(TextNode root)
    {
        var scope = new ReadScope();
        NoteRacks(root, scope);
        var file = ScenarioGrammar.File.Read(root, scope);
        foreach (var problem in scope.Count == 0 ? FileRules.Problems(file) : [])
        {
            scope.Fail(PlaceOf(root, problem), problem.Message);
        }

        if (scope.Count == 0)
        {
            SweepCells.Check(root, file, scope);
        }

        ImmutableArray<ScenarioProblem> problems = [.. scope.Problems.OrderBy(one => one.At.Line).ThenBy(one => one.At.Column)];
        return new ScenarioReading(problems.IsEmpty ? file : null, problems);
    }

    // Racks and nodes look alike, and faults may stand above the cluster.
    private static void NoteRacks(TextNode root, ReadScope scope)
    {
        if (root is TextNode.Mapping file && file.Find("cluster") is TextNode.Mapping cluster && cluster.Find("racks") is TextNode.Mapping racks)
        {
            scope.Racks.UnionWith(racks.Entries.Select(entry => entry.Name.Value));
        }
    }

    // Falls back to the enclosing section, and then to the whole file, if the text does not contain the item.
    private static TextNode PlaceOf(TextNode root, ScenarioError error)
    {
        if (root is not TextNode.Mapping file || error.Section == ScenarioError.WholeFile)
        {
            return root;
        }

        var section = Below(file, error.Section);
        var items = (section as TextNode.Sequence)?.Items ?? [];
        var item = error.Index is { } index ? items.ElementAtOrDefault(index) : items.FirstOrDefault(one => HasId(one, error.Id));
        return item ?? section ?? root;
    }

    // "cluster.gossip.seeds" as far as it is there.
    private static TextNode? Below(TextNode.Mapping file, string path)
    {
        TextNode? found = null;
        foreach (var name in path.Split('.'))
        {
            if ((found ?? file) is not TextNode.Mapping map || map.Find(name) is not { } below)
            {
                break;
            }

            found = below;
        }

        return found;
    }

    private static bool HasId(TextNode item, string? id) =>
        item is TextNode.Mapping map && map.Find("id") is TextNode.Scalar scalar && scalar.Value == id;
}
