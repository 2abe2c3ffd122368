using System.Net;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>Log messages for security events. They never contain an access token, a key or a value.</summary>
internal static partial class SecurityLogMessages
{
    public const string Category = "DynamoKv.Security";

    [LoggerMessage(Level = LogLevel.Warning, Message = "Rejected an unknown access token from {Address} for {Method} {Route}")]
    public static partial void UnknownToken(ILogger log, IPAddress? address, string method, string route);

    [LoggerMessage(Level = LogLevel.Warning, Message =
        "Access token '{Name}' does not have the scope '{Missing}' required for {Method} {Route}")]
    public static partial void ScopeMissing(ILogger log, string name, string missing, string method, string route);

    [LoggerMessage(Level = LogLevel.Warning, Message =
        "Rejected a POST that a browser at {Address} sent for a web page from another origin")]
    public static partial void CrossOriginPost(ILogger log, IPAddress? address);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Rejected a request. {Reason}")]
    public static partial void ForwardedRequest(ILogger log, string reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Sign-in from {Address} failed: {Reason}")]
    public static partial void SignInFailed(ILogger log, IPAddress? address, string reason);

    [LoggerMessage(Level = LogLevel.Warning, Message =
        "Suppressed {Count} log messages about rejected requests (the limit is 60 per minute)")]
    public static partial void LeftOut(ILogger log, long count);

    [LoggerMessage(Level = LogLevel.Information, Message =
        "Reloaded the access tokens. Revoked: {Revoked}. Valid: {Valid}.")]
    public static partial void TokensReloaded(ILogger log, string revoked, string valid);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Warning}")]
    public static partial void TokenProblem(ILogger log, string warning);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Fault injection is enabled on node {Node} (--enable-chaos)")]
    public static partial void ChaosEnabled(ILogger log, string node);

    [LoggerMessage(Level = LogLevel.Warning, Message =
        "Fault {Fault} was injected by {Caller} for a duration of {Lasts}: {Description}")]
    public static partial void FaultBegins(ILogger log, string fault, string description, TimeSpan lasts, string caller);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Fault {Fault} was healed by {Caller}")]
    public static partial void FaultHealed(ILogger log, string fault, string caller);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Fault {Fault} expired")]
    public static partial void FaultExpired(ILogger log, string fault);

    [LoggerMessage(Level = LogLevel.Information, Message = "A browser at {Address} signed in with access token '{Name}'")]
    public static partial void SignedIn(ILogger log, string name, IPAddress? address);
}
