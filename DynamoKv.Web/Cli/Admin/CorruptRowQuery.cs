using System.Text.Json;
using DynamoKv.Web.Cli.Data;

namespace DynamoKv.Web.Cli.Admin;

/// <summary>Finds out whether a member has corrupt rows, which scans skip.</summary>
internal static class CorruptRowQuery
{
    /// <summary>Describes the member's corrupt rows, or returns null if it reports that it has none.</summary>
    public static async Task<string?> DescribeAsync(AdminClient client, string node) =>
        (await QueryAsync(client, node)).Description;

    /// <summary>Like <see cref="DescribeAsync"/>, but also tells a damaged member from a silent one.</summary>
    public static async Task<(bool IsDamaged, string? Description)> QueryAsync(AdminClient client, string node)
    {
        var storage = (await client.GetAsync($"/api/v1/status?via={node}")).GetProperty("storage");
        if (storage.TryGetProperty("stale", out _))
        {
            return (false, $"{node} did not respond, so it is not known whether it has corrupt rows.");
        }

        return storage.TryGetProperty("corrupt_rows", out var count)
            ? (true, CorruptRowText.Describe(new NodeId(node), count.GetInt32()) + FormatKeys(storage).TrimEnd())
            : (false, null);
    }

    /// <summary>Formats the corrupt keys in a node's storage statistics, or returns an empty string.</summary>
    public static string FormatKeys(JsonElement storage) => storage.TryGetProperty("corrupt_keys", out var keys)
        ? "\nKeys with a corrupt row:\n"
            + string.Concat(keys.EnumerateArray().Select(key => $"  {DataText.FormatLine(key.ToString())}\n"))
        : "";
}
