namespace DynamoKv.Web.Api.ImportExport;

/// <summary>The header that defers counting a backup. The instance marks the route for OpenAPI.</summary>
internal sealed class BackupConfirmationHeader
{
    public const string Name = "X-Dynamo-Confirm-Backup";

    /// <summary>The response header that names the node that waits for a confirmation.</summary>
    public const string NodeName = "X-Dynamo-Confirm-Node";

    public const string Description =
        "Set to true to reset the node's backup age only when you confirm the backup, instead of when it has been "
        + $"sent. Unless the backup is partial, the response's {NodeName} header names the node. Default: false.";

    public static BackupConfirmationHeader Instance { get; } = new();

    public static bool IsSet(HttpRequest request) => request.Headers.TryGetValue(Name, out var text)
        && (bool.TryParse(text, out var isSet)
            ? isSet
            : throw ApiException.BadRequest($"The {Name} header is not valid. Use true or false."));
}
