using System.Text.Json;

namespace DynamoKv.Web.Api.Http.Bodies;

/// <summary>Reads the JSON body of an admin POST request. A missing body is treated as an empty object.</summary>
internal static class AdminRequestBody
{
    private static readonly JsonElement EmptyObject = JsonElement.Parse("{}");

    public static Task<JsonElement> ReadAsync(ApiRequestContext call, params string[] allowed)
    {
        var request = call.Http.Request;
        var hasBody = request.ContentLength is not (null or 0) || request.Headers.TransferEncoding.Count > 0;
        if (!hasBody && request.ContentType is null)
        {
            return Task.FromResult(EmptyObject);
        }

        return RequestBody.IsJson(request)
            ? RequestBody.ReadObjectAsync(call.Http, allowed)
            : throw new ApiException(StatusCodes.Status415UnsupportedMediaType, "Send the body as application/json.");
    }

    public static string GetRequiredString(this JsonElement body, string name) =>
        body.GetOptionalString(name) is { Length: > 0 } text ? text : throw ApiException.BadRequest(
            $"The required field '{name}' is missing. Send {{\"{name}\": \"...\"}}.");

    /// <summary>Returns the cluster node named by a property, or null if the property is absent.</summary>
    public static NodeId? GetNode(this JsonElement body, ApiRequestContext call, string name) =>
        body.GetOptionalString(name) is { } text ? call.ResolveNode(text) : null;

    public static bool GetFlag(this JsonElement body, string name)
    {
        if (!body.TryGetProperty(name, out var property) || property.ValueKind == JsonValueKind.Null)
        {
            return false;
        }

        return property.ValueKind is JsonValueKind.True or JsonValueKind.False
            ? property.GetBoolean()
            : throw ApiException.BadRequest($"The field '{name}' must be true or false.");
    }
}
