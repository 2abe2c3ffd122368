using System.Threading.RateLimiting;
using DynamoKv.Web.Api.Http.Authorization;
using DynamoKv.Web.Sessions.Access;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>
/// Logs rejected requests with a per-minute limit, so that a client cannot fill the disk. The number of suppressed
/// entries is reported with the next entry.
/// </summary>
internal sealed class RateLimitedSecurityLogger(ILoggerFactory logs, RateLimiter limiter) : IMissingScopeLog
{
    public const int MaxEntriesPerMinute = 60;

    private readonly ILogger _log = logs.CreateLogger(SecurityLogMessages.Category);
    private long _suppressedCount;

    public static FixedWindowRateLimiter CreateRateLimiter() => new(new FixedWindowRateLimiterOptions { PermitLimit = MaxEntriesPerMinute, Window = TimeSpan.FromMinutes(1) });

    public void Write(Action<ILogger> writeEntry)
    {
        using var lease = limiter.AttemptAcquire();
        if (!lease.IsAcquired)
        {
            Interlocked.Increment(ref _suppressedCount);
            return;
        }

        if (Interlocked.Exchange(ref _suppressedCount, 0) is > 0 and var count)
        {
            SecurityLogMessages.LeftOut(_log, count);
        }

        writeEntry(_log);
    }

    public void LogUnknownToken(HttpContext context) => Write(log => SecurityLogMessages.UnknownToken(
        log, context.Connection.RemoteIpAddress, context.Request.Method, GetRoutePattern(context)));

    public void LogMissingScope(HttpContext context, AccessScope missing) =>
        Write(log => SecurityLogMessages.ScopeMissing(
            log, context.User.Identity?.Name ?? "", missing.ToScopeString(), context.Request.Method, GetRoutePattern(context)));

    // The route pattern is logged instead of the path, because the path may contain a key.
    private static string GetRoutePattern(HttpContext context) =>
        (context.GetEndpoint() as RouteEndpoint)?.RoutePattern.RawText ?? "";
}
