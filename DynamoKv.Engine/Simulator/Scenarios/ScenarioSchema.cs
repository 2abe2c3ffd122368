using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using DynamoKv.Engine.Scenarios.Grammar;

namespace DynamoKv.Engine.Scenarios;

/// <summary>Generates the JSON Schema and the Markdown reference for the scenario language.</summary>
internal static class ScenarioSchema
{
    private static readonly JsonSerializerOptions IndentedJsonOptions = new() { WriteIndented = true, NewLine = "\n", Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Returns the JSON Schema (draft 2020-12), which editors can use for validation.</summary>
    public static string ToJson()
    {
        var schema = ScenarioGrammar.File.BuildJsonSchema();
        schema.Insert(0, "$schema", "https://json-schema.org/draft/2020-12/schema");
        schema.Insert(1, "title", "DynamoKv scenario");
        schema["$defs"] = new JsonObject { ["distribution"] = LatencyGrammar.GetSchemaDefinition(), ["selector"] = NodeSelectorCodec.GetSchemaDefinition() };
        return schema.ToJsonString(IndentedJsonOptions) + "\n";
    }

    public static string ToMarkdown() => ScenarioReference.ToMarkdown();
}
