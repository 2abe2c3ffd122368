using System.Text.Json;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Finds the nodes that still lack writes because a member has not delivered its hints.</summary>
internal static class PendingHintQuery
{
    private const int MaxPolls = 15; // A node delivers its hints every 10 seconds.

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    /// <summary>Returns the targets of a member's hints, or null if the member does not report them.</summary>
    /// <remarks>A busy cluster often has hints for a moment, so those for reachable targets may arrive first.</remarks>
    public static async Task<string[]?> FindTargetsAsync(AdminClient connection, string node, string url)
    {
        using var client = connection.WithUrl(url);
        string[]? targets = null;
        try
        {
            for (var poll = 1; ; poll++)
            {
                if (!(await client.GetAsync($"/api/v1/hints?via={node}")).TryGetProperty("hints", out var all))
                {
                    return null;
                }

                // Hints for any other target are newer than the start of the backup.
                var pending = all.EnumerateArray().Where(hints => targets?.Contains(GetTarget(hints)) ?? true).ToList();
                targets = [.. pending.Select(GetTarget)];
                if (poll == MaxPolls || !pending.Exists(IsReachable))
                {
                    return targets;
                }

                await Task.Delay(PollInterval);
            }
        }
        catch (Exception error) when (error is ServerUnreachableException or RequestRejectedException)
        {
            return null;
        }
    }

    private static string GetTarget(JsonElement hints) => hints.GetProperty("intended").GetString()!;

    private static bool IsReachable(JsonElement hints) =>
        hints.TryGetProperty("reachable", out var reachable) && reachable.ValueKind == JsonValueKind.True;
}
