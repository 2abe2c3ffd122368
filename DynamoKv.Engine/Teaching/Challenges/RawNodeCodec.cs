using System.Text.Json.Nodes;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Challenges;

/// <summary>Keeps a value unparsed, because its type depends on the field that it later replaces.</summary>
internal sealed class RawNodeCodec : ScenarioValueCodec<TextNode>
{
    public override string ExpectedInput => "a value";

    public override JsonObject BuildJsonSchema() => [];

    public override TextNode Parse(TextNode node, ScenarioParseContext scope) => node;

    public override string Format(TextNode value) => YamlFlowFormatter.Format(value);
}
