// Route metadata that describes request bodies and alternative responses for the OpenAPI document.
using DynamoKv.Web.Api.ImportExport;
using Microsoft.OpenApi;

namespace DynamoKv.Web.Api.Http.OpenApi;

/// <summary>Route metadata that describes the request body for the OpenAPI document.</summary>
internal sealed record RequestBodyMetadata(bool IsRequired, string ContentType, Func<OpenApiSchema> CreateSchema)
{
    /// <summary>Another content type that the route accepts, whose body is a file instead of JSON.</summary>
    public string? AlternativeContentType { get; private init; }

    public static RequestBodyMetadata Required(params (string Name, ApiValueKind Kind)[] properties) =>
        new(true, "application/json", () => ApiSchemas.CreateObject(properties));

    public static RequestBodyMetadata Optional(params (string Name, ApiValueKind Kind)[] properties) =>
        Required(properties) with { IsRequired = false };

    /// <summary>Describes a body with one JSON object per line.</summary>
    public static RequestBodyMetadata Ndjson(params (string Name, ApiValueKind Kind)[] properties) =>
        Required(properties) with { ContentType = ImportExportEndpoints.NdjsonContentType };

    public RequestBodyMetadata WithRequiredFields(params string[] names) =>
        Adjust(schema => schema.Required = names.ToHashSet());

    public RequestBodyMetadata OrContentType(string type) => this with { AlternativeContentType = type };

    /// <summary>Also accepts a scenario file, as YAML or as a JSON object with the scenario's own fields.</summary>
    public RequestBodyMetadata OrScenarioFile() =>
        Adjust(schema => schema.AdditionalPropertiesAllowed = true).OrContentType("application/yaml");

    private RequestBodyMetadata Adjust(Action<OpenApiSchema> change) => this with
    {
        CreateSchema = () =>
        {
            var schema = CreateSchema();
            change(schema);
            return schema;
        },
    };
}

/// <summary>Route metadata that lists the non-JSON content types of a successful response.</summary>
internal sealed record AlternativeContentTypes(params string[] ContentTypes);

/// <summary>Route metadata that lists alternative schemas for a successful response or an NDJSON line.</summary>
internal sealed record AlternativeResponseSchemas(params Type[] SchemaTypes);
