using System.Net;
using System.Security.Claims;
using DynamoKv.Web.Api.Http.Authorization;
using DynamoKv.Web.Sessions.Access;
using Microsoft.AspNetCore.Components.Authorization;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>
/// Provides the signed-in user for a Blazor circuit. The user is fixed when the circuit opens, and loses all
/// permissions on sign-out.
/// </summary>
internal sealed class SignedInVisitor(AccessTokens tokens, SignInSessions sessions, AuthenticationStateProvider circuit) : IVisitorAccessor
{
    private (Visitor Visitor, CancellationToken SignedOut)? _cachedUser;

    /// <inheritdoc/>
    public Visitor Current =>
        SignOutToken.IsCancellationRequested ? CurrentUser.Visitor with { Scopes = AccessScope.None } : CurrentUser.Visitor;

    /// <inheritdoc/>
    public CancellationToken SignOutToken => CurrentUser.SignedOut;

    private (Visitor Visitor, CancellationToken SignedOut) CurrentUser =>
        _cachedUser ??= tokens.IsAuthenticationDisabled ? (Visitor.Anonymous, CancellationToken.None) : ResolveUser();

    public static ClaimsPrincipal CreatePrincipal(SignIn signIn, IPAddress? address) => new(new ClaimsIdentity(
        [
            new Claim(ClaimTypes.Name, $"{signIn.Token.Name} from {address ?? IPAddress.None}"),
            new Claim(ClaimTypes.Sid, signIn.Id),
            RequiredScope.CreateClaim(signIn.Token.Scopes),
        ], "sign-in"));

    private (Visitor Visitor, CancellationToken SignedOut) ResolveUser()
    {
        // The authentication state is set when the circuit opens, so the task has already completed.
        var stateTask = circuit.GetAuthenticationStateAsync();
        var user = stateTask.IsCompletedSuccessfully ? stateTask.Result.User : new ClaimsPrincipal();
        var signIn = sessions.FindById(user.FindFirst(ClaimTypes.Sid)?.Value ?? "");
        var visitor = new Visitor(
            user.Identity?.Name ?? "anonymous", signIn?.Token.Scopes ?? AccessScope.None)
        { HasSignedIn = true };
        return (visitor, signIn?.Ended ?? new CancellationToken(canceled: true));
    }
}
