using System.Text.Json;
using DynamoKv.Web.Api;
using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Withholds the keys that may have been deleted from a server of 0.11.0, which would write them.</summary>
internal static class DeletedKeyFilter
{
    /// <summary>Makes a dry run, and returns the lines that are safe to send.</summary>
    public static async Task<List<SourceLine>> FilterAsync(AdminClient client, List<SourceLine> batch)
    {
        var lines = batch.ConvertAll(line => ImportLine.Parse(line.Bytes));
        if (!lines.Exists(line => line.IsExported))
        {
            return batch;
        }

        var (summary, details) = await ImportRequest.SendAsync(client, ImportRequest.DryRunQuery, batch);
        if (summary.Failed > 0)
        {
            throw new RequestRejectedException(
                "The server could not check whether some keys were deleted: "
                + JsonSerializer.Deserialize(details[0], ApiJson.Default.ImportProblem)!.Error);
        }

        var missing = details.Select(line => JsonSerializer.Deserialize(line, ApiJson.Default.ImportChange)!)
            .Where(change => change.State == ImportChange.Missing).Select(change => change.Key)
            .ToHashSet(StringComparer.Ordinal);
        return [.. batch.Where((_, index) => !MayBeDeleted(lines[index]))];

        bool MayBeDeleted(ImportLine line) =>
            missing.Contains(line.Key.Text) && line.IsExported && line.MayPredateReapedDelete(summary.ReapedUntil);
    }

    /// <summary>Counts the withheld lines as a current server does.</summary>
    public static ImportSummary AddWithheld(ImportSummary summary, int count) => summary with
    {
        Lines = summary.Lines + count,
        Withheld = summary.Withheld.GetValueOrDefault() + count,
        Skipped = summary.Skipped is { } skipped ? skipped with { Deleted = skipped.Deleted + count } : null,
    };
}
