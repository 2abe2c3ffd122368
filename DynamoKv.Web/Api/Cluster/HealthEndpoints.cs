using DynamoKv.Web.Api.Http.OpenApi;
using DynamoKv.Web.Api.Runs;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Api.Cluster;

/// <summary>Maps the liveness and readiness probes for both the simulator and a real node.</summary>
internal static class HealthEndpoints
{
    public static void Map(IEndpointRouteBuilder routes)
    {
        MapProbe(routes, "/health/live", (time, _) => Task.FromResult<IResult>(JsonBodyResult.Create(new HealthAnswer("live", UnixTime.Now(time)))))
            .Describe<HealthAnswer>(ApiTag.Health, "getLiveness", "Check liveness",
                "Returns 200 whenever the server is able to respond.", 400);
        var readiness = new Lazy<IReadinessCheck>(routes.ServiceProvider.GetRequiredService<IReadinessCheck>);
        MapProbe(routes, "/health/ready", (time, cancellation) => CheckReadinessAsync(readiness.Value, time, cancellation))
            .Describe<HealthAnswer>(ApiTag.Health, "getReadiness", "Check readiness",
                "Returns 503 with the reason if the main run has stopped permanently, or if the node is "
                + "starting, not operational or not a member of a cluster. Otherwise, returns 200. The 200 response "
                + "includes a message if some keys lack the default read or write quorum, if the node "
                + "is catching up, auditing or rebuilding, or if the members' clocks are skewed.",
                400, 503);
    }

    // Health probes do not address a run, so they need no ApiRequestContext.
    private static RouteHandlerBuilder MapProbe(IEndpointRouteBuilder routes, string path, Func<TimeProvider, CancellationToken, Task<IResult>> handler) =>
        routes.MapMethods(path, ["GET", "HEAD"], (Delegate)((HttpContext http, TimeProvider time) =>
        {
            http.GetEndpoint()?.Metadata.GetMetadata<AllowedQueryParameters>()?.Validate(http.Request.Query);
            return handler(time, http.RequestAborted);
        })).WithMetadata(new AllowedQueryParameters([])).AllowAnonymous();

    private static async Task<IResult> CheckReadinessAsync(
        IReadinessCheck readiness, TimeProvider time, CancellationToken cancellation)
    {
        await readiness.WaitUntilKnownAsync(cancellation);
        return readiness.NotReadyReason is { } reason
            ? ProblemResults.Create(StatusCodes.Status503ServiceUnavailable, reason, time)
            : JsonBodyResult.Create(
                new HealthAnswer("ready", UnixTime.Now(time), await readiness.GetDegradedReasonAsync(cancellation)));
    }
}
