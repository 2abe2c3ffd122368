using DynamoKv.Web.Api.Riak;
using DynamoKv.Web.Hosting.Configuration;
using Microsoft.Net.Http.Headers;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>
/// Prevents cross-site request forgery (CSRF). Before any other request that changes data, a browser asks for
/// permission in a CORS preflight. It sends a form's POST without asking, so the server must refuse that itself.
/// </summary>
internal sealed class CrossOriginPostGuard(
    RequestDelegate next, ServerOptions options, RateLimitedSecurityLogger log, TimeProvider time)
{
    // The types of forms, and those of two requests that the browser composes: link pings and CSP violation reports.
    private static readonly string[] TypesWithoutPreflight =
    [
        "text/plain", "application/x-www-form-urlencoded", "multipart/form-data", "text/ping", "application/csp-report",
    ];

    private static readonly string[] OwnHeaderPrefixes = ["X-Dynamo-", "X-Riak-"];

    public Task InvokeAsync(HttpContext context)
    {
        var request = context.Request;
        if (!HttpMethods.IsPost(request.Method) || !RequestOrigin.IsForeign(request) || NeedsPreflight(request)
            || IsAllowed(request))
        {
            return next(context);
        }

        log.Write(logger => SecurityLogMessages.CrossOriginPost(logger, context.Connection.RemoteIpAddress));
        return Rejection.WriteAsync(context, StatusCodes.Status403Forbidden, DescribeRefusal(request), time);
    }

    // Only a script can add these headers. Others prove nothing, because a proxy may have added them, and a browser
    // adds cached Basic credentials. SignalR sends X-Requested-With, which Android also sends with an app's name.
    // A proxy may also add a Bearer token, so the token counts only if the browser has not reported another site.
    private static bool NeedsPreflight(HttpRequest request) =>
        (MediaTypeHeaderValue.TryParse(request.ContentType, out var type)
            && !TypesWithoutPreflight.Contains(type.MediaType.Value, StringComparer.OrdinalIgnoreCase))
        || (AccessTokens.GetBearerToken(request) is not null && !RequestOrigin.HasFetchSite(request))
        || request.Headers.XRequestedWith == "XMLHttpRequest"
        || request.Headers.Keys.Any(name =>
            OwnHeaderPrefixes.Any(prefix => name.StartsWith(prefix, StringComparison.OrdinalIgnoreCase)));

    // The sign-in form applies the same rule itself, so that it can show the refusal on its page.
    private bool IsAllowed(HttpRequest request) =>
        request.Path == SignInPage.Path || request.Path == SignInPage.SignOutPath
        || (options.AllowedOrigins.Contains(request.Headers.Origin.ToString(), StringComparer.Ordinal)
            && (ApiCorsPolicyProvider.IsDataPath(request.Path) || RiakPathParser.IsRiakPath(request.Path)));

    private static string DescribeRefusal(HttpRequest request) =>
        "A web page from another origin sent this request, so nothing was changed. To let a page call the data and "
        + $"Riak routes, add its origin to the setting {AllowedOriginsReader.SettingName}."
        + (RequestOrigin.HasFetchSite(request) ? "" : $" {RequestOrigin.DescribeMismatch(request)}");
}
