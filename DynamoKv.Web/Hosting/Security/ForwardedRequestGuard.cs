using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>
/// Refuses requests that a proxy marks as forwarded, on a node that only its loopback address protects. Health probes
/// are not exempt, so a load balancer does not send clients to such a node.
/// </summary>
internal static class ForwardedRequestGuard
{
    public static void UseForwardedRequestGuard(this IApplicationBuilder app)
    {
        if (!app.ApplicationServices.GetRequiredService<ServerOptions>().IsLocalOnlyNode)
        {
            return;
        }

        var time = app.ApplicationServices.GetRequiredService<TimeProvider>();
        var log = app.ApplicationServices.GetRequiredService<RateLimitedSecurityLogger>();
        app.Use((context, next) =>
            FindProxyHeader(context.Request.Headers) is { } header ? RejectAsync(context, header) : next(context));

        Task RejectAsync(HttpContext context, string header)
        {
            var reason = $"The header {InputExcerpt.Truncate(header)} shows that a proxy forwarded the request, but "
                + $"this node has no access tokens. {NodeSecurityValidator.TokensAdvice}";
            log.Write(logger => SecurityLogMessages.ForwardedRequest(logger, reason));
            return Rejection.WriteAsync(context, StatusCodes.Status403Forbidden, reason, time);
        }
    }

    private static string? FindProxyHeader(IHeaderDictionary headers)
    {
        foreach (var (name, _) in headers)
        {
            if (name.StartsWith("X-Forwarded-", StringComparison.OrdinalIgnoreCase)
                || name.Equals("Forwarded", StringComparison.OrdinalIgnoreCase)
                || name.Equals("X-Real-IP", StringComparison.OrdinalIgnoreCase))
            {
                return name;
            }
        }

        return null;
    }
}
