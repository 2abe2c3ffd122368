// Parses scenario files and reports their errors.
using DynamoKv.Engine.Scenarios.Grammar;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;
using DynamoKv.Engine.Simulation.Runtime.Validation;

namespace DynamoKv.Engine.Scenarios;

/// <summary>The result of parsing a scenario file.</summary>
/// <param name="File">The scenario, or null if the file has errors.</param>
/// <param name="Problems">The errors, in source order.</param>
public sealed record ScenarioReading(ScenarioFile? File, ImmutableArray<ScenarioProblem> Problems);

/// <summary>Parses and validates scenarios written in YAML or JSON.</summary>
/// <remarks>
/// Each field is defined once, in the grammar, so the parser, the writer and the schema cannot diverge. Scalars are
/// read as text and typed by their field. YAML anchors are rejected, because they let a small file expand without
/// limit. A sweep modifies the parsed tree and reads it again, so each cell is validated like a file.
/// </remarks>
public static class ScenarioReader
{
    public static ScenarioReading Read(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        return YamlFileReader.Read(text, Read, problem => new(null, [problem]));
    }

    /// <summary>Decodes and parses a scenario. An unsupported encoding is reported as an error.</summary>
    public static ScenarioReading Read(ReadOnlySpan<byte> bytes) =>
        YamlFileReader.Read(bytes, Read, problem => new(null, [problem]));

    /// <summary>Parses a scenario, throwing a <see cref="FormatException"/> that lists any errors.</summary>
    public static ScenarioFile Require(string text)
    {
        var (file, problems) = Read(text);
        return file ?? throw new FormatException(string.Join('\n', problems));
    }

    /// <summary>
    /// Reads the scenario that was written with a run. A field that it omits had its basic default in that run.
    /// </summary>
    internal static ScenarioReading ReadStored(string text)
    {
        var reading = Read(text);
        return reading.File is { } file ? reading with { File = ProductionDefaults.Remove(file) } : reading;
    }

    /// <summary>Parses the fields and applies their defaults, without validating the scenario as a whole.</summary>
    internal static ScenarioFile Parse(TextNode root, ScenarioParseContext scope)
    {
        var file = ScenarioGrammar.File.Parse(root, scope);
        return scope.ErrorCount == 0 ? ProductionDefaults.Apply(file, root) : file;
    }

    internal static ScenarioReading Read(TextNode root)
    {
        root = ScenarioMigration.Apply(root);
        var scope = new ScenarioParseContext();
        CollectRackNames(root, scope);
        var file = Parse(root, scope);
        foreach (var problem in scope.ErrorCount == 0 ? ScenarioFileValidator.FindErrors(file) : [])
        {
            scope.ReportError(FindErrorLocation(root, problem), problem.Message);
        }

        if (scope.ErrorCount == 0)
        {
            SweepCells.Validate(root, file, scope);
        }

        var problems = scope.ProblemsInSourceOrder;
        return new ScenarioReading(problems.IsEmpty ? file : null, problems);
    }

    // Rack names look like node names, and "faults" may precede "cluster" in the file, so collect the racks first.
    private static void CollectRackNames(TextNode root, ScenarioParseContext scope)
    {
        if (root is TextNode.Mapping file && file.Find("cluster") is TextNode.Mapping cluster && cluster.Find("racks") is TextNode.Mapping racks)
        {
            scope.Racks.UnionWith(racks.Entries.Select(entry => entry.Name.Value));
        }
    }

    // Locates the invalid item in the source, falling back to its section and then to the whole file.
    private static TextNode FindErrorLocation(TextNode root, ScenarioError error)
    {
        if (root is not TextNode.Mapping file || error.Section == ScenarioError.WholeFile)
        {
            return root;
        }

        var section = FindDeepestNode(file, error.Section);
        var items = (section as TextNode.Sequence)?.Items ?? [];
        var item = error.Index is { } index ? items.ElementAtOrDefault(index) : items.FirstOrDefault(one => HasId(one, error.Id));
        return item ?? section ?? root;
    }

    // Follows a dotted path such as "cluster.gossip.seeds" as far as it exists.
    private static TextNode? FindDeepestNode(TextNode.Mapping file, string path)
    {
        TextNode? found = null;
        foreach (var name in path.Split('.'))
        {
            if ((found ?? file) is not TextNode.Mapping map || map.Find(name) is not { } child)
            {
                break;
            }

            found = child;
        }

        return found;
    }

    private static bool HasId(TextNode item, string? id) =>
        item is TextNode.Mapping map && map.Find("id") is TextNode.Scalar scalar && scalar.Value == id;
}
