using System.Text.Json;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Recorded;
using DynamoKv.Engine.Checking.Histories.Registers;
using static DynamoKv.Engine.Texts.NumberText;
using static System.FormattableString;

namespace DynamoKv.Web.Cli.Check;

/// <summary>The result of checking a recorded history, formatted as text or JSON.</summary>
/// <param name="StaleReads">The staleness of reads, or null if staleness was not checked.</param>
internal sealed record CheckReport(string File, string Summary, IReadOnlyList<string> Notes, IReadOnlyList<RecordedVerdict> Verdicts, StalenessReport? StaleReads)
{
    private static readonly JsonWriterOptions IndentedJsonOptions = new() { Indented = true, NewLine = "\n" };

    public static CheckReport Create(string file, RecordedHistory recorded, RecordedJudge checker)
    {
        var verdicts = checker.Check(recorded);
        // Excludes initial values, which have no line in the file.
        HistoryRow[] rows = [.. recorded.ClientHistory.Rows.Where(row => row.BeginLine > 0)];
        var summary = string.Create(
            CultureInfo.InvariantCulture,
            $"{recorded.FormatName}: {FormatCount(rows.Length, "operation")} by "
            + $"{FormatCount(rows.Select(row => row.Process).OfType<string>().Distinct().Count(), "client")} "
            + $"on {FormatCount(recorded.History.Keys.Length, "key")}, {rows.Count(row => row.Outcome == HistoryOutcome.Info):N0} with an unknown outcome.");
        var checksStaleness = verdicts.Any(one => one is { Kind: "stale_reads", IsAnswerable: true });
        return new CheckReport(file, summary, recorded.Notes, verdicts, checksStaleness ? new Staleness().Measure(recorded.ClientHistory) : null);
    }

    /// <summary>Formats a verdict as "pass", "fail", "unknown" or, if data is missing, "not checked".</summary>
    public static string FormatOutcome(RecordedVerdict verdict) =>
        verdict.IsAnswerable ? verdict.Verdict.Outcome.ToString().ToLowerInvariant() : "not checked";

    public string ToText()
    {
        var text = new StringBuilder().Append(File).Append('\n').Append(Summary).Append('\n');
        foreach (var note in Notes)
        {
            text.Append(note).Append('\n');
        }

        text.Append('\n');
        var width = Verdicts.Max(one => one.Kind.Length) + 2;
        foreach (var one in Verdicts)
        {
            text.Append(one.Kind.PadRight(width)).Append(FormatOutcome(one).PadRight(13)).Append(one.Verdict.Sentence).Append('\n');
        }

        return StalenessSummary is { } stale ? text.Append('\n').Append(stale).Append('\n').ToString() : text.ToString();
    }

    /// <summary>A summary of stale reads by number of missed writes and by age, or null if no read was stale.</summary>
    public string? StalenessSummary => StaleReads is not { Stale.Length: > 0 } stale ? null : string.Create(
        CultureInfo.InvariantCulture,
        $"Stale reads by number of missed writes: "
        + $"{string.Join(", ", stale.ByVersions.Take(8).Select(pair => Invariant($"{pair.Versions} missed: {pair.Reads:N0}")))}"
        + $"{(stale.ByVersions.Length > 8 ? Invariant($", more: {stale.ByVersions.Skip(8).Sum(pair => pair.Reads):N0}") : "")}.\n"
        + $"Stale reads by how long the value had been out of date: "
        + $"{string.Join(", ", stale.ByAge.Select(pair => Invariant($"under {pair.Below.TotalMilliseconds:0.###} ms: {pair.Reads:N0}")))}.");

    /// <summary>Formats the report as JSON. The manual documents its fields.</summary>
    public string ToJson()
    {
        using var buffer = new MemoryStream();
        using (var json = new Utf8JsonWriter(buffer, IndentedJsonOptions))
        {
            json.WriteStartObject();
            json.WriteString("file", File);
            json.WriteString("about", Summary);
            json.WriteStartArray("notes");
            foreach (var note in Notes)
            {
                json.WriteStringValue(note);
            }

            json.WriteEndArray();
            json.WriteStartArray("verdicts");
            foreach (var one in Verdicts)
            {
                WriteJson(json, one);
            }

            json.WriteEndArray();
            WriteJson(json, StaleReads);
            json.WriteEndObject();
        }

        return Encoding.UTF8.GetString(buffer.ToArray()) + "\n";
    }

    private static void WriteJson(Utf8JsonWriter json, RecordedVerdict verdict)
    {
        json.WriteStartObject();
        json.WriteString("kind", verdict.Kind);
        json.WriteString("outcome", verdict.Verdict.Outcome.ToString().ToLowerInvariant());
        json.WriteBoolean("answerable", verdict.IsAnswerable);
        json.WriteString("sentence", verdict.Verdict.Sentence);
        json.WriteNumber("breaches", verdict.Verdict.ViolationCount);
        json.WriteStartArray("lines");
        foreach (var line in verdict.Verdict.Lines)
        {
            json.WriteNumberValue(line);
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    private static void WriteJson(Utf8JsonWriter json, StalenessReport? report)
    {
        if (report is null)
        {
            return;
        }

        json.WriteStartObject("stale_reads");
        json.WriteNumber("reads", report.Reads);
        json.WriteNumber("stale", report.Stale.Length);
        json.WriteStartArray("by_versions");
        foreach (var (versions, reads) in report.ByVersions)
        {
            json.WriteStartObject();
            json.WriteNumber("missed", versions);
            json.WriteNumber("reads", reads);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteStartArray("by_time");
        foreach (var (below, reads) in report.ByAge)
        {
            json.WriteStartObject();
            json.WriteNumber("below_ms", below.TotalMilliseconds);
            json.WriteNumber("reads", reads);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }
}
