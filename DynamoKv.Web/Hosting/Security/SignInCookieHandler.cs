using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Microsoft.Extensions.Options;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>
/// Authenticates browsers with the cookie that <see cref="SignInPage"/> sets. The cookie holds only a random session
/// ID, so it does not depend on ASP.NET Core Data Protection keys.
/// </summary>
internal sealed class SignInCookieHandler(IOptionsMonitor<AuthenticationSchemeOptions> options, SignInSessions sessions)
    : AccessSchemeHandler(options)
{
    protected override ClaimsPrincipal? FindUser() =>
        sessions.Find(Request.Cookies[SignInSessions.GetCookieName(Request)]) is { } signIn
            ? SignedInVisitor.CreatePrincipal(signIn, Context.Connection.RemoteIpAddress)
            : null;

    protected override Task HandleChallengeAsync(AuthenticationProperties properties)
    {
        var isNavigation = HttpMethods.IsGet(Request.Method) && !Context.WebSockets.IsWebSocketRequest
            && Request.GetTypedHeaders().Accept.Any(type =>
                type.MatchesAllTypes || type.MediaType.Equals("text/html", StringComparison.OrdinalIgnoreCase));
        return isNavigation
            ? SignInPage.RedirectAsync(Context, ReturnUrl.BuildSignInUrl(Request))
            : RejectAsync(StatusCodes.Status401Unauthorized,
                "You must sign in first. Open this server's home page in a browser.");
    }
}
