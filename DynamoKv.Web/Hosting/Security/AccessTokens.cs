using System.Security.Cryptography;
using DynamoKv.Web.Api.Riak;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>
/// The server's access tokens. If it starts with none, authentication is disabled (for local use only). Thread-safe.
/// </summary>
public sealed class AccessTokens(IReadOnlyList<AccessToken> initial)
{
    public const int MaxTokens = 100;

    private volatile TokenGrant[] _grants = [.. RemoveDuplicates(initial).Select(token => new TokenGrant(token))];

    /// <summary>This never changes, so revoking the last token does not open the server.</summary>
    public bool IsAuthenticationDisabled { get; } = initial.Count == 0;

    internal IEnumerable<AccessToken> Current => _grants.Select(grant => grant.Token);

    /// <summary>Returns the matching token's grant, or null. Takes constant time to prevent timing attacks.</summary>
    internal TokenGrant? Find(string? text) => text is null or "" or { Length: > AccessToken.MaxLength }
        ? null
        : FindByHash(AccessToken.ComputeHash(text));

    /// <summary>
    /// Makes these the only valid tokens, and returns the revoked ones. A token that stays valid keeps its sessions
    /// and streams, even under another name or index. Only one caller may replace the tokens at a time.
    /// </summary>
    internal IReadOnlyList<AccessToken> Replace(IReadOnlyList<AccessToken> tokens)
    {
        var updates = RemoveDuplicates(tokens)
            .Select(token => (Grant: FindByHash(token.Hash) ?? new TokenGrant(token), Token: token)).ToList();
        var revoked = _grants.Except(updates.Select(update => update.Grant)).ToList();
        var revokedTokens = revoked.ConvertAll(grant => grant.Token);
        _grants = [.. updates.Select(update => update.Grant)];
        updates.ForEach(update => update.Grant.Update(update.Token));
        revoked.ForEach(grant => grant.Revoke());
        return revokedTokens;
    }

    /// <summary>Returns whether a request has an Authorization header, valid or not.</summary>
    internal static bool HasCredentials(HttpRequest request) => request.Headers.Authorization.ToString().Length > 0;

    /// <summary>
    /// Returns the grant of the token in a request's Authorization header, or null. Riak clients support only Basic
    /// authentication, so they send the token as the password.
    /// </summary>
    internal TokenGrant? Authenticate(HttpRequest request) =>
        GetBearerToken(request) is { } token ? Find(token)
        : GetSchemeParameter(request, "Basic ") is { } basic && RiakPathParser.IsRiakPath(request.Path)
            ? Find(DecodeBasicPassword(basic))
            : null;

    internal static string? GetBearerToken(HttpRequest request) => GetSchemeParameter(request, "Bearer ");

    // If two indexes have the same hash, the higher one applies.
    private static IEnumerable<AccessToken> RemoveDuplicates(IEnumerable<AccessToken> tokens) =>
        tokens.GroupBy(token => Convert.ToHexString(token.Hash)).Select(same => same.Last());

    private TokenGrant? FindByHash(byte[] hash)
    {
        TokenGrant? found = null;
        foreach (var grant in _grants)
        {
            found = CryptographicOperations.FixedTimeEquals(hash, grant.Token.Hash) ? grant : found;
        }

        return found;
    }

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
