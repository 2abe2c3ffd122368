namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Finds the nodes that still lack writes because a member has not delivered its hints.</summary>
internal static class PendingHintQuery
{
    // A node delivers its hints every 10 seconds. A member with a full disk may never accept them.
    private const int MaxWaitSeconds = 15;

    /// <summary>Returns the targets of each member's hints, or null for a member that does not report them.</summary>
    public static Task<string[]?[]> FindTargetsAsync(AdminCommandContext call, (string Node, string Url)[] members) =>
        FindTargetsAsync(
            [.. members.Select(member => member.Node)],
            index => QueryAsync(call.Client, members[index].Node, members[index].Url),
            Task.Delay,
            call.ErrorOutput);

    /// <summary>Waits a limited time for the hints for running members, and returns the targets that remain.</summary>
    /// <remarks>
    /// A member is running if it reports its own hints. The opinion of the node that stores a hint is not used, because
    /// its failure detector still suspects a member that has just restarted or paused.
    /// </remarks>
    /// <param name="query">Returns the current targets of the member at an index.</param>
    public static async Task<string[]?[]> FindTargetsAsync(
        string[] nodes, Func<int, Task<string[]?>> query, Func<TimeSpan, Task> delay, TextWriter notes)
    {
        var targets = await Task.WhenAll(nodes.Select((_, index) => query(index)));
        var running = nodes.Where((_, index) => targets[index] is not null).ToHashSet();
        var awaited = targets.SelectMany(held => held ?? []).Intersect(running).Order(StringComparer.Ordinal).ToList();
        if (awaited.Count > 0)
        {
            await notes.WriteLineAsync(
                $"Waiting up to {MaxWaitSeconds} s for the delivery of hints to {string.Join(", ", awaited)}.");
        }

        return await Task.WhenAll(targets.Select(async (pending, index) =>
        {
            for (var waited = 0; waited < MaxWaitSeconds && pending is not null && running.Overlaps(pending); waited++)
            {
                await delay(TimeSpan.FromSeconds(1));

                // Hints for any other target are newer than the start of the backup.
                pending = await query(index) is { } current ? [.. current.Intersect(pending)] : null;
            }

            return pending;
        }));
    }

    private static async Task<string[]?> QueryAsync(AdminClient connection, string node, string url)
    {
        using var client = connection.WithUrl(url);
        try
        {
            return (await client.GetAsync($"/api/v1/hints?via={node}")).TryGetProperty("hints", out var all)
                ? [.. all.EnumerateArray().Select(hints => hints.GetProperty("intended").GetString()!)]
                : null;
        }
        catch (Exception error) when (error is ServerUnreachableException or RequestRejectedException)
        {
            return null;
        }
    }
}
