using System.Security.Cryptography;

namespace DynamoKv.Web.Sessions.Access;

/// <summary>The optional password that identifies a teacher.</summary>
/// <param name="password">The configured password. Null or empty means that the server has none.</param>
public sealed class TeacherPassword(string? password)
{
    private readonly byte[]? _hash = string.IsNullOrEmpty(password) ? null : Hash(password);

    public static TeacherPassword None { get; } = new(null);

    public bool IsSet => _hash is not null;

    /// <summary>Returns false for every input if the server has no password.</summary>
    public bool Matches(string? input) =>
        _hash is not null && CryptographicOperations.FixedTimeEquals(_hash, Hash(input ?? ""));

    /// <summary>Returns a digest that depends on both the text and the password.</summary>
    internal string Sign(string text) =>
        Convert.ToHexStringLower(HMACSHA256.HashData(_hash ?? [], Encoding.UTF8.GetBytes(text)));

    private static byte[] Hash(string text) => SHA256.HashData(Encoding.UTF8.GetBytes(text));
}
