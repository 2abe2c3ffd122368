using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Json.Schema;

namespace DynamoKv.Tests.Api.Http;

/// <summary>
/// Validates responses against the statuses, media types and schemas in a server's OpenAPI document. Schemas are
/// treated as closed, so an undocumented property is also a violation.
/// </summary>
public sealed class OpenApiResponseValidator
{
    private const string SchemaRefPrefix = "#/components/schemas/";

    /// <summary>Compiling schemas is slow, so servers with the same OpenAPI components share this cache.</summary>
    private static readonly ConcurrentDictionary<string, ConcurrentDictionary<string, JsonSchema>> CompiledSchemaCache = new(StringComparer.Ordinal);

    private readonly IReadOnlyList<Route> _routes;
    private readonly JsonObject _componentSchemas;
    private readonly ConcurrentDictionary<string, JsonSchema> _compiledSchemas;

    public OpenApiResponseValidator(string json)
    {
        var document = JsonNode.Parse(json)!;
        _componentSchemas = DisallowAdditionalProperties(document["components"]!["schemas"]!.AsObject());
        _compiledSchemas = CompiledSchemaCache.GetOrAdd(_componentSchemas.ToJsonString(), _ => new(StringComparer.Ordinal));
        _routes =
        [
            .. document["paths"]!.AsObject()
                .Select(path => new Route(BuildRouteRegex(path.Key), path.Key.Count(letter => letter == '/'), path.Value!.AsObject()))
                .OrderByDescending(route => route.Depth),
        ];
    }

    /// <summary>The number of responses validated against the document.</summary>
    public int ValidatedCount { get; private set; }

    /// <summary>
    /// Describes how a response violates the document. Returns null if the response is valid or the operation is not
    /// documented.
    /// </summary>
    public string? FindViolation(HttpMethod method, string target, BufferedResponse reply)
    {
        var path = target.Split('?')[0];
        var operation = _routes.FirstOrDefault(route => route.PathRegex.IsMatch(path))?.Operations[method.Method.ToLowerInvariant()];
        if (operation is null)
        {
            return null;
        }

        ValidatedCount++;
        var responses = operation["responses"]!.AsObject();
        var documented = responses[reply.Status.ToString(CultureInfo.InvariantCulture)] ?? (reply.Status >= 400 ? responses["default"] : null);
        var where = $"{method} {path} returned {reply.Status} as {reply.MediaType}";
        if (documented is null)
        {
            return $"{where}: the document knows only {string.Join(", ", responses.Select(one => one.Key))}.";
        }

        if (method == HttpMethod.Head || reply.Body.Length == 0 || IsRawValue(target, reply))
        {
            return null;
        }

        var types = documented["content"]?.AsObject();
        if (reply.MediaType is null || types is null || !types.TryGetPropertyValue(reply.MediaType, out var type))
        {
            return $"{where}: the document knows only {string.Join(", ", types?.Select(one => one.Key) ?? [])}.";
        }

        return type?["schema"] is { } schema
            && GetJsonPayloads(reply)
                .Select(text => ValidateJson(schema, text))
                .FirstOrDefault(violation => violation is not null) is { } violation
            ? $"{where}: {violation}"
            : null;
    }

    // A raw or short read returns the stored bytes with their own type, which the document describes only in prose.
    private static bool IsRawValue(string target, BufferedResponse reply) => reply.Status == 200
        && (reply.Headers.ContainsKey("Preference-Applied")
            || target.Split('?', '&').Contains("raw=true", StringComparer.OrdinalIgnoreCase));

    private static string[] GetJsonPayloads(BufferedResponse reply) => reply.MediaType switch
    {
        "application/x-ndjson" => Encoding.UTF8.GetString(reply.Body).Split('\n', StringSplitOptions.RemoveEmptyEntries),
        { } type when type.EndsWith("json", StringComparison.Ordinal) => [Encoding.UTF8.GetString(reply.Body)],
        _ => [],
    };

    private string? ValidateJson(JsonNode schema, string text)
    {
        using var value = JsonDocument.Parse(text);
        var result = _compiledSchemas.GetOrAdd(schema.ToJsonString(), CompileSchema).Evaluate(value.RootElement, new EvaluationOptions { OutputFormat = OutputFormat.List });
        return result.IsValid
            ? null
            : string.Join(
                "; ",
                (result.Details ?? []).Where(one => one.Errors is not null)
                    .SelectMany(one => one.Errors!.Select(error => $"{one.InstanceLocation}: {error.Value}")))
                + " in " + text[..Math.Min(text.Length, 300)];
    }

    // Includes only the components that the schema uses, because compiling all of them takes much longer.
    private JsonSchema CompileSchema(string schema)
    {
        var (root, definitions) = (RewriteRefsToDefs(JsonNode.Parse(schema)!), new JsonObject());
        AddReferences(root);
        return JsonSchema.FromText(
            new JsonObject { ["allOf"] = new JsonArray(root), ["$defs"] = definitions }.ToJsonString());

        void AddReferences(JsonNode node)
        {
            var names = Regex.Matches(node.ToJsonString(), @"#/\$defs/(\w+)").Select(match => match.Groups[1].Value);
            foreach (var name in names.Where(name => !definitions.ContainsKey(name)))
            {
                AddReferences(definitions[name] = _componentSchemas[name]!.DeepClone());
            }
        }
    }

    private static JsonObject DisallowAdditionalProperties(JsonObject schemas)
    {
        var closed = RewriteRefsToDefs(schemas).AsObject();
        foreach (var schema in closed.Select(one => one.Value!.AsObject()).Where(one => one.ContainsKey("properties") && !one.ContainsKey("additionalProperties")))
        {
            schema["additionalProperties"] = false;
        }

        return closed;
    }

    private static JsonNode RewriteRefsToDefs(JsonNode node) => JsonNode.Parse(node.ToJsonString().Replace(SchemaRefPrefix, "#/$defs/", StringComparison.Ordinal))!;

    // Only the key parameter may contain slashes.
    private static Regex BuildRouteRegex(string template) => new(
        "^" + Regex.Replace(Regex.Escape(template), @"\\\{(\w+)}", match => match.Groups[1].Value == "key" ? "(.+)" : "([^/]+)") + "$",
        RegexOptions.CultureInvariant);

    private sealed record Route(Regex PathRegex, int Depth, JsonObject Operations);
}
