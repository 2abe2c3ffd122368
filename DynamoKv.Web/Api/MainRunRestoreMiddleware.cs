using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Api;

/// <summary>
/// Holds requests while the main run is restored after a restart, so that keys do not appear to be missing. Responds
/// with Retry-After if the wait times out. Must run after the error-handling middleware.
/// </summary>
internal sealed class MainRunRestoreMiddleware(RequestDelegate next, IRunRegistry runs, TimeProvider time)
{
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(5);

    // These paths do not depend on the main run.
    private static readonly string[] ExemptPaths = ["/health", "/metrics", "/openapi", "/ping", "/api/v1/runs", "/api/v1/compare", "/api/v1/experiments", "/api/v1/info"];

    public Task InvokeAsync(HttpContext context) =>
        runs.Main is RestoringRun restoringRun && DependsOnMainRun(context.Request.Path) ? WaitForRestoreAsync(context, restoringRun) : next(context);

    private static bool DependsOnMainRun(PathString path) => ApiErrorMiddleware.IsApiOrRiakPath(path)
        && (path.StartsWithSegments($"/api/v1/runs/{RunRegistry.MainName}", out var rest) ? rest.HasValue : !Array.Exists(ExemptPaths, exempt => path.StartsWithSegments(exempt)));

    private async Task WaitForRestoreAsync(HttpContext context, RestoringRun restoringRun)
    {
        try
        {
            await restoringRun.Completion.WaitAsync(MaxWait, time, context.RequestAborted);
        }
        catch (TimeoutException)
        {
            throw restoringRun.NotReadyException;
        }

        await next(context);
    }
}
