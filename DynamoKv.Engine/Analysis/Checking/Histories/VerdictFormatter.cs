using static DynamoKv.Engine.Texts.NumberText;
using static System.FormattableString;

namespace DynamoKv.Engine.Checking.Histories;

/// <summary>Formats operations, times and counts for the messages in verdicts.</summary>
internal static class VerdictFormatter
{
    public const string FinalReadOperationName = "of all disks at rest";

    public static string FormatOperation(HistoryRow row) => row.Kind switch
    {
        HistoryKind.Read when row.Operation == FinalReadOperationName => "the final read of all disks",
        HistoryKind.Read => $"read {row.Operation}",
        HistoryKind.Delete => $"delete {row.Operation}",
        HistoryKind.Add => $"add {row.Operation} ({row.Written})",
        _ when row.Compared is { } compared => $"compare-and-set {row.Operation} ({compared} to {row.Written})",
        _ => row.Written is { } written ? $"put {row.Operation} ({written})" : $"put {row.Operation}",
    };

    public static string FormatCapitalizedOperation(HistoryRow row) => $"{char.ToUpperInvariant(FormatOperation(row)[0])}{FormatOperation(row)[1..]}";

    /// <summary>Returns a phrase such as "the final read (c2-1)" or "the final read of all disks".</summary>
    public static string FormatFinalRead(HistoryRow read) =>
        read.Operation == FinalReadOperationName ? FormatOperation(read) : $"the final read ({read.Operation})";

    /// <summary>Returns " (events 12, 40)" for a log, " (lines 12, 40)" for a file, or an empty string.</summary>
    public static string FormatLineNumbers(params ReadOnlySpan<HistoryRow> rows)
    {
        var lines = new SortedSet<long>();
        var noun = "event";
        foreach (var row in rows)
        {
            lines.Add(row.BeginLine);
            lines.Add(row.EndLine);
            noun = row.IsFromFile ? "line" : noun;
        }

        lines.Remove(0);
        return lines.Count == 0 ? "" : $" ({noun}{(lines.Count == 1 ? "" : "s")} {string.Join(", ", lines)})";
    }

    public static string FormatReadResult(HistoryRow read)
    {
        string[] live = [.. read.Seen.Where(value => !value.IsTombstone).Select(value => value.ToString())];
        return live.Length == 0 ? "no value" : string.Join(" and ", live.Take(4)) + (live.Length > 4 ? Invariant($" and {live.Length - 4} more") : "");
    }

    public static string FormatDuration(long microseconds) => Invariant($"{microseconds / 1000.0:0.0##} ms");

    public static string FormatDuration(TimeSpan time) => FormatDuration(time.Ticks / TimeSpan.TicksPerMicrosecond);

    /// <summary>Formats the time from the end of one operation to the start of an operation that it precedes.</summary>
    public static string FormatGap(HistoryRow earlier, HistoryRow later) =>
        later.StartMicroseconds != earlier.EndMicroseconds
            ? FormatDuration(later.StartMicroseconds - earlier.EndMicroseconds)
        : later.Start.ClockTime == earlier.End.ClockTime ? "less than one clock tick"
        : "less than 0.001 ms";

    public static string FormatTimestamp(Instant instant) => Invariant($"at {instant.Microseconds / 1000.0:#,0.0##} ms");

    /// <summary>Returns a phrase such as "1 of 5 reads was" or "2 of 5 reads were".</summary>
    public static string FormatRatioWithVerb(long part, long total, string singular, string plural) =>
        Invariant($"{part:N0} of {FormatCount(total, singular, plural)} {(part == 1 || total == 1 ? "was" : "were")}");

    /// <summary>Returns a sentence about additional violations, with a leading space, or an empty string.</summary>
    public static string FormatAdditionalViolations(long count) =>
        count == 0 ? "" : $" {FormatCount(count, "similar violation was", "similar violations were")} also found.";

    public static string FormatPercent(double share) =>
        share is > 0 and < 0.000_005 ? "less than 0.001%" : NumberText.FormatPercent(share, 3);
}
