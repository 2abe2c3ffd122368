using System.Security.Cryptography;

namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>Hashes the secrets that identify browsers, so that the archive cannot be used to act as a user.</summary>
public static class ClassSecret
{
    /// <summary>Returns a secret's SHA-256 hash. A secret has 128 random bits, so it needs no salt.</summary>
    public static string Hash(string secret) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(secret)));
}
