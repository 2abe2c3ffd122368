using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Session;
using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace SessionService;

/// <summary>Stores a user's session under the key of the login, so that no other cookie can reach it.</summary>
internal sealed class LoginSessionStore(
    IDistributedCache cache, IHttpContextAccessor accessor, IOptions<SessionOptions> options, ILoggerFactory logs)
    : ISessionStore
{
    public ISession Create(
        string sessionKey, TimeSpan idleTimeout, TimeSpan ioTimeout, Func<bool> tryEstablishSession,
        bool isNewSessionKey)
    {
        var http = accessor.HttpContext!;
        if (http.Features.Get<IAuthenticationFeature>() is null)
        {
            throw new InvalidOperationException("A session depends on the login. Call UseAuthentication first.");
        }

        var key = http.User.Identity is { IsAuthenticated: true } ? GetSessionKey(http) ?? sessionKey : sessionKey;
        return new DistributedSession(cache, key, idleTimeout, ioTimeout, tryEstablishSession, logs, isNewSessionKey);
    }

    /// <summary>Gives the rest of a request the session of the login that it has just created.</summary>
    public void SwitchToNewLogin(HttpContext http)
    {
        if (http.Features.Get<ISessionFeature>() is { } feature)
        {
            feature.Session = new DistributedSession(
                cache, GetSessionKey(http)!, options.Value.IdleTimeout, options.Value.IOTimeout,
                tryEstablishSession: () => true, logs, isNewSessionKey: true);
        }
    }

    private static string? GetSessionKey(HttpContext http) =>
        TicketStore.GetKey(http) is { } key ? $"{key}/session" : null;
}
