using System.Security.Claims;
using System.Text.Encodings.Web;
using Microsoft.AspNetCore.Authentication;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>
/// The base class for the authentication handlers. Disables the framework's logging of rejected requests, which has no
/// rate limit and would let any client fill the disk.
/// </summary>
internal abstract class AccessSchemeHandler(IOptionsMonitor<AuthenticationSchemeOptions> options)
    : AuthenticationHandler<AuthenticationSchemeOptions>(options, NullLoggerFactory.Instance, UrlEncoder.Default)
{
    /// <summary>Returns null if the request has no valid credentials for this scheme.</summary>
    protected abstract ClaimsPrincipal? FindUser();

    protected sealed override Task<AuthenticateResult> HandleAuthenticateAsync() => Task.FromResult(
        FindUser() is { } user ? AuthenticateResult.Success(new(user, Scheme.Name)) : AuthenticateResult.NoResult());

    protected Task RejectAsync(int status, string message) =>
        Rejection.WriteAsync(Context, status, message, TimeProvider);
}
