using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Security.Claims;
using DynamoKv.Web.Api.Http.Authorization;
using DynamoKv.Web.Sessions.Access;
using Microsoft.AspNetCore.Components.Authorization;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>
/// Provides the signed-in user for a Blazor circuit. The user is fixed when the circuit opens, has the token's current
/// scopes, and loses all permissions when the session ends.
/// </summary>
[SuppressMessage("Usage", "BL0013", Justification = "A circuit keeps its user. SignOutToken reports the sign-out.")]
internal sealed class SignedInVisitor(AccessTokens tokens, SignInSessions sessions, AuthenticationStateProvider circuit) : IVisitorAccessor
{
    private (string Name, SignIn? SignIn)? _cachedUser;

    /// <inheritdoc/>
    public Visitor Current => tokens.IsAuthenticationDisabled
        ? Visitor.Anonymous
        : new(User.Name, SignOutToken.IsCancellationRequested ? AccessScope.None : User.SignIn!.Token.Scopes)
        {
            HasSignedIn = true,
        };

    /// <inheritdoc/>
    public CancellationToken SignOutToken => tokens.IsAuthenticationDisabled
        ? CancellationToken.None
        : User.SignIn?.Ended ?? new CancellationToken(canceled: true);

    private (string Name, SignIn? SignIn) User => _cachedUser ??= ResolveUser();

    public static ClaimsPrincipal CreatePrincipal(SignIn signIn, IPAddress? address) => new(new ClaimsIdentity(
        [
            new Claim(ClaimTypes.Name, $"{signIn.Token.Name} from {address ?? IPAddress.None}"),
            new Claim(ClaimTypes.Sid, signIn.Id),
            RequiredScope.CreateClaim(signIn.Token.Scopes),
        ], "sign-in"));

    private (string Name, SignIn? SignIn) ResolveUser()
    {
        // The authentication state is set when the circuit opens, so the task has already completed.
        var stateTask = circuit.GetAuthenticationStateAsync();
        var user = stateTask.IsCompletedSuccessfully ? stateTask.Result.User : new ClaimsPrincipal();
        return (user.Identity?.Name ?? "anonymous", sessions.FindById(user.FindFirst(ClaimTypes.Sid)?.Value ?? ""));
    }
}
