using DynamoKv.Web.Api.Listings;

namespace DynamoKv.Web.Api.ImportExport;

/// <summary>The header that declares an import to be a part of an export. The instance marks the route.</summary>
/// <remarks>It is not a query parameter, because a server of 0.13.0 refuses one that it does not know.</remarks>
internal sealed class ImportPartHeader
{
    public const string Name = "X-Dynamo-Import-Part";

    public const string Description =
        "Set to true if the body is only a part of an export, so that missing lines do not make 'done' false. "
        + "Default: false.";

    public static ImportPartHeader Instance { get; } = new();

    public static bool IsSet(HttpRequest request) => ShortPagesHeader.ParseFlag(request, Name);
}
