using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Web.Api.Diagnostics;

/// <summary>The header that bounds the work for a page of keys. The instance marks the route for OpenAPI.</summary>
internal sealed class ShortPagesHeader
{
    public const string Name = "X-Dynamo-Short-Pages";

    public const string Description =
        "Set to true to bound the work for this page. The page can then be short or empty although more keys follow, "
        + "for example after many deleted or expired keys. Continue until next_cursor is null. Default: false.";

    public static ShortPagesHeader Instance { get; } = new();

    public static ListingBudget ParseBudget(HttpRequest request)
    {
        if (!request.Headers.TryGetValue(Name, out var text))
        {
            return ListingBudget.Unlimited;
        }

        return bool.TryParse(text, out var isBounded)
            ? isBounded ? ListingBudget.Bounded : ListingBudget.Unlimited
            : throw ApiException.BadRequest($"The {Name} header is not valid. Use true or false.");
    }
}
