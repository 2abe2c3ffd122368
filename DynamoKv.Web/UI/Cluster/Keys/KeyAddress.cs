using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.UI.Cluster.Keys;

/// <summary>The state of the Keys page that its address holds. Keys are arbitrary data and always escaped.</summary>
public sealed record KeyAddress(string Run)
{
    public Key? Key { get; init; }

    public string Prefix { get; init; } = "";

    /// <summary>The key at which the previous page ended, or null for the first page.</summary>
    public Key? After { get; init; }

    public bool ShowsHistory { get; init; }

    public string ToUrl()
    {
        var key = Key?.Text;

        // Browsers treat "." and ".." as directory segments even when escaped, and servers reject NUL in a path.
        var isKeyInQuery = key is "." or ".." || key?.Contains('\0', StringComparison.Ordinal) == true;
        var path = key is null ? "keys" : isKeyInQuery ? "keys/named" : $"keys/{Uri.EscapeDataString(key)}";
        (string Name, string? Value)[] parameters =
        [
            ("key", isKeyInQuery ? key : null),
            ("run", key is not null && Run == RunRegistry.MainName ? null : Run),
            ("prefix", Prefix),
            ("after", After?.Text),
            ("history", ShowsHistory && key is not null ? "1" : null),
        ];
        var query = string.Join('&', parameters
            .Where(parameter => !string.IsNullOrEmpty(parameter.Value))
            .Select(parameter => $"{parameter.Name}={Uri.EscapeDataString(parameter.Value!)}"));
        return query.Length == 0 ? path : $"{path}?{query}";
    }
}
