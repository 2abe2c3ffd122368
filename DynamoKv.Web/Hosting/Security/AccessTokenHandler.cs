using System.Security.Claims;
using DynamoKv.Web.Api.Http.Authorization;
using DynamoKv.Web.Sessions.Access;
using Microsoft.AspNetCore.Authentication;
using Microsoft.Extensions.Options;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>
/// Authenticates requests by access token, and rejects unauthorized requests as specified in RFC 6750. If no tokens are
/// configured, every request gets an anonymous user with all scopes.
/// </summary>
internal sealed class AccessTokenHandler(
    IOptionsMonitor<AuthenticationSchemeOptions> options, AccessTokens tokens, RateLimitedSecurityLogger log)
    : AccessSchemeHandler(options)
{
    private const string BearerChallenge = "Bearer realm=\"dynamokv\"";

    // An endpoint without a policy is subject to the fallback policy, which requires the read scope.
    private AccessScope RequiredEndpointScope => RequiredScope.GetDeclaredScopes(Context.GetEndpoint()!.Metadata) ?? AccessScope.Read;

    protected override ClaimsPrincipal? FindUser()
    {
        if (tokens.IsAuthenticationDisabled)
        {
            return new(new ClaimsIdentity([RequiredScope.CreateClaim(AccessScopes.All)]));
        }

        if (tokens.Authenticate(Request) is not { } grant)
        {
            return null;
        }

        Context.Features.Set<IScopeGrant>(grant);
        return new(new ClaimsIdentity(
            [new Claim(ClaimTypes.Name, grant.Name), RequiredScope.CreateClaim(grant.Scopes)], Scheme.Name));
    }

    protected override Task HandleChallengeAsync(AuthenticationProperties properties)
    {
        if (!AccessTokens.HasCredentials(Request))
        {
            Response.Headers.WWWAuthenticate = BearerChallenge;
            return RejectAsync(StatusCodes.Status401Unauthorized,
                $"This request requires an access token with the scope '{RequiredEndpointScope.ToScopeString()}'. "
                + "Send it in the header 'Authorization: Bearer <token>'.");
        }

        log.LogUnknownToken(Context);
        Response.Headers.WWWAuthenticate = $"{BearerChallenge}, error=\"invalid_token\"";
        return RejectAsync(StatusCodes.Status401Unauthorized, "The access token is not valid. "
            + "Send an access token whose SHA-256 hash is listed in DynamoKv:Security:Tokens.");
    }

    protected override Task HandleForbiddenAsync(AuthenticationProperties properties)
    {
        log.LogMissingScope(Context, RequiredEndpointScope);
        Response.Headers.WWWAuthenticate = $"{BearerChallenge}, error=\"insufficient_scope\", scope=\"{RequiredEndpointScope.ToScopeString()}\"";
        return RejectAsync(StatusCodes.Status403Forbidden,
            $"The access token does not have the required scope '{RequiredEndpointScope.ToScopeString()}'.");
    }
}
