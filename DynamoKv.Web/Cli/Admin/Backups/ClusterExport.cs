using DynamoKv.Engine.DataApi;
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
    /// Fails if 'restore' would reject a key, unless --partial is given, which skips that key.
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
        var isPartial = call.HasOption("partial");
        var query = new QueryString(isPartial ? PartialQueryString : null);
        var prefix = call.GetOption("prefix");
        query = prefix is null ? query : query.Add(ApiQueryParameters.Prefix.Name, prefix);

        // A server of 0.13.0 ends every partial export with the mark of a complete one, so the command removes it.
        var hasCorruptRows = isPartial && await CheckForCorruptRowsAsync(call, TextWriter.Null);
        using var response = await call.Client.GetStreamingAsync(ExportPath + query.Value);
        var mayLackKeys = hasCorruptRows || ReadHeader(response, ExportStreamResult.CompleteHeader) == "false";
        var counter = new ExportLineCounter();
        var rows = await output.SaveAsync(
            call, call.Client, response, lines => Verify(lines, counter, call, output),
            isPartial ? lines => RestorableLineFilter.Apply(lines, call.ErrorOutput, mayLackKeys) : null);
        await call.WarnAsync(DescribeCoverage(response));

        // The export itself can discover corrupt rows.
        if (isPartial && await CheckForCorruptRowsAsync(call, call.ErrorOutput) && !counter.HasGap)
        {
            throw new RequestRejectedException(
                $"The export in {output.Name} may lack keys, but is not marked as incomplete. Do not use it, and "
                + "export again.");
        }

        await call.WarnAsync(counter.HasGap
            ? $"The export may lack keys, so 'restore' and 'backup --check' accept it only with {PartialOption}."
            : null);
        return rows;
    }

    private static string? DescribeCoverage(HttpResponseMessage response)
    {
        var coverage = ReadHeader(response, ExportStreamResult.CoverageHeader);
        if (coverage?.Split(" of ") is not [var responded, var all] || responded == all)
        {
            return null;
        }

        return ReadHeader(response, ExportStreamResult.CompleteHeader) == "true"
            ? $"{coverage} members responded, which is enough for a complete export."
            : $"Only {coverage} members responded. Data stored only on the other members is missing from the export.";
    }

    private static string? ReadHeader(HttpResponseMessage response, string name) =>
        response.Headers.TryGetValues(name, out var values) ? values.First() : null;

    // Returns true if a member reports corrupt rows.
    private static async Task<bool> CheckForCorruptRowsAsync(AdminCommandContext call, TextWriter warnings)
    {
        var membership = await call.Client.GetAsync("/gossip/members");
        var hasCorruptRows = false;

        // The coverage warning reports the members that are down.
        foreach (var member in membership.GetProperty("cluster_members").EnumerateObject()
            .Where(member => member.Value.GetProperty("status").GetString() != "dead"))
        {
            try
            {
                if (await CorruptRowQuery.QueryAsync(call.Client, member.Name) is (var isDamaged, { } damage))
                {
                    hasCorruptRows |= isDamaged;
                    await warnings.WriteLineAsync($"The export may be incomplete. {damage}");
                }
            }
            catch (RequestRejectedException error)
            {
                await warnings.WriteLineAsync(
                    $"It is not known whether {member.Name} has corrupt rows. {error.Message}");
            }
        }

        return hasCorruptRows;
    }

    private static long Verify(
        IEnumerable<string> lines, ExportLineCounter counter, AdminCommandContext call, BackupOutput output)
    {
        foreach (var line in lines)
        {
            counter.Add(Parse(line, output));
        }

        if (!call.HasOption("partial") && counter.DescribeGap(output.Name) is { } gap)
        {
            throw new RequestRejectedException($"{gap} {output.FailureConsequence} Export again.");
        }

        var prefix = call.GetOption("prefix");
        return counter.Count > 0 ? counter.Count : throw new RequestRejectedException(prefix is null
            ? "The export found no keys, so nothing was written. An empty export cannot be restored."
            : $"No key starts with '{prefix}', so nothing was written. "
                + "The prefix is matched literally and does not support wildcards.");
    }

    private static ImportLine Parse(string line, BackupOutput output)
    {
        try
        {
            return RestorableLineFilter.Parse(line);
        }
        catch (ApiException error)
        {
            throw new RequestRejectedException(BackupFileReader.ReadField(line, "key") is { } key
                ? $"The export failed because 'restore' would reject the key {key.GetRawText()}. {error.Message} "
                    + $"{output.FailureConsequence} Merge the key's siblings or rewrite the key, and export again. "
                    + $"To skip the key, add {PartialOption}."
                : $"The export has an invalid line. {error.Message} {output.FailureConsequence}");
        }
    }
}
