// The sessions of browsers that have signed in with an access token.
using System.Buffers.Text;
using System.Security.Cryptography;
using DynamoKv.Web.Sessions.Access;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>A signed-in browser session.</summary>
/// <param name="Id">The hash of the session cookie.</param>
/// <param name="Ended">Canceled when the user signs out, the session expires, or the token loses the read scope.</param>
internal sealed record SignIn(string Id, TokenGrant Token, CancellationToken Ended);

/// <summary>
/// Tracks signed-in browsers. Each cookie holds a random value, never the access token. The server keeps only a hash of
/// that value, in memory, so a restart ends all sessions. Thread-safe.
/// </summary>
internal sealed class SignInSessions(TimeProvider time)
{
    private const string CookieName = "dynamokv-session";

    public static readonly TimeSpan SessionLifetime = TimeSpan.FromHours(12);

    /// <summary>The maximum number of sessions. At the limit, a new session evicts the oldest one.</summary>
    public const int MaxSessions = 1_000;

    private const int CookieRandomBytes = 32;
    private readonly Lock _gate = new();
    private readonly OrderedDictionary<string, (SignIn SignIn, CancellationTokenSource End)> _sessions = [];

    /// <summary>
    /// Browsers share cookies among the ports of a host, so the name includes the port. It is the port that the browser
    /// uses, because nodes in containers all listen on the same one.
    /// </summary>
    public static string GetCookieName(HttpRequest request) => request.Host.Port is { } port
        ? string.Create(CultureInfo.InvariantCulture, $"{CookieName}-{port}")
        : CookieName;

    /// <summary>Creates a session and returns its cookie value.</summary>
    public string CreateSession(TokenGrant token)
    {
        var cookie = Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(CookieRandomBytes));
        var (id, end) = (ComputeSessionId(cookie), new CancellationTokenSource(SessionLifetime, time));
        var signIn = new SignIn(id, token, end.Token);
        signIn.Ended.UnsafeRegister(_ => Remove(id), null);
        CancellationTokenSource? oldest = null;
        lock (_gate)
        {
            if (_sessions.Count >= MaxSessions)
            {
                oldest = _sessions.GetAt(0).Value.End;
                _sessions.RemoveAt(0);
            }

            _sessions.Add(id, (signIn, end));
        }

        CancelAndDispose(oldest);
        var revocation = token.WatchForLoss(AccessScope.Read).UnsafeRegister(_ => End(id), null);
        signIn.Ended.UnsafeRegister(_ => revocation.Unregister(), null);
        return cookie;
    }

    /// <summary>Returns the session for a cookie, or null if the session is unknown or has ended.</summary>
    public SignIn? Find(string? cookie) =>
        cookie is null or "" or { Length: > AccessToken.MaxLength } ? null : FindById(ComputeSessionId(cookie));

    /// <summary>Returns the session with the given ID, or null if the session is unknown or has ended.</summary>
    public SignIn? FindById(string id)
    {
        lock (_gate)
        {
            return _sessions.TryGetValue(id, out var session) && !session.SignIn.Ended.IsCancellationRequested ? session.SignIn : null;
        }
    }

    /// <summary>Ends a session. The session's cancellation callbacks run before this method returns.</summary>
    public void SignOut(string? cookie) => End(ComputeSessionId(cookie ?? ""));

    private void End(string id)
    {
        CancellationTokenSource? end;
        lock (_gate)
        {
            end = _sessions.Remove(id, out var session) ? session.End : null;
        }

        CancelAndDispose(end);
    }

    private void Remove(string id)
    {
        lock (_gate)
        {
            _sessions.Remove(id);
        }
    }

    /// <summary>Must be called outside the lock, because cancellation callbacks run arbitrary code.</summary>
    private static void CancelAndDispose(CancellationTokenSource? end)
    {
        end?.Cancel();
        end?.Dispose();
    }

    private static string ComputeSessionId(string cookie) => Convert.ToHexString(AccessToken.ComputeHash(cookie));
}
