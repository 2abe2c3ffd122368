namespace DynamoKv.Web.Hosting.Security;

/// <summary>Adds security headers, handles HEAD for pages, and rejects cross-origin WebSockets.</summary>
public static class SecurityHeaders
{
    /// <summary>The API reference page needs an inline script, but may not load anything from other origins.</summary>
    private const string ApiReferencePolicy =
        "default-src 'self'; script-src 'self' 'unsafe-inline'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; font-src 'self' data:; "
        + "connect-src 'self'; worker-src 'self' blob:; frame-ancestors 'none'; object-src 'none'; base-uri 'self'";

    /// <summary>Kept short because it is sent with every API response.</summary>
    private const string ApiPolicy = "default-src 'none'; frame-ancestors 'none'; base-uri 'none'";

    public static IApplicationBuilder UseSecurityHeaders(
        this IApplicationBuilder app, IReadOnlyList<string> frameAncestors)
    {
        var pagePolicy = CreatePagePolicy(frameAncestors.Count == 0 ? "'none'" : string.Join(' ', frameAncestors));
        return app.Use((context, next) =>
        {
            var (headers, path) = (context.Response.Headers, context.Request.Path);
            headers.ContentSecurityPolicy =
                ApiErrorMiddleware.IsApiOrRiakPath(path) ? ApiPolicy : path.StartsWithSegments("/scalar") ? ApiReferencePolicy : pagePolicy;
            headers.XContentTypeOptions = "nosniff";
            headers["Referrer-Policy"] = "same-origin";
            headers["Cross-Origin-Resource-Policy"] = "same-origin";
            return next(context);
        });
    }

    /// <summary>The Content Security Policy for pages. The component library's popups need inline styles.</summary>
    private static string CreatePagePolicy(string frameAncestors) =>
        "default-src 'self'; script-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; font-src 'self' data:; "
        + $"connect-src 'self'; frame-ancestors {frameAncestors}; object-src 'none'; base-uri 'self'; form-action 'self'";

    /// <summary>
    /// Serves a HEAD request for a page as a GET, for monitors and link checkers. The web server omits the body. API
    /// endpoints declare their own HEAD support.
    /// </summary>
    public static IApplicationBuilder UseHeadRequestsForPages(this IApplicationBuilder app) => app.Use((context, next) =>
    {
        if (HttpMethods.IsHead(context.Request.Method) && !ApiErrorMiddleware.IsApiOrRiakPath(context.Request.Path))
        {
            context.Request.Method = HttpMethods.Get;
        }

        return next(context);
    });

    /// <summary>Needed because browsers let any site open a WebSocket with this site's cookies.</summary>
    public static IApplicationBuilder UseWebSocketOriginCheck(this IApplicationBuilder app)
    {
        var time = app.ApplicationServices.GetRequiredService<TimeProvider>();
        return app.Use((context, next) => IsCrossOriginWebSocket(context.Request)
            ? ProblemResults.Create(StatusCodes.Status403Forbidden,
                $"Cross-origin WebSocket connections are not allowed. {RequestOrigin.DescribeMismatch(context.Request)}",
                time).ExecuteAsync(context)
            : next(context));
    }

    private static bool IsCrossOriginWebSocket(HttpRequest request)
    {
        var isUpgrade = string.Equals(request.Headers.Upgrade, "websocket", StringComparison.OrdinalIgnoreCase)
            || HttpMethods.IsConnect(request.Method);
        return isUpgrade && RequestOrigin.DiffersFromHost(request);
    }
}
