using System.Text.Json.Nodes;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Lessons.Grammar;

/// <summary>Resolves a codec on first use, which allows recursive grammars such as nested checks.</summary>
internal sealed class DeferredCodec<T>(string hint, Func<ScenarioValueCodec<T>> getCodec) : ScenarioValueCodec<T>
{
    public override string ExpectedInput => hint;

    public override string TypeName => "check";

    public override JsonObject BuildJsonSchema() => ScalarCodecs.CreateTypeSchema("object");

    public override T Parse(TextNode node, ScenarioParseContext scope) => getCodec().Parse(node, scope);

    public override string Format(T value) => "";
}
