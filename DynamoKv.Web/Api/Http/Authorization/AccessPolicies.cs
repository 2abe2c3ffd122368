using DynamoKv.Web.Sessions.Access;
using Microsoft.AspNetCore.Authorization;

namespace DynamoKv.Web.Api.Http.Authorization;

/// <summary>The endpoint authorization policies. Only BrowserRead accepts the sign-in cookie.</summary>
internal static class AccessPolicies
{
    public const string TokenScheme = "AccessToken";

    /// <summary>Uses the access token if present, and otherwise the sign-in cookie.</summary>
    public const string TokenOrCookieScheme = "AccessTokenOrCookie";

    public static readonly AuthorizationPolicy Read = CreatePolicy(AccessScope.Read);
    public static readonly AuthorizationPolicy Write = CreatePolicy(AccessScope.Write);
    public static readonly AuthorizationPolicy Admin = CreatePolicy(AccessScope.Admin);
    public static readonly AuthorizationPolicy Chaos = CreatePolicy(AccessScope.Chaos);
    public static readonly AuthorizationPolicy ReadOrMetrics = CreatePolicy(AccessScope.Read | AccessScope.Metrics);

    /// <summary>The policy for batches. The endpoint must check the scope of each operation itself.</summary>
    public static readonly AuthorizationPolicy ReadOrWrite = CreatePolicy(AccessScope.Read | AccessScope.Write);

    /// <summary>The policy for read-only endpoints that UI pages link to. It also accepts the sign-in cookie.</summary>
    public static readonly AuthorizationPolicy BrowserRead = CreatePolicy(AccessScope.Read, TokenOrCookieScheme);

    /// <summary>
    /// Requires the read scope for GET and HEAD and the admin scope for other methods, unless the route has its own
    /// policy.
    /// </summary>
    public static RouteHandlerBuilder WithDefaultPolicy(this RouteHandlerBuilder route, string method)
    {
        route.Finally(endpoint =>
        {
            if (!endpoint.Metadata.Any(item => item is AuthorizationPolicy or IAllowAnonymous))
            {
                endpoint.Metadata.Add(HttpMethods.IsGet(method) || HttpMethods.IsHead(method) ? Read : Admin);
            }
        });
        return route;
    }

    /// <summary>Removes AllowAnonymous metadata added by a library, which would override every policy.</summary>
    public static void DisallowAnonymous(this IEndpointConventionBuilder routes) => routes.Finally(endpoint =>
        endpoint.Metadata.OfType<IAllowAnonymous>().ToList().ForEach(item => endpoint.Metadata.Remove(item)));

    public static AuthorizationPolicy CreatePolicy(AccessScope anyOf, string scheme = TokenScheme) =>
        new([new RequiredScope(anyOf)], [scheme]);
}
