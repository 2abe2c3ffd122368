using System.Text.Json.Nodes;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Assignments;

/// <summary>Parses a challenge or a lesson, which is either the id of a library file or a whole file inline.</summary>
/// <param name="kind">The word for <typeparamref name="T"/> in error messages.</param>
/// <param name="remedy">What to do about an id that is correct, but not built in.</param>
internal sealed class LibraryOrInlineCodec<T>(
    string kind, string remedy, Func<string, T?> find,
    Func<TextNode, (T?, ImmutableArray<ScenarioProblem>)> readInline)
    : ScenarioValueCodec<T?>
    where T : class
{
    public override string ExpectedInput => $"the id of a built-in {kind}, or a whole {kind} written inline";

    public override JsonObject BuildJsonSchema() => ScalarCodecs.CreateAnyOfSchema(
        ScalarCodecs.CreateTypeSchema("string"), ScalarCodecs.CreateTypeSchema("object"));

    public override T? Parse(TextNode node, ScenarioParseContext scope)
    {
        if (node is TextNode.Mapping)
        {
            var (inline, problems) = readInline(node);
            foreach (var problem in problems)
            {
                scope.AddNestedError(problem);
            }

            return inline;
        }

        if (node is not TextNode.Scalar { Value: { Length: > 0 } id })
        {
            return ReportUnexpectedValue(node, scope);
        }

        var found = find(id);
        if (found is null)
        {
            scope.ReportError(node, $"No built-in {kind} has the id '{id}'. Check the id, or {remedy}.");
        }

        return found;
    }

    public override string Format(T? value) => "";
}
