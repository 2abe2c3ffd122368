using System.Security.Cryptography;
using DynamoKv.Web.Api.Riak;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>The server's access tokens. With none, authentication is disabled (for local use only).</summary>
public sealed class AccessTokens(IReadOnlyList<AccessToken> tokens)
{
    public const int MaxTokens = 100;

    public bool IsAuthenticationDisabled => tokens.Count == 0;

    /// <summary>Returns the matching token, or null. Takes constant time to prevent timing attacks.</summary>
    public AccessToken? Find(string? text)
    {
        if (text is null or "" or { Length: > AccessToken.MaxLength })
        {
            return null;
        }

        var hash = AccessToken.ComputeHash(text);
        AccessToken? found = null;
        foreach (var token in tokens)
        {
            found = CryptographicOperations.FixedTimeEquals(hash, token.Hash) ? token : found;
        }

        return found;
    }

    /// <summary>Returns whether a request has an Authorization header, valid or not.</summary>
    internal static bool HasCredentials(HttpRequest request) => request.Headers.Authorization.ToString().Length > 0;

    /// <summary>
    /// Returns the valid token in a request's Authorization header, or null. Both the authentication handler and the
    /// data fast path call this method. Riak clients support only Basic authentication, so they send the token as the
    /// password.
    /// </summary>
    internal AccessToken? Authenticate(HttpRequest request) =>
        GetBearerToken(request) is { } token ? Find(token)
        : GetSchemeParameter(request, "Basic ") is { } basic && RiakPathParser.IsRiakPath(request.Path)
            ? Find(DecodeBasicPassword(basic))
            : null;

    internal static string? GetBearerToken(HttpRequest request) => GetSchemeParameter(request, "Bearer ");

    private static string? GetSchemeParameter(HttpRequest request, string prefix) =>
        request.Headers.Authorization.ToString() is var header
        && header.StartsWith(prefix, StringComparison.OrdinalIgnoreCase) ? header[prefix.Length..].Trim() : null;

    private static string? DecodeBasicPassword(string base64)
    {
        var bytes = new byte[base64.Length];
        return Convert.TryFromBase64String(base64, bytes, out var length)
            && Encoding.UTF8.GetString(bytes, 0, length).Split(':', 2) is [_, var password] ? password : null;
    }
}
