using DynamoKv.Web.Api;

namespace DynamoKv.Web.Hosting;

/// <summary>
/// A server that stops waits for the requests under way, and the connections of pages, of readers of /ws and of streams
/// are requests without an end. So none begins once the stop is announced (a browser that lost its page's connection
/// asks for another at once), and those that are open are closed soon after.
/// </summary>
internal static class StopGuard
{
    private const string Refusal = "The server is shutting down. Try again after it restarts.";

    /// <summary>How long they have to end by themselves, with the last answers that they carry.</summary>
    private static readonly TimeSpan CloseWithin = TimeSpan.FromSeconds(1.5);

    private static readonly string[] OpenEnded = ["/_blazor", "/ws", "/api/v1/data:batch", "/api/v1/export", "/api/v1/import", "/api/v1/backup"];

    /// <summary>Puts the guard in front of what stays open.</summary>
    public static IApplicationBuilder UseStopGuard(this IApplicationBuilder app)
    {
        var stopping = app.ApplicationServices.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
        var time = app.ApplicationServices.GetRequiredService<TimeProvider>();
        return app.UseWhen(
            context => Array.Exists(OpenEnded, path => context.Request.Path.StartsWithSegments(path)),
            branch => branch.Use((context, next) => ServeAsync(context, next, time, stopping)));
    }

    private static async Task ServeAsync(HttpContext context, RequestDelegate next, TimeProvider time, CancellationToken stopping)
    {
        if (stopping.IsCancellationRequested)
        {
            await Problems.Answer(StatusCodes.Status503ServiceUnavailable, Refusal, time).ExecuteAsync(context);
            return;
        }

        using var late = new CancellationTokenSource(Timeout.InfiniteTimeSpan, time);
        using var end = late.Token.Register(context.Abort);
        using var announced = stopping.Register(() => late.CancelAfter(CloseWithin));
        await next(context);
    }
}
