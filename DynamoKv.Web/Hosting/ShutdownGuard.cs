using DynamoKv.Web.Api.Data;

namespace DynamoKv.Web.Hosting;

/// <summary>
/// Prevents long-lived requests, such as WebSockets and streams, from delaying shutdown. Once shutdown begins, new
/// long-lived requests are rejected, because browsers reconnect immediately. Open requests are aborted after a grace
/// period.
/// </summary>
internal static class ShutdownGuard
{
    private const string ShutdownMessage = "The server is shutting down. Try again after it restarts.";

    private static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(1.5);

    private static readonly string[] LongLivedPaths = ["/_blazor", "/ws", "/api/v1/data:batch", "/api/v1/export", "/api/v1/import", "/api/v1/backup"];

    public static IApplicationBuilder UseShutdownGuard(this IApplicationBuilder app)
    {
        var stopping = app.ApplicationServices.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
        var time = app.ApplicationServices.GetRequiredService<TimeProvider>();
        return app.UseWhen(
            context => Array.Exists(LongLivedPaths, path => context.Request.Path.StartsWithSegments(path)),
            branch => branch.Use((context, next) => ServeAsync(context, next, time, stopping)));
    }

    private static async Task ServeAsync(HttpContext context, RequestDelegate next, TimeProvider time, CancellationToken stopping)
    {
        if (stopping.IsCancellationRequested)
        {
            await UnappliedWrite.Reject(context.Request, ShutdownMessage, time).ExecuteAsync(context);
            return;
        }

        using var deadline = new CancellationTokenSource(Timeout.InfiniteTimeSpan, time);
        using var abortRegistration = deadline.Token.Register(context.Abort);
        using var stopRegistration = stopping.Register(() => deadline.CancelAfter(GracePeriod));
        await next(context);
    }
}
