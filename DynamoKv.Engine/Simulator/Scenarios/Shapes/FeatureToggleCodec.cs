using System.Text.Json.Nodes;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Scenarios.Shapes;

/// <summary>Parses an optional feature: 'on', 'off' or a mapping, where 'enabled: false' means 'off'.</summary>
internal sealed class FeatureToggleCodec<T>(MappingCodec<T> inner) : ScenarioValueCodec<T?>
    where T : class
{
    private const string EnabledField = "enabled";

    public override string ExpectedInput => $"'on', 'off' or {inner.ExpectedInput}";

    public override string TypeName => "switch";

    public override bool WritesNull => true;

    public override IEnumerable<MappingCodec> Mappings => inner.Mappings;

    public override JsonObject BuildJsonSchema()
    {
        var mapping = inner.BuildJsonSchema();
        var enabled = new JsonObject { ["type"] = "boolean", ["description"] = "Use false to turn the feature off." };
        mapping["properties"]!.AsObject().Insert(0, EnabledField, enabled);
        return ScalarCodecs.CreateAnyOfSchema(new JsonObject { ["enum"] = new JsonArray("on", "off") }, mapping);
    }

    public override T? Parse(TextNode node, ScenarioParseContext scope)
    {
        if (node is TextNode.Scalar { Value: var off } && ScalarCodecs.MatchesKeyword(off, "off"))
        {
            return null;
        }

        if (node is TextNode.Scalar { Value: var on } && ScalarCodecs.MatchesKeyword(on, "on"))
        {
            return inner.Defaults;
        }

        if (node is not TextNode.Mapping mapping)
        {
            return ReportUnexpectedValue(node, scope);
        }

        var isEnabled = mapping.Find(EnabledField) is not { } flag || scope.WithPathSegment(EnabledField, () => ScalarCodecs.Boolean.Parse(flag, scope));
        var value = inner.Parse(mapping.Without(EnabledField), scope);
        return isEnabled ? value : null;
    }

    public override string Format(T? value) => value is null ? "off" : inner.Format(value) is var text && text == "{}" ? "on" : text;
}
