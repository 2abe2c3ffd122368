using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Grammar;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Grading;

/// <summary>Reads a scenario that a student handed in, and compares it with the teacher's.</summary>
internal static class SubmittedScenario
{
    private const int MaxNameLength = 80;

    /// <summary>
    /// Checks only the syntax. The moves are validated later against the teacher's scenario, and validating the
    /// student's own sweep could take minutes.
    /// </summary>
    /// <exception cref="GradingException">The content is not a scenario.</exception>
    public static ScenarioFile Read(ReadOnlySpan<byte> content, ScenarioFile assignment)
    {
        var (file, problems) = YamlFileReader.Read(content, root => Parse(root, assignment), one => new(null, [one]));
        return file ?? throw new GradingException(SubmissionReader.IsSubmission(content)
            ? "The file is a submission from the homework page, but this assignment requires an exported scenario."
            : $"The file is not a valid scenario: {problems[0]}");
    }

    /// <summary>Describes the differences that may explain why a student saw another result.</summary>
    /// <param name="versions">The teacher's scenario, followed by the cells of its sweep.</param>
    public static IEnumerable<string> DescribeDifferences(ScenarioFile submitted, IReadOnlyList<ScenarioFile> versions)
    {
        var assignment = versions[0];
        if (submitted.Name != assignment.Name)
        {
            yield return $"The scenario is named '{submitted.Name}' instead of '{assignment.Name}', "
                + "so it may belong to another assignment.";
        }

        // An export ends early and may omit assertions, so neither counts as a difference.
        var assertions = versions.SelectMany(file => file.Assertions).Select(AssertionGrammar.Assertion.Format);
        (string Field, bool Differs)[] fields =
        [
            ("seed", unchecked(submitted.Seed - assignment.Seed) >= (ulong)assignment.Repeat),
            ("cluster", Differs(file => new()
            {
                Cluster = submitted.SlowsNode ? file.Cluster : file.Cluster with { SlowNodesQueue = false },
            })),
            ("network", Differs(file => new() { Network = file.Network })),
            ("workload", Differs(file => new()
            {
                Workload = (file.Workload ?? new()) with { Script = [], Stop = null },
                Background = file.Background,
            })),
            ("assert", submitted.Assertions.Select(AssertionGrammar.Assertion.Format).Except(assertions).Any()),
        ];
        if (fields.Where(field => field.Differs).Select(field => $"'{field.Field}'").ToArray() is [_, ..] changed)
        {
            yield return $"The student's changes to {string.Join(", ", changed)} were ignored.";
        }

        bool Differs(Func<ScenarioFile, ScenarioFile> select) =>
            !versions.Select(select).Select(ScenarioWriter.Write).Contains(ScenarioWriter.Write(select(submitted)));
    }

    private static ScenarioReading Parse(TextNode root, ScenarioFile assignment)
    {
        var scope = new ScenarioParseContext();
        scope.Racks.UnionWith(assignment.Cluster.Racks.Select(rack => rack.Name));

        // Students may put their own name in this field, so it need not be a valid scenario name.
        var fields = ScenarioMigration.Apply(root) as TextNode.Mapping;
        var name = (fields?.Find("name") as TextNode.Scalar)?.Value ?? assignment.Name;
        var file = ScenarioGrammar.File.Parse(fields?.With("name", new TextNode.Scalar(root.At, "x")) ?? root, scope);
        return scope.ErrorCount == 0
            ? new(file with { Name = GradeText.Shorten(name, MaxNameLength) }, [])
            : new(null, scope.Problems);
    }
}
