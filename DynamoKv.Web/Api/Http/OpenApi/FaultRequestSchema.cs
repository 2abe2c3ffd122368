using System.Text.Json;
using System.Text.Json.Nodes;
using DynamoKv.Engine.Scenarios.Grammar;
using Microsoft.OpenApi;

namespace DynamoKv.Web.Api.Http.OpenApi;

/// <summary>
/// Describes a fault by converting the scenario grammar's JSON Schema, so that the two cannot diverge. Only the
/// keywords that determine a type are kept. The server reports values that are out of range.
/// </summary>
internal static class FaultRequestSchema
{
    public static OpenApiSchema Create() => ToOpenApi(FaultGrammar.ManualFaultWithOptionalId.BuildJsonSchema());

    private static OpenApiSchema ToOpenApi(JsonNode source)
    {
        var schema = (string?)source["$ref"] switch
        {
            null => ConvertKeywords(source),
            "#/$defs/distribution" => ToOpenApi(LatencyGrammar.GetSchemaDefinition()),
            "#/$defs/selector" => ToOpenApi(NodeSelectorCodec.GetSchemaDefinition()),
            var other => throw new InvalidOperationException($"The fault schema has the unknown reference {other}."),
        };
        schema.Description = (string?)source["description"] ?? schema.Description;
        return schema;
    }

    private static OpenApiSchema ConvertKeywords(JsonNode source)
    {
        var choices = source["const"] is { } only ? [only.DeepClone()]
            : source["enum"]?.AsArray().Select(choice => choice!.DeepClone()).ToList();
        return new OpenApiSchema
        {
            Type = (string?)source["type"] is { } type ? Enum.Parse<JsonSchemaType>(type, ignoreCase: true)
                : choices is null ? null
                : choices[0].GetValueKind() == JsonValueKind.Number ? JsonSchemaType.Integer
                : JsonSchemaType.String,
            Enum = choices,
            AnyOf = source["anyOf"]?.AsArray().Select(IOpenApiSchema (option) => ToOpenApi(option!)).ToList(),
            Items = source["items"] is { } items ? ToOpenApi(items) : null,
            Properties = source["properties"]?.AsObject()
                .ToDictionary(property => property.Key, IOpenApiSchema (property) => ToOpenApi(property.Value!)),
            Required = source["required"]?.AsArray().Select(name => (string)name!).ToHashSet(),
            AdditionalPropertiesAllowed = source["additionalProperties"]?.GetValueKind() != JsonValueKind.False,
        };
    }
}
