using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Exports the live data of a whole cluster to a file.</summary>
internal static class ClusterExport
{
    private const string ExportPath = "/api/v1/export";
    private const string PartialQueryString = $"?{ExportStreamResult.AllowPartialQuery}";
    private const string PartialOption = "--partial";

    /// <summary>
    /// Writes the export and returns its row count. Prints a warning if a member did not respond or has corrupt rows.
    /// Fails if 'restore' would reject the export.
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
        var rows = await output.SaveAsync(call, call.Client, response, lines => Verify(lines, prefix, output));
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

    private static long Verify(IEnumerable<string> lines, string? prefix, BackupOutput output)
    {
        var counter = new ExportLineCounter();
        foreach (var line in lines)
        {
            counter.Add(Parse(line, output));
        }

        if (counter.DescribeGap(output.Name) is { } gap)
        {
            throw new RequestRejectedException($"{gap} {output.FailureConsequence} Export again.");
        }

        return counter.Count > 0 ? counter.Count : throw new RequestRejectedException(prefix is null
            ? "The export found no keys, so nothing was written. An empty export cannot be restored."
            : $"No key starts with '{prefix}', so nothing was written. "
                + "The prefix is matched literally and does not support wildcards.");
    }

    private static ImportLine Parse(string line, BackupOutput output)
    {
        try
        {
            var bytes = Encoding.UTF8.GetBytes(line);
            return bytes.Length <= ImportLine.MaxBytes
                ? ImportLine.Parse(bytes)
                : throw ApiException.BadRequest("Its line is longer than 16 MiB.");
        }
        catch (ApiException error)
        {
            throw new RequestRejectedException(BackupFileReader.ReadField(line, "key") is { } key
                ? $"The export failed because 'restore' would reject the key {key.GetRawText()}. {error.Message} "
                    + $"{output.FailureConsequence} Merge the key's siblings or rewrite the key, and export again."
                : $"The export has an invalid line. {error.Message} {output.FailureConsequence}");
        }
    }
}
