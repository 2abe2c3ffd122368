using DynamoKv.Engine.Listings;

namespace DynamoKv.Web.Api.Listings;

/// <summary>The header that asks for larger pages of keys, because every page costs a request to each member.</summary>
internal static class LargePagesHeader
{
    public const string Name = "X-Dynamo-Large-Pages";

    public const string Description =
        "Set to true for pages of up to 5,000 keys, regardless of limit. Default: false.";

    /// <summary>Returns the page size that the header selects, or null if it selects none.</summary>
    public static int? ParseLimit(HttpRequest request) =>
        ShortPagesHeader.ParseFlag(request, Name) ? (int)ListingBudget.Bounded.Keys : null;
}
