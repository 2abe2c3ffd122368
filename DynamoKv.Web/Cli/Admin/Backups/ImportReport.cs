using System.Text.Json;
using DynamoKv.Web.Api;
using DynamoKv.Web.Api.ImportExport;
using DynamoKv.Web.Cli.Data;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Prints what an import wrote, replaced or skipped, and why.</summary>
/// <param name="remainder">The changed keys of an undo, or null if they are unknown.</param>
internal sealed class ImportReport(
    AdminCommandContext call, IImportSource source, ImportProgress progress, bool isUndo, UndoRemainder? remainder)
{
    private const string OverwriteAdvice = "Use --overwrite to replace the cluster's values.";
    private const string MissingKeyAdvice =
        $"{RestoreMessages.OverrideOption} restores every such key, even if it was deleted on purpose.";

    private bool IsDryRun => call.HasOption("dry-run");

    /// <summary>Prints the errors and the changes in a response.</summary>
    /// <param name="sent">The lines of the request.</param>
    public async Task PrintLinesAsync(IEnumerable<string> lines, List<SourceLine> sent)
    {
        foreach (var value in sent.Where(line => !line.IsDelete))
        {
            remainder?.RecordSent(value.Key.Text);
        }

        foreach (var line in lines)
        {
            if (BackupFileReader.ReadField(line, "error") is not null)
            {
                var problem = JsonSerializer.Deserialize(line, ApiJson.Default.ImportProblem)!;
                await PrintJsonAsync(problem with { Line = sent[(int)Math.Clamp(problem.Line, 1, sent.Count) - 1].Number });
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

    /// <summary>With --json, prints what the server had confirmed when the import ended early.</summary>
    public Task PrintUnfinishedSummaryAsync(ImportSummary? confirmed) => call.IsJsonOutput && confirmed is not null
        ? PrintJsonSummaryAsync(confirmed with { Done = false }, remaining: null)
        : Task.CompletedTask;

    private Task PrintJsonSummaryAsync(ImportSummary summary, List<RemainingKey>? remaining)
    {
        var json = JsonSerializer.SerializeToNode(summary, ApiJson.Default.ImportSummary)!;
        if (source.RepeatedKeyCount > 0)
        {
            json["repeated"] = source.RepeatedKeyCount;
        }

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

        if (source.RepeatedKeyCount > 0)
        {
            await call.Output.WriteLineAsync(DescribeRepeatedKeys());
        }

        await call.WarnAsync(summary.MaybeDeleted is not > 0 ? null : string.Create(
            CultureInfo.InvariantCulture,
            $"The cluster had no record of {summary.MaybeDeleted} of the imported keys, and it has reaped tombstones, "
            + $"possibly of deletes since the {source.Noun}. If any of those keys had been deleted, they "
            + $"{(IsDryRun ? "would reappear" : "have now reappeared")}."));
        await call.WarnAsync(summary.Failed == 0 ? null
            : IsDryRun ? Format(summary.Failed, "left out because of the errors above.")
            : $"{Format(summary.Failed, "not confirmed because of the errors above.")} A row that timed out or missed "
                + $"its quorum may have been written. {progress.DescribeRepeat()}");
    }

    private string DescribeRepeatedKeys() =>
        $"The file has {CountedNoun.Format(source.RepeatedKeyCount, "line")} with the key of an earlier line. "
            + (isUndo ? "An undo restores the first one."
                : call.HasOption("overwrite") ? "The last one wins."
                : "Such a line replaces the earlier one only if it has a later timestamp.")
            + (IsDryRun ? " The dry run counts each line as if it were the first." : "");

    private static string Format(ImportChange change) =>
        $"{ChangedKeyQuery.FormatColumns(change.ChangedAt, change.State)}  {DataText.Quote(change.Key)}";

    private string Format(long rows, string outcome) => IsDryRun
        ? string.Create(CultureInfo.InvariantCulture, $"{rows} {(rows == 1 ? "row" : "rows")} would be {outcome}")
        : $"{RowCountFormatter.FormatWithVerb(rows)} {outcome}";

    private (long? Count, string Outcome)[] ListOutcomes(ImportSummary summary) =>
    [
        (summary.Siblings,
            "imported as a sibling of the cluster's value, because neither write has seen the other. " + OverwriteAdvice),
        (summary.Shortened, "imported with an earlier expiry, because the longest time to live is ten years."),
        (summary.SourceDeletes?.Applied, $"deleted because the key is deleted or expired in the {source.Noun}."),
        (summary.SourceDeletes?.Kept,
            $"kept although the key is deleted or expired in the {source.Noun}. Only another cluster's backup deletes "
            + "a key, and only if the key is unchanged since an earlier import."),
        (summary.Expired, "skipped because the time to live had expired."),
        (summary.Replaced?.Newer, $"imported even though the key was updated or deleted after the {source.Noun}."),
        (summary.Replaced?.Unknown, "imported over a value or a delete that may have been newer."),
        (summary.Skipped?.Same, "skipped because the cluster already has the same value."),
        (summary.Skipped?.Newer,
            "skipped because the cluster has a version that is at least as new, or an imported value of unknown age. "
            + OverwriteAdvice),
        (summary.Withheld,
            $"skipped because the key is missing, and may have been deleted after the {source.Noun}. "
            + MissingKeyAdvice),
        (summary.Skipped?.Deleted - summary.Withheld.GetValueOrDefault(),
            "skipped because the key was deleted or expired after that value was written. To undo a mistake, use "
            + "--overwrite with --changed-from."),
        (summary.Skipped?.Unknown,
            $"skipped because the key has a value or was deleted, and the {source.Noun} has no timestamp to show which "
            + $"is newer, or one in the future. {OverwriteAdvice}"),
        (summary.Unselected?.Same, "skipped because the cluster already has the same data."),
        (summary.Unselected?.Before, "skipped because the key has a version that was written before the period."),
        (summary.Unselected?.After, "skipped because the key was written or deleted after the period."),
        (summary.Unselected?.Missing,
            "skipped because the key is missing and has no tombstone, so the time of any deletion is unknown. "
            + MissingKeyAdvice),
    ];

    private Task PrintJsonAsync<T>(T line) =>
        call.Output.WriteLineAsync(Encoding.UTF8.GetString(ApiJson.SerializeToUtf8Bytes(line)));
}
