using System.Text.Json.Nodes;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Prints the size, the time and the cluster of a verified backup.</summary>
internal static class BackupCheckReport
{
    private const string Unknown = "not recorded";

    public static async Task<int> PrintAsync(AdminCommandContext call, IReadOnlyList<BackupContents> files, string path)
    {
        var first = FormatTime(files.Min(file => file.CreatedAt));
        var last = FormatTime(files.Max(file => file.CreatedAt));
        var clusters = files.Select(file => file.Cluster).OfType<string>().Distinct().ToList();
        var cluster = clusters.Count == 0 ? null : string.Join(", ", clusters);
        if (call.IsJsonOutput)
        {
            await call.Output.WriteLineAsync(new JsonObject
            {
                ["whole"] = files.Sum(file => file.Rows),
                ["files"] = files.Count,
                ["made_at"] = first,
                ["cluster"] = cluster,
            }.ToJsonString());
            return ExitCodes.Success;
        }

        await ClusterBackup.PrintSummaryAsync(call, "verified", [.. files.Select(file => file.Rows)], path);
        await call.Output.WriteLineAsync($"Time: {(first == last ? first ?? Unknown : $"{first} to {last}")}");
        await call.Output.WriteLineAsync($"Cluster: {cluster ?? Unknown}");
        return ExitCodes.Success;
    }

    private static string? FormatTime(Instant? time) => time is { } known
        ? (DateTime.UnixEpoch + (known - Instant.Zero)).ToString("s", CultureInfo.InvariantCulture) + "Z"
        : null;
}
