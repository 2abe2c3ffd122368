using System.Security.Claims;
using DynamoKv.Web.Sessions.Access;
using Microsoft.AspNetCore.Authorization;

namespace DynamoKv.Web.Api.Http.Authorization;

/// <summary>Requires the user to have at least one of the given access scopes.</summary>
internal sealed class RequiredScope(AccessScope anyOf) : AuthorizationHandler<RequiredScope>, IAuthorizationRequirement
{
    private const string ClaimType = "scopes";

    public AccessScope AnyOf => anyOf;

    public static Claim CreateClaim(AccessScope scopes) => new(ClaimType, scopes.ToString());

    public static AccessScope GetGrantedScopes(ClaimsPrincipal user) =>
        user.FindFirstValue(ClaimType) is { } scopes ? Enum.Parse<AccessScope>(scopes) : AccessScope.None;

    /// <summary>Returns the scopes that an endpoint's policy accepts, or null if it declares no policy.</summary>
    public static AccessScope? GetDeclaredScopes(IEnumerable<object> metadata) => metadata.OfType<AuthorizationPolicy>()
        .SelectMany(policy => policy.Requirements).OfType<RequiredScope>().LastOrDefault()?.AnyOf;

    protected override Task HandleRequirementAsync(AuthorizationHandlerContext context, RequiredScope requirement)
    {
        if ((GetGrantedScopes(context.User) & requirement.AnyOf) != AccessScope.None)
        {
            context.Succeed(requirement);
        }

        return Task.CompletedTask;
    }
}
