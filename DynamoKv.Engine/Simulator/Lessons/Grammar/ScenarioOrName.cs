// The scenario of a lesson: its own, or one of the library.
using System.Text.Json.Nodes;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Lessons.Grammar;

/// <summary>Where the scenario of a lesson stands.</summary>
/// <param name="Name">One of the library; null: in the lesson itself.</param>
/// <param name="File">The scenario; of the library: not looked up yet.</param>
internal sealed record LessonSource(string? Name, ScenarioFile File);

/// <summary>
/// A scenario written out, checked as one in a file of its own, or the name of one of the library, which the reader
/// looks up.
/// </summary>
internal sealed class ScenarioOrName : Shape<LessonSource>
{
    public override string Hint => "an inline scenario or the name of a scenario in the library";

    public override string TypeName => "mapping or name";

    public override JsonObject Schema() => Scalars.OneOf(Scalars.Typed("string"), Scalars.Typed("object"));

    public override LessonSource Read(TextNode node, ReadScope scope)
    {
        if (node is TextNode.Scalar)
        {
            return new LessonSource(LessonTypes.Name.Read(node, scope), new ScenarioFile());
        }

        if (node is not TextNode.Mapping)
        {
            return Wrong(node, scope);
        }

        var (file, problems) = ScenarioReader.Read(node);
        foreach (var problem in problems)
        {
            scope.Adopt(problem);
        }

        return new LessonSource(null, file ?? new ScenarioFile());
    }

    public override string Write(LessonSource value) => value.Name ?? "";
}
