using DynamoKv.Web.Api.Riak;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>Writes the response to a request that a security check has rejected.</summary>
internal static class Rejection
{
    /// <summary>Writes the error as JSON on API paths, and as plain text on Riak paths and pages.</summary>
    public static Task WriteAsync(HttpContext context, int status, string message, TimeProvider time) =>
        ApiErrorMiddleware.IsApiPath(context.Request.Path) || context.Request.Path.StartsWithSegments("/scalar")
            ? ProblemResults.Create(status, message, time).ExecuteAsync(context)
            : RiakTextResponse.WriteAsync(context, status, message + "\n");
}
