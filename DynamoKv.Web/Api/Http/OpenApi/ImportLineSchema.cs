using Microsoft.OpenApi;

namespace DynamoKv.Web.Api.Http.OpenApi;

/// <summary>Describes a line of an import: a key with either its siblings or the fields of a single version.</summary>
internal static class ImportLineSchema
{
    private static readonly (string Name, ApiValueKind Kind)[] VersionFields =
    [
        ("value", ApiValueKind.Text), ("encoding", ApiValueKind.Text), ("content_type", ApiValueKind.Text),
        ("metadata", ApiValueKind.Text), ("timestamp", ApiValueKind.Decimal), ("dot", ApiValueKind.Text),
        ("expires_at", ApiValueKind.Decimal), ("ttl_seconds", ApiValueKind.Number),
    ];

    public static OpenApiSchema Create()
    {
        var version = ApiSchemas.CreateObject(VersionFields);
        version.Required = new HashSet<string> { "value" };
        var line = ApiSchemas.CreateObject(
        [
            ("key", ApiValueKind.Text), ("context", ApiValueKind.Text), ("exported_at", ApiValueKind.Decimal),
            .. VersionFields,
        ]);
        line.Description = "A key with either 'siblings' or the fields of a single version, such as 'value'.";
        line.Properties!["siblings"] = new OpenApiSchema { Type = JsonSchemaType.Array, Items = version };
        line.Required = new HashSet<string> { "key" };
        return line;
    }
}
