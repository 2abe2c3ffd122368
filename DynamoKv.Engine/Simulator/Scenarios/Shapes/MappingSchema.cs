using System.Text.Json.Nodes;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Scenarios.Shapes;

/// <summary>Validates the fields of scenario mappings and builds their JSON Schema.</summary>
internal static class MappingSchema
{
    public static void ValidateFields(TextNode.Mapping mapping, IReadOnlyList<MappingField> fields, ScenarioParseContext scope)
    {
        var seen = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        foreach (var entry in mapping.Entries)
        {
            var name = entry.Name;
            if (!fields.Any(definition => entry.IsCalled(definition.Name)))
            {
                scope.ReportError(name, $"Unknown field '{name.Value}'. {KeywordSuggestion.Format(name.Value, [.. fields.Select(definition => definition.Name)])}");
            }
            else if (!seen.Add(name.Value))
            {
                scope.ReportError(name, $"The field '{name.Value}' appears more than once.");
            }
        }

        foreach (var definition in fields)
        {
            if (definition.IsRequired && !seen.Contains(definition.Name))
            {
                scope.ReportError(mapping, $"The required field '{definition.Name}' is missing. Expected {definition.Codec.ExpectedInput}.");
            }
        }
    }

    public static JsonObject BuildJsonSchema(IReadOnlyList<MappingField> fields)
    {
        var properties = new JsonObject();
        foreach (var definition in fields)
        {
            var schema = definition.Codec.BuildJsonSchema();
            schema["description"] = definition.DocumentedDefault is { } value
                ? $"{definition.Summary} Default: {value}."
                : definition.Summary;
            properties[definition.Name] = schema;
        }

        var mappingSchema = new JsonObject { ["type"] = "object", ["additionalProperties"] = false, ["properties"] = properties };
        if (fields.Any(definition => definition.IsRequired))
        {
            mappingSchema["required"] = new JsonArray([.. fields.Where(definition => definition.IsRequired).Select(definition => JsonValue.Create(definition.Name))]);
        }

        return mappingSchema;
    }
}
