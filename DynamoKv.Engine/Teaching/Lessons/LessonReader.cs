// Parses lesson files and reports their errors.
using DynamoKv.Engine.Lessons.Grammar;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Lessons;

/// <summary>The result of parsing a lesson file.</summary>
/// <param name="Lesson">The lesson, or null if the file has errors.</param>
/// <param name="Problems">The errors, in source order.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record LessonReading(Lesson? Lesson, ImmutableArray<ScenarioProblem> Problems);

/// <summary>Parses and validates lessons written in YAML or JSON.</summary>
internal static class LessonReader
{
    /// <summary>Parses a lesson from text.</summary>
    /// <param name="find">Looks up a library scenario by name, returning null if it is missing or invalid.</param>
    public static LessonReading Read(string text, Func<string, ScenarioFile?> find)
    {
        ArgumentNullException.ThrowIfNull(text);
        ArgumentNullException.ThrowIfNull(find);
        return YamlFileReader.Read(text, root => Read(root, find), problem => new(null, [problem]));
    }

    public static LessonReading Read(ReadOnlySpan<byte> bytes, Func<string, ScenarioFile?> find)
    {
        ArgumentNullException.ThrowIfNull(find);
        return YamlFileReader.Read(bytes, root => Read(root, find), problem => new(null, [problem]));
    }

    internal static LessonReading Read(TextNode root, Func<string, ScenarioFile?> find)
    {
        var scope = new ScenarioParseContext();
        var lesson = LessonGrammar.File.Parse(root, scope);
        if (scope.ErrorCount == 0 && lesson.ScenarioName is { } name)
        {
            if (find(name) is { } file)
            {
                lesson = lesson with { Scenario = file };
            }
            else
            {
                scope.ReportError((root as TextNode.Mapping)?.Find("scenario") ?? root, $"The scenario '{name}' is not in the library, or it contains errors.");
            }
        }

        var problems = scope.ProblemsInSourceOrder;
        return new LessonReading(problems.IsEmpty ? lesson with { Source = root } : null, problems);
    }
}
