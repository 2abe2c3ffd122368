// Collects the errors found while parsing a scenario.
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Scenarios.Shapes;

/// <summary>An error in a scenario file, with its location.</summary>
/// <param name="Path">The path of the field, such as "cluster.quorum.r".</param>
/// <param name="Reason">One sentence that explains how to fix the error.</param>
public sealed record ScenarioProblem(Place At, string Path, string Reason)
{
    public static ScenarioProblem Of(TextEncodingException wrong)
    {
        ArgumentNullException.ThrowIfNull(wrong);
        return new ScenarioProblem(new Place(wrong.Line, wrong.Column), "", $"The file is {wrong.Cause}. Save it as UTF-8.");
    }

    /// <summary>Formats the error, for example "line 12, column 5: cluster.quorum.r: ...".</summary>
    public override string ToString() => Path.Length == 0 ? $"{At}: {Reason}" : $"{At}: {Path}: {Reason}";
}

/// <summary>Tracks the current field path, the errors and the known racks while a scenario is parsed.</summary>
internal sealed class ScenarioParseContext
{
    /// <summary>The maximum number of errors to report. The earliest errors are the most useful.</summary>
    public const int MaxProblems = 50;

    private readonly List<ScenarioProblem> _problems = [];
    private readonly List<string> _path = [];

    public ImmutableArray<ScenarioProblem> Problems => [.. _problems];

    public ImmutableArray<ScenarioProblem> ProblemsInSourceOrder =>
        [.. _problems.OrderBy(problem => problem.At.Line).ThenBy(problem => problem.At.Column)];

    /// <summary>Includes errors past <see cref="MaxProblems"/>, because codecs detect failure by this count.</summary>
    public int ErrorCount { get; private set; }

    /// <summary>The cluster's rack names, used to distinguish racks from nodes.</summary>
    public HashSet<string> Racks { get; } = new(StringComparer.Ordinal);

    /// <summary>Reports an error, noting any invisible character that may be the cause.</summary>
    public void ReportError(TextNode node, string reason) =>
        AddError(node, node is TextNode.Scalar scalar && PastedCharacter.In(scalar.Value) is { } pasted ? $"{reason} {pasted.Advice}" : reason);

    public void AddError(TextNode node, string reason)
    {
        if (ErrorCount++ < MaxProblems)
        {
            _problems.Add(new ScenarioProblem(node.At, string.Join('.', _path).Replace(".[", "[", StringComparison.Ordinal), reason));
        }
    }

    /// <summary>Adds an error from a separately parsed fragment, prefixed with the current path.</summary>
    public void AddNestedError(ScenarioProblem problem)
    {
        if (ErrorCount++ < MaxProblems)
        {
            _problems.Add(problem with { Path = string.Join('.', _path.Append(problem.Path).Where(part => part.Length > 0)).Replace(".[", "[", StringComparison.Ordinal) });
        }
    }

    public T WithPathSegment<T>(string name, Func<T> read)
    {
        _path.Add(name);
        try
        {
            return read();
        }
        finally
        {
            _path.RemoveAt(_path.Count - 1);
        }
    }
}
