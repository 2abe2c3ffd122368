using DynamoKv.Web.UI.Lab.Workspace;

namespace DynamoKv.Web.UI.Keys;

/// <summary>Builds URLs for keys and log events. Keys are arbitrary data and are always escaped.</summary>
public static class KeyLinks
{
    /// <summary>The query parameter for a key that cannot be used as a path segment.</summary>
    public const string KeyParameter = "key";

    public static string GetUrl(IRunInfo session, Key key) => IsValidPathSegment(key)
        ? $"keys/{Uri.EscapeDataString(key.Text)}{BuildQuery(session)}"
        : $"keys/named{BuildQuery(session, $"{KeyParameter}={Uri.EscapeDataString(key.Text)}")}";

    /// <summary>Returns the URL of a run's key list.</summary>
    public static string GetUrl(IRunInfo session) => $"keys?run={Uri.EscapeDataString(session.Name)}";

    public static string GetEventUrl(IRunInfo session, long number, Key key) =>
        TextTemplate.Format("lab/{0}?e={1}&k={2}", Uri.EscapeDataString(session.Name), number, Uri.EscapeDataString(key.Text));

    /// <summary>Extracts the key from the base-relative URL of a key page.</summary>
    public static string ParseKey(string url)
    {
        const string Page = "keys/";
        var path = url.Split('?', '#')[0];
        return path.StartsWith(Page, StringComparison.Ordinal) ? Uri.UnescapeDataString(path[Page.Length..]) : "";
    }

    // Browsers treat "." and ".." as directory segments even when escaped, and servers reject NUL in a path.
    private static bool IsValidPathSegment(Key key) =>
        key.Text is not ("." or "..") && !key.Text.Contains('\0', StringComparison.Ordinal);

    private static string BuildQuery(IRunInfo session, string? first = null)
    {
        var run = session.Name == RunBar.MainName ? null : $"run={Uri.EscapeDataString(session.Name)}";
        var query = string.Join('&', new[] { first, run }.OfType<string>());
        return query.Length == 0 ? "" : "?" + query;
    }
}
