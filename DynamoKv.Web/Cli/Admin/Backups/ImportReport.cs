using System.Text.Json;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Prints how many rows an import wrote, replaced or skipped, and why.</summary>
internal static class ImportReport
{
    private const string OverwriteAdvice = "Use --overwrite to replace the cluster's values.";

    private static readonly (string Reason, string Sentence)[] SkipReasons =
    [
        ("same", "skipped because the cluster already has the same data."),
        ("newer", "skipped because the cluster has a newer value, or an imported value of unknown age. "
            + OverwriteAdvice),
        ("deleted", "skipped because the key was deleted after the export."),
        ("unknown", "skipped because the key already exists, and the export has no timestamp to show which value is "
            + "newer. " + OverwriteAdvice),
    ];

    private static readonly (string Reason, string Sentence)[] ReplacementReasons =
    [
        ("newer", "imported even though the key was updated or deleted after the export."),
        ("unknown", "imported, replacing a different value that may have been newer."),
    ];

    public static async Task PrintAsync(AdminCommandContext call, JsonElement summary)
    {
        if (call.IsJsonOutput)
        {
            await call.Output.WriteLineAsync(summary.GetRawText());
            return;
        }

        await call.Output.WriteLineAsync(FormatLine(summary, "imported", $"imported into {call.Client.Url}"));
        if (GetCount(summary, "expired") > 0)
        {
            await call.Output.WriteLineAsync(FormatLine(summary, "expired", "skipped because the time to live had expired."));
        }

        await PrintReasonsAsync(call, summary, "replaced", ReplacementReasons);
        await PrintReasonsAsync(call, summary, "skipped", SkipReasons);
        if (summary.TryGetProperty("maybe_deleted", out _) && GetCount(summary, "maybe_deleted") > 0)
        {
            await call.ErrorOutput.WriteLineAsync(string.Create(
                CultureInfo.InvariantCulture,
                $"The cluster had no record of {GetCount(summary, "maybe_deleted")} of the "
                + $"imported keys, and it may have reaped tombstones since the export. ")
                + "If any of those keys had been deleted, they have now reappeared.");
        }
    }

    /// <summary>Prints one line for each skip or overwrite reason whose reported count is nonzero.</summary>
    private static async Task PrintReasonsAsync(
        AdminCommandContext call, JsonElement summary, string name, (string Reason, string Sentence)[] reasons)
    {
        if (!summary.TryGetProperty(name, out var counts))
        {
            return;
        }

        foreach (var (reason, message) in reasons.Where(one => GetCount(counts, one.Reason) > 0))
        {
            await call.Output.WriteLineAsync(FormatLine(counts, reason, message));
        }
    }

    private static string FormatLine(JsonElement counts, string name, string message) =>
        $"{RowCountFormatter.FormatWithVerb(GetCount(counts, name))} {message}";

    private static long GetCount(JsonElement counts, string name) => counts.GetProperty(name).GetInt64();
}
