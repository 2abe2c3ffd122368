// The access that a request's token grants now, which can be less than when the request started.
using DynamoKv.Web.Sessions.Access;

namespace DynamoKv.Web.Api.Http.Authorization;

/// <summary>The request feature that provides the current scopes of the request's access token.</summary>
internal interface IScopeGrant
{
    /// <summary>A revoked token has no scopes.</summary>
    AccessScope Scopes { get; }
}

/// <summary>Authorizes the lines of a stream, during which the token can be revoked or lose a scope.</summary>
internal sealed class CurrentAccess(HttpContext http)
{
    // A request has no grant if the server has no tokens.
    private readonly IScopeGrant? _grant = http.Features.Get<IScopeGrant>();
    private readonly AccessScope _initialScopes = RequiredScope.GetGrantedScopes(http.User);

    public AccessScope Scopes => _grant?.Scopes ?? _initialScopes;

    /// <summary>Returns the error for a token that has none of the scopes, or null if it has one.</summary>
    public ApiException? FindDenial(AccessScope anyOf) => Scopes switch
    {
        var scopes when (scopes & anyOf) != AccessScope.None => null,
        AccessScope.None => new(StatusCodes.Status401Unauthorized,
            "The access token has been revoked. Repeat the remaining lines with another token."),
        _ => new(StatusCodes.Status403Forbidden,
            $"The access token does not have the '{anyOf.ToScopeString().Replace(" ", "' or '")}' scope."),
    };

    /// <exception cref="ApiException">The token has none of the scopes.</exception>
    public void Require(AccessScope anyOf)
    {
        if (FindDenial(anyOf) is { } denial)
        {
            throw denial;
        }
    }
}
