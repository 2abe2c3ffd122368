using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Api.Riak;

namespace DynamoKv.Web.Hosting.Nodes;

/// <summary>Responds with 503 to every request except health probes until the node has started.</summary>
internal static class NodeStartupGuard
{
    public static void UseNodeStartupGuard(this IApplicationBuilder app)
    {
        if (app.ApplicationServices.GetService<NodeStartup>() is not { } startup)
        {
            return;
        }

        var time = app.ApplicationServices.GetRequiredService<TimeProvider>();
        app.Use((context, next) =>
            startup.PendingReason is { } reason && !context.Request.Path.StartsWithSegments("/health")
                ? RejectAsync(context, reason, time)
                : next(context));
    }

    // Riak clients and browsers both receive plain text.
    private static Task RejectAsync(HttpContext context, string reason, TimeProvider time)
    {
        context.Response.Headers.RetryAfter = "1";
        return ApiErrorMiddleware.IsApiPath(context.Request.Path)
            ? UnappliedWrite.Reject(context.Request, reason, time).ExecuteAsync(context)
            : RiakTextResponse.WriteAsync(context, StatusCodes.Status503ServiceUnavailable, reason + "\n");
    }
}
