using System.Text.Encodings.Web;
using DynamoKv.Web.Sessions.Access;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>Handles sign-in and sign-out with a plain HTML form that loads no protected resources.</summary>
internal static class SignInPage
{
    public const string Path = "/sign-in";

    private const string TokenFieldName = "token";

    public const string SignOutPath = "/sign-out";

    /// <summary>All arguments must already be HTML-encoded. The script erases the drafts of an ended session.</summary>
    private static string FormatPage(string root, string signInId, string returnUrl, string alert) => $$"""
        <!DOCTYPE html>
        <html lang="en" data-sign-in="{{signInId}}">
        <head>
          <meta charset="utf-8">
          <meta name="viewport" content="width=device-width, initial-scale=1">
          <meta name="color-scheme" content="light dark">
          <title>Sign in - DynamoKv</title>
          <style>
            html { --desk: #EEF1F5; --stage: #FFFFFF; --text: #14181F; --line: #D5D9E0; }
            @media (prefers-color-scheme: dark) {
              html { --desk: #080B0F; --stage: #11161D; --text: #F2F4F7; --line: #2B3440; }
            }
            html { padding: 12vh 12px; background: var(--desk); color: var(--text); }
            body {
              max-width: 24rem; margin: auto; padding: 20px; border: 1px solid var(--line); border-radius: 10px;
              background: var(--stage); font: .875rem/1.5 system-ui, sans-serif;
            }
            h1 { margin-top: 0; font-size: 1.125rem; }
            label, input, button { display: block; width: 100%; box-sizing: border-box; font: inherit; }
            input, button { margin-top: .5rem; padding: 4px 10px; border-radius: 6px; }
            input { border: 1px solid #7A8391; background: none; }
            button { border: 1px solid var(--text); background: var(--text); color: var(--stage); }
            p[role=alert] { border-left: .25rem solid; padding-left: .75rem; }
          </style>
          <script type="module" src="{{root}}/js/drafts.js"></script>
        </head>
        <body>
          <h1>DynamoKv</h1>
          <form method="post" action="{{root}}{{Path}}">
            <label for="token">Access token</label>
            <input id="token" name="token" type="password" autocomplete="current-password" required autofocus>
            <input name="return" type="hidden" value="{{returnUrl}}">
            <button type="submit">Sign in</button>
          </form>
          {{alert}}
        </body>
        </html>
        """;

    public static void MapSignIn(this IEndpointRouteBuilder routes)
    {
        routes.MapGet(Path, ShowAsync).AllowAnonymous();
        routes.MapPost(Path, SignInAsync).AllowAnonymous();
        routes.MapPost(SignOutPath, SignOutAsync).AllowAnonymous();
    }

    private static Task ShowAsync(HttpContext context) =>
        context.RequestServices.GetRequiredService<AccessTokens>().IsAuthenticationDisabled
            ? RedirectAsync(context, ReturnUrl.GetHomePage(context.Request))
            : WritePageAsync(context, StatusCodes.Status200OK, "",
                ReturnUrl.Sanitize(context.Request, context.Request.Query[ReturnUrl.ParameterName]));

    private static async Task SignInAsync(HttpContext context)
    {
        var services = context.RequestServices;
        var originProblem = FindOriginProblem(context.Request);
        var form = originProblem is null ? await TryReadFormAsync(context) : null;
        var token = services.GetRequiredService<AccessTokens>().Find(form?[TokenFieldName].ToString().Trim());
        var returnUrl = ReturnUrl.Sanitize(context.Request, form?[ReturnUrl.ParameterName]);
        var problem = token is null ? originProblem ?? "The access token is not valid."
            : !token.Scopes.HasFlag(AccessScope.Read)
                ? "Signing in requires an access token with the read scope."
            : null;
        if (problem is not null)
        {
            services.GetRequiredService<RateLimitedSecurityLogger>().Write(log => SecurityLogMessages.SignInFailed(log, context.Connection.RemoteIpAddress, problem));
            await WritePageAsync(context, token is null ? StatusCodes.Status401Unauthorized : StatusCodes.Status403Forbidden, problem, returnUrl);
            return;
        }

        SecurityLogMessages.SignedIn(services.GetRequiredService<ILoggerFactory>().CreateLogger(SecurityLogMessages.Category), token!.Name, context.Connection.RemoteIpAddress);
        var cookie = services.GetRequiredService<SignInSessions>().CreateSession(token);
        context.Response.Cookies.Append(SignInSessions.GetCookieName(context.Request), cookie, CreateCookieOptions(context));
        await RedirectAsync(context, returnUrl);
    }

    private static Task SignOutAsync(HttpContext context)
    {
        if (!RequestOrigin.IsForeign(context.Request))
        {
            var cookieName = SignInSessions.GetCookieName(context.Request);
            context.RequestServices.GetRequiredService<SignInSessions>().SignOut(context.Request.Cookies[cookieName]);
            context.Response.Cookies.Delete(cookieName, CreateCookieOptions(context));
        }

        return RedirectAsync(context, context.Request.ToPublicPath(Path));
    }

    private static async Task<IFormCollection?> TryReadFormAsync(HttpContext context)
    {
        if (!context.Request.HasFormContentType)
        {
            return null;
        }

        try
        {
            return await context.Request.ReadFormAsync(context.RequestAborted);
        }
        catch (Exception malformed) when (malformed is InvalidDataException or IOException)
        {
            return null;
        }
    }

    /// <summary>Prevents login CSRF, in which another site's form signs the user in as someone else.</summary>
    private static string? FindOriginProblem(HttpRequest request) => !RequestOrigin.IsForeign(request) ? null
        : RequestOrigin.HasFetchSite(request)
            ? "The access token was not checked because another site submitted the form. Sign in on this page."
            : $"The access token was not checked. {RequestOrigin.DescribeMismatch(request)}";

    private static CookieOptions CreateCookieOptions(HttpContext context) => new()
    {
        HttpOnly = true,

        // Browsers send a Lax cookie when the user follows a link from another site, but not with that site's forms,
        // frames or scripts.
        SameSite = SameSiteMode.Lax,
        Secure = context.Request.IsHttps,
        Path = context.Request.PathBase.HasValue ? context.Request.PathBase.ToUriComponent() : "/",
        MaxAge = SignInSessions.SessionLifetime,
    };

    private static Task WritePageAsync(HttpContext context, int status, string problem, string returnUrl)
    {
        var (request, sessions) = (context.Request, context.RequestServices.GetRequiredService<SignInSessions>());
        var bytes = Encoding.UTF8.GetBytes(FormatPage(
            HtmlEncoder.Default.Encode(request.PathBase.ToUriComponent()),
            sessions.Find(request.Cookies[SignInSessions.GetCookieName(request)])?.Id ?? "",
            HtmlEncoder.Default.Encode(returnUrl),
            problem.Length == 0 ? "" : $"<p role=\"alert\">{HtmlEncoder.Default.Encode(problem)}</p>"));
        context.Response.StatusCode = status;
        context.Response.ContentType = "text/html; charset=utf-8";
        context.Response.ContentLength = bytes.Length;
        context.Response.Headers.CacheControl = "no-store";
        return context.Response.Body.WriteAsync(bytes, context.RequestAborted).AsTask();
    }

    public static Task RedirectAsync(HttpContext context, string path)
    {
        context.Response.StatusCode = StatusCodes.Status303SeeOther;
        context.Response.Headers.Location = path;
        return Task.CompletedTask;
    }
}
