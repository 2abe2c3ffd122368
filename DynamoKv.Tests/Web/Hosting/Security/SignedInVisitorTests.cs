// Tests how a page determines the identity and scopes of its user.
using System.Net;
using System.Security.Claims;
using DynamoKv.Web.Hosting.Security;
using DynamoKv.Web.Sessions.Access;
using Microsoft.AspNetCore.Components.Authorization;

namespace DynamoKv.Tests.Hosting.Security;

public sealed class SignedInVisitorTests
{
    private static readonly AccessToken TestToken = new("ruler", AccessScope.Read) { Hash = new byte[32] };

    private readonly SignInSessions _sessions = new(TimeProvider.System);

    [Fact]
    public void Every_user_has_all_scopes_when_no_tokens_are_configured()
    {
        var visitor = new SignedInVisitor(new AccessTokens([]), _sessions, new FakeAuthenticationStateProvider(new ClaimsPrincipal())).Current;

        Assert.Equal(Visitor.Anonymous, visitor);
        Assert.Null(visitor.GetDenialReason(AccessScopes.All));
        Assert.False(visitor.HasSignedIn);
    }

    [Theory]
    [InlineData(AccessScope.Read)]
    [InlineData(AccessScope.Read | AccessScope.Chaos)]
    public void Signed_in_user_has_the_scopes_of_the_token(AccessScope scopes) =>
        Assert.Equal(new Visitor("ruler from 127.0.0.1", scopes) { HasSignedIn = true }, SignIn(scopes).Visitor.Current);

    [Fact]
    public void Authorization_error_names_the_missing_scope()
    {
        var visitor = new Visitor("ruler", AccessScope.Read | AccessScope.Admin);

        Assert.Null(visitor.GetDenialReason(AccessScope.Read));
        Assert.EndsWith("scope: write.", visitor.GetDenialReason(AccessScope.Read | AccessScope.Write), StringComparison.Ordinal);
        Assert.Contains("chaos", Assert.Throws<ScopeMissingException>(() => visitor.RequireScopes(AccessScope.Chaos)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Anonymous_user_is_denied_when_tokens_are_configured() =>
        Assert.Contains("signed out", CreateVisitor(new ClaimsPrincipal()).Current.GetDenialReason(AccessScope.Read), StringComparison.Ordinal);

    [Fact]
    public void Signing_out_immediately_revokes_access_in_every_tab()
    {
        var (cookie, visitor) = SignIn(AccessScopes.All);
        var otherTab = CreateVisitor(SignedInVisitor.CreatePrincipal(_sessions.Find(cookie)!, IPAddress.Loopback));
        Assert.Null(otherTab.Current.GetDenialReason(AccessScopes.All));

        _sessions.SignOut(cookie);

        Assert.All(new[] { visitor, otherTab }, tab =>
        {
            Assert.True(tab.SignOutToken.IsCancellationRequested);
            Assert.Throws<ScopeMissingException>(() => tab.Current.RequireScopes(AccessScope.Read));
        });
    }

    [Fact]
    public void An_open_page_follows_the_scopes_of_its_token()
    {
        var (cookie, page) = SignIn(AccessScopes.All);
        var grant = _sessions.Find(cookie)!.Token;
        Assert.Equal(AccessScopes.All, page.Current.Scopes);

        grant.Update(TestToken with { Scopes = AccessScope.Read });
        Assert.Equal((AccessScope.Read, false), (page.Current.Scopes, page.SignOutToken.IsCancellationRequested));

        grant.Revoke();
        Assert.Equal((AccessScope.None, true), (page.Current.Scopes, page.SignOutToken.IsCancellationRequested));
        Assert.Null(_sessions.Find(cookie));
    }

    [Fact]
    public void A_token_that_is_revoked_during_sign_in_gets_no_session()
    {
        var grant = new TokenGrant(TestToken);
        grant.Revoke();

        Assert.Null(_sessions.Find(_sessions.CreateSession(grant)));
    }

    private (string Cookie, SignedInVisitor Visitor) SignIn(AccessScope scopes)
    {
        var cookie = _sessions.CreateSession(new(TestToken with { Scopes = scopes }));
        return (cookie, CreateVisitor(SignedInVisitor.CreatePrincipal(_sessions.Find(cookie)!, IPAddress.Loopback)));
    }

    private SignedInVisitor CreateVisitor(ClaimsPrincipal user) => new(new AccessTokens([TestToken]), _sessions, new FakeAuthenticationStateProvider(user));

    private sealed class FakeAuthenticationStateProvider(ClaimsPrincipal user) : AuthenticationStateProvider
    {
        public override Task<AuthenticationState> GetAuthenticationStateAsync() =>
            Task.FromResult(new AuthenticationState(user));
    }
}
