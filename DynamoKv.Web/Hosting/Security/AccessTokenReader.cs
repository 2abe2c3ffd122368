using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Access;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>Parses the entries of Security:Tokens. Errors omit the value, which might be the token itself.</summary>
internal static class AccessTokenReader
{
    /// <summary>Treats an entry without a hash as revoked, because its name and scopes may be set elsewhere.</summary>
    public static AccessTokens ReadAll(IEnumerable<TokenSection> entries, IEnumerable<int> indexes)
    {
        var configured = entries.Zip(indexes, (entry, index) => (Entry: entry, Index: index)).ToList();
        var active = configured.FindAll(token => !string.IsNullOrWhiteSpace(token.Entry.Sha256));

        // A missing secret must not disable authentication.
        return active is [] && configured is [var first, ..]
            ? throw new SettingException(
                $"The setting DynamoKv:Security:Tokens:{first.Index}:Sha256 is missing, and there is no other access "
                + "token. Set it to the SHA-256 hash of the token, or add another token.")
            : new AccessTokens([.. active.Select(token => Read(token.Entry, token.Index))]);
    }

    /// <exception cref="SettingException">The hash or the scopes are invalid.</exception>
    public static AccessToken Read(TokenSection entry, int index)
    {
        var scopes = (entry.Scopes ?? "")
            .Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Select(name => name.All(char.IsAsciiLetter) && Enum.TryParse(name, true, out AccessScope scope) ? scope : 0)
            .ToList();
        if (scopes is [] || scopes.Contains(AccessScope.None))
        {
            throw InvalidValueError(
                "Scopes", "a comma-separated list of the scopes read, write, admin, chaos and metrics");
        }

        var hash = entry.Sha256 is { Length: 64 } hex && hex.All(char.IsAsciiHexDigit) ? Convert.FromHexString(hex)
            : throw InvalidValueError("Sha256",
                "the SHA-256 hash of the access token as 64 hexadecimal digits (printf %s \"$TOKEN\" | sha256sum)");
        var label = string.IsNullOrWhiteSpace(entry.Name) ? $"token {index}" : entry.Name;
        return new(label, scopes.Aggregate((all, scope) => all | scope)) { Hash = hash };

        SettingException InvalidValueError(string name, string expected) =>
            new($"Invalid value for the setting DynamoKv:Security:Tokens:{index}:{name}. Expected {expected}.");
    }
}
