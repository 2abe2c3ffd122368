using System.Collections.Concurrent;
using System.Security.Cryptography;
using DynamoKv.Engine.Storage.Files;

namespace DynamoKv.Web.Sessions.Access;

/// <summary>
/// Remembers the browsers that have entered the teacher password. Each holds a random ticket instead of the password.
/// The server keeps only a digest of the ticket and the password, so a new password revokes every ticket, and the file
/// reveals neither. Thread-safe.
/// </summary>
public sealed class TeacherSignIns
{
    private const string FileName = "teacher-sign-ins.txt";

    private readonly ConcurrentDictionary<string, DateTimeOffset> _expiryByDigest = new(StringComparer.Ordinal);
    private readonly Lock _fileGate = new();
    private readonly TeacherPassword _password;
    private readonly TimeProvider _time;
    private readonly string? _path;

    /// <param name="folder">Keeps the sign-ins across restarts. Without a usable folder, they stay in memory.</param>
    public TeacherSignIns(TeacherPassword password, TimeProvider time, string? folder = null)
    {
        (_password, _time) = (password, time);
        _path = password.IsSet && !string.IsNullOrEmpty(folder) ? Path.Combine(folder, FileName) : null;
        TryUseFile(Load);
    }

    public static TimeSpan Lifetime { get; } = TimeSpan.FromHours(12);

    /// <summary>True if the server has a teacher password.</summary>
    public bool IsRequired => _password.IsSet;

    /// <summary>Returns a new ticket, or null if the input is not the password.</summary>
    public string? TrySignIn(string input)
    {
        if (!_password.Matches(input))
        {
            return null;
        }

        foreach (var expired in _expiryByDigest.Where(entry => entry.Value <= _time.GetUtcNow()))
        {
            _expiryByDigest.TryRemove(expired);
        }

        var ticket = RandomNumberGenerator.GetHexString(32, lowercase: true);
        _expiryByDigest[_password.Sign(ticket)] = _time.GetUtcNow() + Lifetime;
        TryUseFile(Save);
        return ticket;
    }

    public bool IsValid(string ticket) =>
        _expiryByDigest.TryGetValue(_password.Sign(ticket), out var expiry) && _time.GetUtcNow() < expiry;

    public void SignOut(string ticket)
    {
        if (_expiryByDigest.TryRemove(_password.Sign(ticket), out _))
        {
            TryUseFile(Save);
        }
    }

    private void Load(string path)
    {
        foreach (var line in File.Exists(path) ? File.ReadAllLines(path) : [])
        {
            if (line.Split(' ') is [var digest, var time]
                && DateTimeOffset.TryParse(time, CultureInfo.InvariantCulture, out var expiry))
            {
                _expiryByDigest[digest] = expiry;
            }
        }
    }

    private void Save(string path) => AtomicFile.Write(
        path, string.Concat(_expiryByDigest.Select(entry => $"{entry.Key} {entry.Value:O}\n")));

    private void TryUseFile(Action<string> use)
    {
        if (_path is null)
        {
            return;
        }

        try
        {
            lock (_fileGate)
            {
                use(_path);
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A full disk must not lock the teacher out. The sign-in then lasts until the server stops.
        }
    }
}
