using System.Security.Cryptography;
using DynamoKv.Web.Sessions.Access;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>A configured access token. Only the token's hash is stored.</summary>
/// <param name="Name">The name that identifies the token in logs.</param>
public sealed record AccessToken(string Name, AccessScope Scopes)
{
    /// <summary>The maximum token length, in characters.</summary>
    public const int MaxLength = 512;

    /// <summary>The SHA-256 hash of the token's UTF-8 bytes.</summary>
    public required byte[] Hash { get; init; }

    public static byte[] ComputeHash(string token) => SHA256.HashData(Encoding.UTF8.GetBytes(token));

    /// <summary>Returns only the name, so that the hash never appears in logs.</summary>
    public override string ToString() => Name;
}
