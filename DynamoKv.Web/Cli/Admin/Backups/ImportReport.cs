using System.Text.Json;
using DynamoKv.Web.Api;
using DynamoKv.Web.Api.ImportExport;
using DynamoKv.Web.Cli.Data;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Prints what an import wrote, replaced or skipped, and why.</summary>
/// <param name="remainder">The changed keys of an undo, or null if they are unknown.</param>
internal sealed class ImportReport(AdminCommandContext call, IImportSource source, bool isUndo, UndoRemainder? remainder)
{
    private const string OverwriteAdvice = "Use --overwrite to replace the cluster's values.";
    private const string SameData = "skipped because the cluster already has the same data.";

    private bool IsDryRun => call.HasOption("dry-run");

    /// <summary>Formats a key as a JSON string, so that its characters cannot break a line.</summary>
    public static string Quote(string key) => $"\"{JsonEncodedText.Encode(key, ApiJson.RelaxedWriterOptions.Encoder)}\"";

    /// <summary>Prints the errors and the changes in a response.</summary>
    /// <param name="lineOffset">The number of lines in the earlier requests.</param>
    public async Task PrintLinesAsync(IEnumerable<string> lines, long lineOffset)
    {
        foreach (var line in lines)
        {
            if (BackupFileReader.ReadField(line, "error") is not null)
            {
                var problem = JsonSerializer.Deserialize(line, ApiJson.Default.ImportProblem)!;
                await PrintJsonAsync(problem with { Line = problem.Line + lineOffset });
            }
            else if (BackupFileReader.ReadField(line, "skipped_because") is not null)
            {
                var skip = JsonSerializer.Deserialize(line, ApiJson.Default.ImportSkip)!;
                remainder?.RecordSkip(skip.Key, skip.SkippedBecause);
            }
            else
            {
                await call.Output.WriteLineAsync(
                    call.IsJsonOutput ? line : Format(JsonSerializer.Deserialize(line, ApiJson.Default.ImportChange)!));
            }
        }
    }

    public async Task PrintSummaryAsync(ImportSummary summary)
    {
        foreach (var key in source.RefusedKeys)
        {
            remainder?.RecordSkip(key.Text, ImportSkip.Failed);
        }

        var (remaining, undo) = (remainder?.Keys.ToList(), new UndoReport(call, source));
        if (call.IsJsonOutput)
        {
            await PrintJsonSummaryAsync(summary, remaining);
            return;
        }

        await undo.PrintKeysAsync(remaining ?? []);
        await PrintCountsAsync(summary);
        await (isUndo ? undo.PrintCountAsync(remaining) : Task.CompletedTask);
    }

    private Task PrintJsonSummaryAsync(ImportSummary summary, List<RemainingKey>? remaining)
    {
        var json = JsonSerializer.SerializeToNode(summary, ApiJson.Default.ImportSummary)!;
        if (remaining is not null)
        {
            json["remaining_keys"] = UndoReport.ToJson(remaining);
            json["remaining"] = remaining.Count;
        }

        return call.Output.WriteLineAsync(json.ToJsonString(DataCommandContext.JsonOptions));
    }

    private async Task PrintCountsAsync(ImportSummary summary)
    {
        await call.Output.WriteLineAsync(Format(summary.Imported, $"imported into {call.Client.Url}"));
        foreach (var (count, outcome) in ListOutcomes(summary))
        {
            if (count > 0)
            {
                await call.Output.WriteLineAsync(Format(count.Value, outcome));
            }
        }

        await call.WarnAsync(summary.MaybeDeleted is not > 0 ? null : string.Create(
            CultureInfo.InvariantCulture,
            $"The cluster had no record of {summary.MaybeDeleted} of the imported keys, and it may have reaped "
            + $"tombstones since the {source.Noun}. If any of those keys had been deleted, they "
            + $"{(IsDryRun ? "would reappear" : "have now reappeared")}."));
        await call.WarnAsync(summary.Failed == 0 ? null : Format(summary.Failed, "left out because of the errors above."));
    }

    private static string Format(ImportChange change) =>
        $"{ChangedKeyQuery.FormatColumns(change.ChangedAt, change.State)}  {Quote(change.Key)}";

    private string Format(long rows, string outcome) => IsDryRun
        ? string.Create(CultureInfo.InvariantCulture, $"{rows} {(rows == 1 ? "row" : "rows")} would be {outcome}")
        : $"{RowCountFormatter.FormatWithVerb(rows)} {outcome}";

    private (long? Count, string Outcome)[] ListOutcomes(ImportSummary summary) =>
    [
        (summary.Expired, "skipped because the time to live had expired."),
        (summary.Replaced?.Newer, $"imported even though the key was updated or deleted after the {source.Noun}."),
        (summary.Replaced?.Unknown, "imported, replacing a different value that may have been newer."),
        (summary.Skipped?.Same, SameData),
        (summary.Skipped?.Newer,
            $"skipped because the cluster has a newer value, or an imported value of unknown age. {OverwriteAdvice}"),
        (summary.Skipped?.Deleted,
            $"skipped because the key was deleted after the {source.Noun}. To undo a mistake, use --overwrite with "
            + "--changed-from."),
        (summary.Skipped?.Unknown,
            $"skipped because the key already exists, and the {source.Noun} has no timestamp to show which value is newer. "
            + OverwriteAdvice),
        (summary.Unselected?.Same, SameData),
        (summary.Unselected?.Before, "skipped because the key has a version that was written before the period."),
        (summary.Unselected?.After, "skipped because the key was written or deleted after the period."),
        (summary.Unselected?.Missing,
            "skipped because the key is missing and has no tombstone, so the time of its deletion is unknown. "
            + $"{RestoreMessages.OverrideOption} restores every such key, even if it was deleted on purpose."),
    ];

    private Task PrintJsonAsync<T>(T line) =>
        call.Output.WriteLineAsync(Encoding.UTF8.GetString(ApiJson.SerializeToUtf8Bytes(line)));
}
