namespace DynamoKv.Web.Cli.Admin;

/// <summary>Finds out whether a member has corrupt rows, which scans skip.</summary>
internal static class CorruptRowQuery
{
    /// <summary>Describes the member's corrupt rows, or returns null if it reports none.</summary>
    public static async Task<string?> DescribeAsync(AdminClient client, string node)
    {
        var status = await client.GetAsync($"/api/v1/status?via={node}");
        return status.GetProperty("storage").TryGetProperty("corrupt_rows", out var count)
            ? CorruptRowText.Describe(new NodeId(node), count.GetInt32())
            : null;
    }
}
