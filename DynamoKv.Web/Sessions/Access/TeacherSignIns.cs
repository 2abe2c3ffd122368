using System.Collections.Concurrent;
using System.Security.Cryptography;

namespace DynamoKv.Web.Sessions.Access;

/// <summary>
/// Remembers the browsers that have entered the teacher password. Each holds a random ticket instead of the password.
/// The tickets exist only in memory, so a restart, which a change of the password requires, revokes them. Thread-safe.
/// </summary>
public sealed class TeacherSignIns(TeacherPassword password, TimeProvider time)
{
    private readonly ConcurrentDictionary<string, DateTimeOffset> _expiryByTicket = new(StringComparer.Ordinal);

    public static TimeSpan Lifetime { get; } = TimeSpan.FromHours(12);

    /// <summary>True if the server has a teacher password.</summary>
    public bool IsRequired => password.IsSet;

    /// <summary>Returns a new ticket, or null if the input is not the password.</summary>
    public string? TrySignIn(string input)
    {
        if (!password.Matches(input))
        {
            return null;
        }

        foreach (var expired in _expiryByTicket.Keys.Where(other => !IsValid(other)))
        {
            SignOut(expired);
        }

        var ticket = RandomNumberGenerator.GetHexString(32, lowercase: true);
        _expiryByTicket[ticket] = time.GetUtcNow() + Lifetime;
        return ticket;
    }

    public bool IsValid(string ticket) =>
        _expiryByTicket.TryGetValue(ticket, out var expiry) && time.GetUtcNow() < expiry;

    public void SignOut(string ticket) => _expiryByTicket.TryRemove(ticket, out _);
}
