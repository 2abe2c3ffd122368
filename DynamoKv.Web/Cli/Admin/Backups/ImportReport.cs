using System.Text.Json;
using DynamoKv.Web.Api;
using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Prints what an import wrote, replaced or skipped, and why.</summary>
/// <param name="noun">The word for the imported file, such as "backup".</param>
internal sealed class ImportReport(AdminCommandContext call, string noun)
{
    private const string OverwriteAdvice = "Use --overwrite to replace the cluster's values.";
    private const string SameData = "skipped because the cluster already has the same data.";

    private bool IsDryRun => call.HasOption("dry-run");

    /// <summary>Formats a key as a JSON string, so that its characters cannot break a line.</summary>
    public static string Quote(string key) => $"\"{JsonEncodedText.Encode(key, ApiJson.RelaxedWriterOptions.Encoder)}\"";

    /// <summary>States the period before the import starts, so that an interrupted command can be repeated.</summary>
    public Task PrintPeriodAsync(UndoPeriod? period) => call.WarnAsync(period is not { Until: { } until } ? null
        : $"The period is from {UndoPeriod.FormatTime(period.From)} until {UndoPeriod.FormatTime(until)}. Every "
            + $"change in the period {(IsDryRun ? "would be" : "is")} undone, including those of other clients."
            + (call.HasOption("changed-until")
                ? ""
                : $" To use the same period again, add --changed-until {UndoPeriod.FormatTime(until)}."));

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
            else
            {
                await call.Output.WriteLineAsync(
                    call.IsJsonOutput ? line : Format(JsonSerializer.Deserialize(line, ApiJson.Default.ImportChange)!));
            }
        }
    }

    public async Task PrintSummaryAsync(ImportSummary summary)
    {
        if (call.IsJsonOutput)
        {
            await PrintJsonAsync(summary);
            return;
        }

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
            + $"tombstones since the {noun}. If any of those keys had been deleted, they "
            + $"{(IsDryRun ? "would reappear" : "have now reappeared")}."));
        await call.WarnAsync(summary.Failed == 0 ? null : Format(summary.Failed, "left out because of the errors above."));
    }

    private static string Format(ImportChange change)
    {
        var time = change.ChangedAt is { } seconds ? UndoPeriod.FormatTime(ApiDtoMapper.FromSeconds(seconds)) : "-";
        return $"{time,-27}  {change.State,-11}  {Quote(change.Key)}";
    }

    private string Format(long rows, string outcome) => IsDryRun
        ? string.Create(CultureInfo.InvariantCulture, $"{rows} {(rows == 1 ? "row" : "rows")} would be {outcome}")
        : $"{RowCountFormatter.FormatWithVerb(rows)} {outcome}";

    private (long? Count, string Outcome)[] ListOutcomes(ImportSummary summary) =>
    [
        (summary.Expired, "skipped because the time to live had expired."),
        (summary.Replaced?.Newer, $"imported even though the key was updated or deleted after the {noun}."),
        (summary.Replaced?.Unknown, "imported, replacing a different value that may have been newer."),
        (summary.Skipped?.Same, SameData),
        (summary.Skipped?.Newer,
            $"skipped because the cluster has a newer value, or an imported value of unknown age. {OverwriteAdvice}"),
        (summary.Skipped?.Deleted,
            $"skipped because the key was deleted after the {noun}. To undo a mistake, use --overwrite with "
            + "--changed-from."),
        (summary.Skipped?.Unknown,
            $"skipped because the key already exists, and the {noun} has no timestamp to show which value is newer. "
            + OverwriteAdvice),
        (summary.Unselected?.Same, SameData),
        (summary.Unselected?.Before, "skipped because the key has a version that was written before the period."),
        (summary.Unselected?.After, "skipped because the key was written or deleted after the period."),
        (summary.Unselected?.Missing,
            "skipped because the key is missing and has no tombstone, so the time of its deletion is unknown. To "
            + $"restore every such key, add {RestoreMessages.OverrideOption}."),
    ];

    private Task PrintJsonAsync<T>(T line) =>
        call.Output.WriteLineAsync(Encoding.UTF8.GetString(ApiJson.SerializeToUtf8Bytes(line)));
}
