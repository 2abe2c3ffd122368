using DynamoKv.Web.Api.Data;
using Microsoft.OpenApi;

namespace DynamoKv.Web.Api.Http.OpenApi;

/// <summary>Describes the Prefer header of a get, put or delete, and the headers of its short response.</summary>
internal static class OpenApiShortResponses
{
    private static readonly (string Name, string Description)[] CommonHeaders =
    [
        (ShortResponses.AppliedHeader, $"{ShortResponses.Preference}, if this is a short response instead of JSON."),
        (ShortResponses.KeyHeader, "In a short response, the percent-encoded key."),
    ];

    private static readonly (string Name, string Description)[] ReadHeaders =
    [
        .. CommonHeaders,
        (ShortResponses.TimestampHeader, "In a short response, the time of the write, in seconds."),
        (ShortResponses.ExpiresAtHeader, "In a short response, the time at which the value expires, in seconds."),
    ];

    private static readonly (string Name, string Description)[] DeleteHeaders =
    [
        .. CommonHeaders,
        (DataEndpoints.ContextHeader, "The context for the next write to the key."),
        (ShortResponses.DotHeader, "In a short response, the dot (unique ID) of the new version."),
    ];

    private static readonly (string Name, string Description)[] PutHeaders =
    [
        .. DeleteHeaders,
        (ShortResponses.WarningHeader, "In a short response, a warning about a likely mistake in the request."),
    ];

    public static void Describe(OpenApiOperation operation, string? method)
    {
        var (body, headers) = method switch
        {
            "PUT" => ("no body", PutHeaders),
            "DELETE" => ("no body", DeleteHeaders),
            _ => ("the bytes of the value as its body, with the stored content type", ReadHeaders),
        };
        operation.Parameters!.Add(new OpenApiParameter
        {
            Name = ShortResponses.PreferHeader,
            In = ParameterLocation.Header,
            Description = $"{ShortResponses.Preference} requests a short response. A 200 response with the "
                + $"{ShortResponses.AppliedHeader} header then has {body}. Other responses are JSON as usual.",
            Schema = ApiSchemas.Create(ApiValueKind.Text),
        });
        var response = (OpenApiResponse)operation.Responses!["200"];
        response.Headers ??= new Dictionary<string, IOpenApiHeader>();
        foreach (var (name, description) in headers)
        {
            response.Headers[name] =
                new OpenApiHeader { Description = description, Schema = ApiSchemas.Create(ApiValueKind.Text) };
        }
    }
}
