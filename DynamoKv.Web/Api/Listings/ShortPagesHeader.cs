using DynamoKv.Engine.Listings;

namespace DynamoKv.Web.Api.Listings;

/// <summary>The header that bounds the work for a page of keys. The instance marks the route for OpenAPI.</summary>
internal sealed class ShortPagesHeader
{
    public const string Name = "X-Dynamo-Short-Pages";

    public const string Description =
        "Set to true to bound the work for this page. The page can then be short or empty although more keys follow, "
        + "for example after many deleted or expired keys. Continue until next_cursor is null. Default: false.";

    public static ShortPagesHeader Instance { get; } = new();

    public static ListingBudget ParseBudget(HttpRequest request) =>
        ParseFlag(request, Name) ? ListingBudget.Bounded : ListingBudget.Unlimited;

    public static bool ParseFlag(HttpRequest request, string name) => request.Headers.TryGetValue(name, out var text)
        && (bool.TryParse(text, out var isSet)
            ? isSet
            : throw ApiException.BadRequest($"The {name} header is not valid. Use true or false."));
}
