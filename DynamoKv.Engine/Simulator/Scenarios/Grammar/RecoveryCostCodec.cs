using System.Text.Json.Nodes;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Scenarios.Grammar;

/// <summary>Parses "cluster.service.background": a latency, or "free" for null.</summary>
internal sealed class RecoveryCostCodec : ScenarioValueCodec<Latency?>
{
    public override string ExpectedInput => $"'{DefaultedField.Free}', {LatencyGrammar.Latency.ExpectedInput}";

    public override string TypeName => $"{LatencyGrammar.Latency.TypeName} or `{DefaultedField.Free}`";

    public override bool WritesNull => true;

    public override JsonObject BuildJsonSchema() => ScalarCodecs.CreateAnyOfSchema(
        LatencyGrammar.Latency.BuildJsonSchema(), new JsonObject { ["enum"] = new JsonArray(DefaultedField.Free) });

    public override Latency? Parse(TextNode node, ScenarioParseContext scope) =>
        node is TextNode.Scalar scalar && ScalarCodecs.MatchesKeyword(scalar.Value, DefaultedField.Free)
            ? null
            : LatencyGrammar.Latency.Parse(node, scope);

    public override string Format(Latency? value) =>
        value is null ? DefaultedField.Free : LatencyGrammar.Latency.Format(value);
}
