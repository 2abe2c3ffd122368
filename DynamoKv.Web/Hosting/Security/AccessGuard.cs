using DynamoKv.Web.Api;
using DynamoKv.Web.Api.Riak;
using Microsoft.Net.Http.Headers;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>
/// Lets in who may do what a route does. Programs send a bearer token; a cookie is nothing to their routes. Browsers
/// sign in, and may then use the pages. Stands behind routing: what a route needs is its metadata.
/// </summary>
internal sealed class AccessGuard(RequestDelegate next, AccessTokens tokens, SignInSessions sessions, RateLimitedSecurityLogger refusals)
{
    /// <summary>
    /// What a token must allow to sign in to the pages: whatever else they can do takes the scope that the API wants
    /// for it.
    /// </summary>
    public const AccessScope PageScope = AccessScope.Read;

    private const string Scheme = "Bearer";

    /// <summary>For what is no route of its own, such as the refusal of a method.</summary>
    private static readonly RequiredScope Least = new(AccessScope.Read);

    public Task InvokeAsync(HttpContext context)
    {
        if (tokens.AreOff || context.GetEndpoint() is not { } endpoint)
        {
            return next(context);
        }

        var isForPrograms = ApiErrors.IsForPrograms(context.Request.Path);
        var required = endpoint.Metadata.GetMetadata<RequiredScope>() ?? (isForPrograms ? Least : null);
        return required is null ? GuardPage(context) : GuardRoute(context, required);
    }

    private Task GuardRoute(HttpContext context, RequiredScope required)
    {
        if (required.Scope == AccessScope.None)
        {
            return next(context);
        }

        var sent = Sent(context.Request);
        var signIn = sent is null && required.TakesSignIn ? sessions.Find(Cookie(context)) : null;
        if ((signIn?.Token ?? tokens.Find(sent)) is not { } token)
        {
            return Unknown(context, sent is not null, required);
        }

        var missing = required.MissingIn(token.Scopes);
        RequiredScope.Keep(context, token.Name, token.Scopes);
        if (required.IsAnyEnough)
        {
            RequiredScope.Watch(context, lacked => NoteMissing(context, token, lacked));
        }

        return missing != AccessScope.None ? Forbidden(context, token, missing) : signIn is null ? next(context) : AnswerUntilAsync(context, signIn.Ended);
    }

    /// <summary>What goes on for long, as a WebSocket does, ends with the sign-in that opened it.</summary>
    private async Task AnswerUntilAsync(HttpContext context, CancellationToken signedOut)
    {
        using var ending = signedOut.UnsafeRegister(static request => ((HttpContext)request!).Abort(), context);
        await next(context);
    }

    private Task GuardPage(HttpContext context)
    {
        if (sessions.Find(Cookie(context)) is { } signIn)
        {
            context.User = SignedInVisitor.Of(signIn, context.Connection.RemoteIpAddress);
            return next(context);
        }

        if (HttpMethods.IsGet(context.Request.Method) && !context.WebSockets.IsWebSocketRequest && context.Request.GetTypedHeaders().Accept.Any(IsPage))
        {
            context.Response.Headers.Location = ReturnAddress.SignInFor(context.Request);
            context.Response.StatusCode = StatusCodes.Status303SeeOther;
            return Task.CompletedTask;
        }

        return Refuse(context, StatusCodes.Status401Unauthorized,
            "You must sign in first. Open this server's home page in a browser.");
    }

    private Task Unknown(HttpContext context, bool wasSent, RequiredScope required)
    {
        if (wasSent)
        {
            refusals.Write(log => SecurityLogMessages.UnknownToken(log, context.Connection.RemoteIpAddress, context.Request.Method, RouteOf(context)));
        }

        context.Response.Headers.WWWAuthenticate = wasSent ? $"{Scheme} realm=\"dynamokv\", error=\"invalid_token\"" : $"{Scheme} realm=\"dynamokv\"";
        return Refuse(context, StatusCodes.Status401Unauthorized, wasSent
            ? "The access token is not valid. Send an access token whose SHA-256 hash is listed in DynamoKv:Security:Tokens."
            : $"This request requires an access token with the scope '{required.Scope.Words()}'. "
                + "Send it in the header 'Authorization: Bearer <token>'.");
    }

    private Task Forbidden(HttpContext context, AccessToken token, AccessScope missing)
    {
        NoteMissing(context, token, missing);
        context.Response.Headers.WWWAuthenticate = $"{Scheme} realm=\"dynamokv\", error=\"insufficient_scope\", scope=\"{missing.Words()}\"";
        return Refuse(context, StatusCodes.Status403Forbidden,
            $"The access token does not have the required scope '{missing.Words()}'.");
    }

    private void NoteMissing(HttpContext context, AccessToken token, AccessScope missing) =>
        refusals.Write(log => SecurityLogMessages.ScopeMissing(log, token.Name, missing.Words(), context.Request.Method, RouteOf(context)));

    private static Task Refuse(HttpContext context, int status, string sentence) =>
        ApiErrors.IsApi(context.Request.Path) || context.Request.Path.StartsWithSegments("/scalar")
            ? Problems.Answer(status, sentence, context.RequestServices.GetRequiredService<TimeProvider>()).ExecuteAsync(context)
            : RiakText.AnswerAsync(context, status, sentence + "\n");

    /// <summary>
    /// The token that a request carries; null: none. Riak clients can only send a name and a password: the password
    /// is the token.
    /// </summary>
    private static string? Sent(HttpRequest request)
    {
        var header = request.Headers.Authorization.ToString();
        if (header.StartsWith(Scheme + " ", StringComparison.OrdinalIgnoreCase))
        {
            return header[(Scheme.Length + 1)..].Trim();
        }

        return header.Length == 0 ? null : RiakPath.Covers(request.Path) ? Password(header) : "";
    }

    private static string Password(string header)
    {
        const string Basic = "Basic ";
        var bytes = new byte[header.Length];
        return header.StartsWith(Basic, StringComparison.OrdinalIgnoreCase)
            && Convert.TryFromBase64String(header[Basic.Length..].Trim(), bytes, out var length)
            && Encoding.UTF8.GetString(bytes, 0, length).Split(':', 2) is [_, var password]
            ? password
            : "";
    }

    private static string? Cookie(HttpContext context) => context.Request.Cookies[SignInSessions.CookieName];

    private static bool IsPage(MediaTypeHeaderValue type) => type.MediaType.Equals("text/html", StringComparison.OrdinalIgnoreCase) || type.MatchesAllTypes;

    /// <summary>The pattern, not the path: that may hold a key.</summary>
    private static string RouteOf(HttpContext context) => (context.GetEndpoint() as RouteEndpoint)?.RoutePattern.RawText ?? "";
}
