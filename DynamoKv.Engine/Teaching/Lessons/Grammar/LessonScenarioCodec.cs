// Parses a lesson's scenario, which is either inline or a reference to the scenario library.
using System.Text.Json.Nodes;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Lessons.Grammar;

/// <summary>A lesson's inline scenario or its reference to a library scenario.</summary>
/// <param name="Name">The library scenario's name, or null for an inline scenario.</param>
/// <param name="File">The inline scenario, or an empty placeholder for a library scenario.</param>
internal sealed record LessonScenarioSource(string? Name, ScenarioFile File);

/// <summary>Parses either an inline scenario or the name of a library scenario to look up later.</summary>
internal sealed class LessonScenarioCodec : ScenarioValueCodec<LessonScenarioSource>
{
    public override string ExpectedInput => "an inline scenario or the name of a scenario in the library";

    public override string TypeName => "mapping or name";

    public override JsonObject BuildJsonSchema() => ScalarCodecs.CreateAnyOfSchema(ScalarCodecs.CreateTypeSchema("string"), ScalarCodecs.CreateTypeSchema("object"));

    public override LessonScenarioSource Parse(TextNode node, ScenarioParseContext scope)
    {
        if (node is TextNode.Scalar reference)
        {
            return new LessonScenarioSource(reference.Value, new ScenarioFile());
        }

        if (node is not TextNode.Mapping)
        {
            return ReportUnexpectedValue(node, scope);
        }

        var (file, problems) = ScenarioReader.Read(node);
        foreach (var problem in problems)
        {
            scope.AddNestedError(problem);
        }

        return new LessonScenarioSource(null, ProductionDefaults.Remove(file ?? new ScenarioFile()));
    }

    public override string Format(LessonScenarioSource value) => value.Name ?? "";
}
