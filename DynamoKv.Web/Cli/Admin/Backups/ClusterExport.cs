using System.Text.Json;
using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Exports the live data of a whole cluster to a file.</summary>
internal static class ClusterExport
{
    private const string ExportPath = "/api/v1/export";
    private const string PartialQueryString = $"?{ExportStreamResult.AllowPartialQuery}";
    private const string PartialOption = "--partial";

    /// <summary>
    /// Writes the export and returns its row count. Prints a warning if a member did not respond or has corrupt rows,
    /// or if a line is too long to import.
    /// </summary>
    public static async Task<long> WriteAsync(AdminCommandContext call, BackupOutput output)
    {
        try
        {
            return await DownloadAsync(call, output);
        }
        catch (RequestRejectedException error)
        {
            // The server's error mentions the query parameter, but a CLI user needs the command-line option.
            throw new RequestRejectedException(error.Message.Replace(PartialQueryString, PartialOption, StringComparison.Ordinal));
        }
    }

    private static async Task<long> DownloadAsync(AdminCommandContext call, BackupOutput output)
    {
        var query = new QueryString(call.HasOption("partial") ? PartialQueryString : null);
        var prefix = call.GetOption("prefix");
        query = prefix is null ? query : query.Add(ApiQueryParameters.Prefix.Name, prefix);
        using var response = await call.Client.SendStreamingAsync(HttpMethod.Get, ExportPath + query.Value, null);
        List<string> oversizedKeys = [];
        var rows = await output.SaveAsync(call, call.Client, response, lines => CountRows(lines, prefix, oversizedKeys));
        var coverage = response.Headers.TryGetValues(ExportStreamResult.CoverageHeader, out var values) ? values.First().Split(" of ") : [];
        if (coverage is [var responded, var all] && responded != all)
        {
            await call.ErrorOutput.WriteLineAsync(
                $"Only {responded} of {all} members responded. "
                + "Data stored only on the other members is missing from the export.");
        }

        if (call.HasOption("partial"))
        {
            await WarnAboutCorruptRowsAsync(call);
        }

        foreach (var key in oversizedKeys)
        {
            await call.ErrorOutput.WriteLineAsync(
                $"The exported line for the key {key} is longer than 16 MiB, so 'restore' "
                + "will reject this file. Merge the key's siblings and export again.");
        }

        return rows;
    }

    // The export itself can discover corrupt rows, so they are known only after the response headers were sent.
    private static async Task WarnAboutCorruptRowsAsync(AdminCommandContext call)
    {
        var membership = await call.Client.GetAsync("/gossip/members");
        foreach (var member in membership.GetProperty("cluster_members").EnumerateObject())
        {
            try
            {
                if (await CorruptRowQuery.DescribeAsync(call.Client, member.Name) is { } damage)
                {
                    await call.WarnAsync($"The export may be incomplete. {damage}");
                }
            }
            catch (RequestRejectedException)
            {
                // The coverage warning reports members that do not respond.
            }
        }
    }

    /// <summary>Counts the rows, and collects the JSON-encoded keys of rows that are too long to import.</summary>
    private static long CountRows(IEnumerable<string> lines, string? prefix, List<string> oversizedKeys)
    {
        var rows = 0L;
        foreach (var line in lines)
        {
            rows++;
            if (BackupFileReader.IsLineTooLong(line))
            {
                using var exported = JsonDocument.Parse(line);
                oversizedKeys.Add(exported.RootElement.GetProperty("key").GetRawText());
            }
        }

        // A mistyped prefix must not cause a good export to be replaced with an empty file.
        return prefix is null || rows > 0
            ? rows
            : throw new RequestRejectedException(
                $"No key starts with '{prefix}', so nothing was written. "
                + "The prefix is matched literally and does not support wildcards.");
    }
}
