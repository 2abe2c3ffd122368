using System.Text.Json.Nodes;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Scenarios.Shapes;

/// <summary>Parses a value, or a keyword that stands for null, such as "free" or "unlimited".</summary>
/// <param name="inner">Never sees a null value.</param>
internal sealed class KeywordOrValueCodec<T>(string keyword, ScenarioValueCodec<T> inner) : ScenarioValueCodec<T?>
{
    public override string ExpectedInput => $"'{keyword}', {inner.ExpectedInput}";

    public override string TypeName => $"{inner.TypeName} or `{keyword}`";

    public override bool WritesNull => true;

    public override JsonObject BuildJsonSchema() =>
        ScalarCodecs.CreateAnyOfSchema(inner.BuildJsonSchema(), new JsonObject { ["enum"] = new JsonArray(keyword) });

    public override T? Parse(TextNode node, ScenarioParseContext scope) =>
        node is TextNode.Scalar scalar && ScalarCodecs.MatchesKeyword(scalar.Value, keyword)
            ? default
            : inner.Parse(node, scope);

    public override string Format(T? value) => value is null ? keyword : inner.Format(value);
}
