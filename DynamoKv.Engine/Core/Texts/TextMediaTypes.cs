namespace DynamoKv.Engine.Texts;

/// <summary>Decides from a content type whether a value is shown as text.</summary>
internal static class TextMediaTypes
{
    public static bool IsText(string contentType) =>
        contentType.StartsWith("text/", StringComparison.OrdinalIgnoreCase)
        || GetSyntax(contentType)
            is "json" or "ndjson" or "x-ndjson" or "xml" or "yaml" or "x-yaml" or "x-www-form-urlencoded";

    public static bool IsJson(string contentType) => GetSyntax(contentType) == "json";

    /// <summary>Returns the subtype or its suffix, such as "json" for application/problem+json.</summary>
    private static string GetSyntax(string contentType) =>
        contentType.Split(';')[0].Split('/', '+')[^1].Trim().ToLowerInvariant();
}
