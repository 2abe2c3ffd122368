namespace DynamoKv.Web.Api;

/// <summary>GET of /health/live and /health/ready, in either mode.</summary>
internal static class ServerRoutes
{
    public static void Map(IEndpointRouteBuilder routes)
    {
        Probe(routes, "/health/live", (time, _) => Task.FromResult<IResult>(JsonAnswer.Of(new HealthAnswer("live", UnixTime.Now(time)))))
            .Describe<HealthAnswer>("Is the process alive", "200 while the server answers at all.", 400);
        var readiness = new Lazy<IReadiness>(routes.ServiceProvider.GetRequiredService<IReadiness>);
        Probe(routes, "/health/ready", (time, cancellation) => ReadyAsync(readiness.Value, time, cancellation))
            .Describe<HealthAnswer>(
                "Does it take requests",
                "503 with the reason when the main run has stopped for good, or the node does not work or knows no ring. "
                + "200 with a message where it takes them, and too few members are there for default reads or writes, or it is still being filled.",
                400, 503);
    }

    // No ApiCall: a probe asks for no run.
    private static RouteHandlerBuilder Probe(IEndpointRouteBuilder routes, string path, Func<TimeProvider, CancellationToken, Task<IResult>> answer) =>
        routes.MapMethods(path, ["GET", "HEAD"], (Delegate)((HttpContext http, TimeProvider time) =>
        {
            http.GetEndpoint()?.Metadata.GetMetadata<AcceptedQuery>()?.Check(http.Request.Query);
            return answer(time, http.RequestAborted);
        })).WithMetadata(new AcceptedQuery([]), RequiredScope.Open);

    private static async Task<IResult> ReadyAsync(IReadiness readiness, TimeProvider time, CancellationToken cancellation) => readiness.Problem is { } reason
        ? Problems.Answer(StatusCodes.Status503ServiceUnavailable, reason, time)
        : JsonAnswer.Of(new HealthAnswer("ready", UnixTime.Now(time), await readiness.ShortageAsync(cancellation)));
}
