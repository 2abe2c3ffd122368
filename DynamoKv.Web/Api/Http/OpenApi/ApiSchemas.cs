using Microsoft.OpenApi;

namespace DynamoKv.Web.Api.Http.OpenApi;

/// <summary>Creates OpenAPI schemas for parameters and bodies that have no C# type.</summary>
internal static class ApiSchemas
{
    public static OpenApiSchema Create(ApiValueKind kind) => kind switch
    {
        // Generators default to 32 bits, which is too small for a ring position or an event number.
        ApiValueKind.Number => new() { Type = JsonSchemaType.Integer, Format = "int64" },
        ApiValueKind.Decimal => new() { Type = JsonSchemaType.Number, Format = "double" },
        ApiValueKind.Flag => new() { Type = JsonSchemaType.Boolean },
        _ => new() { Type = JsonSchemaType.String },
    };

    /// <summary>Creates the schema of a request object. The server rejects unknown fields.</summary>
    public static OpenApiSchema CreateObject(params (string Name, ApiValueKind Kind)[] properties) => new()
    {
        Type = JsonSchemaType.Object,
        Properties = properties.ToDictionary(one => one.Name, IOpenApiSchema (one) => Create(one.Kind)),
        AdditionalPropertiesAllowed = false,
    };

    /// <summary>Creates the schema of a body that is text or bytes instead of JSON.</summary>
    public static OpenApiSchema CreateFile(string contentType) =>
        new() { Type = JsonSchemaType.String, Format = contentType == "application/octet-stream" ? "binary" : null };
}
