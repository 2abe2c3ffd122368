using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Recorded;
using DynamoKv.Engine.Scenarios.Running;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Scenarios.Reports;

/// <summary>
/// Exports a history as CSV (RFC 4180), with one row per operation and simulated times in milliseconds. The dots and
/// context columns record causality, so that the "check" command can reproduce the run's verdicts.
/// </summary>
internal static class HistoryText
{
    public const string Header = "number,process,operation,kind,key,written,seen,intended_ms,invoked_ms,returned_ms,outcome,begin_line,end_line,dots,context,sent_line,unread";

    /// <summary>Returns the history as CSV with LF line endings.</summary>
    public static string ToCsv(History history)
    {
        ArgumentNullException.ThrowIfNull(history);
        return ToCsv(history.Rows);
    }

    /// <summary>Exports each key's final stored versions as history rows whose kind is "rest".</summary>
    public static string RestToCsv(RunOutcome outcome)
    {
        ArgumentNullException.ThrowIfNull(outcome);
        return ToCsv(outcome.FinalState);
    }

    private static string ToCsv(IEnumerable<HistoryRow> rows)
    {
        var text = new StringBuilder(Header).Append('\n');
        foreach (var row in rows)
        {
            text.Append(Csv.Row(
                "\n", FormatDigits(row.Number), row.Process ?? "", row.Operation, FormatRowKind(row), row.Key.Text, row.Written is { } written ? written.Text ?? "(tombstone)" : "",
                string.Join(" | ", row.Seen.Select(value => value.Text ?? "(tombstone)")), FormatMilliseconds(row.IntendedAt), FormatMilliseconds(row.Invoked),
                row.Returned is { } end ? FormatMilliseconds(end) : "", row.Outcome.ToString().ToLowerInvariant(), FormatDigits(row.BeginLine), FormatDigits(row.EndLine),
                FormatDots(row), row.Context is { } context ? FormatClock(context) : "",
                FormatDigits(row.TieBreak.StartNanoseconds), string.Join(' ', row.Unread)));
        }

        return text.ToString();
    }

    internal static string FormatKind(HistoryKind kind) => kind switch
    {
        HistoryKind.Read => "get",
        HistoryKind.Write => "put",
        HistoryKind.Delete => "delete",
        HistoryKind.Add => "add",
        _ => throw new InvalidOperationException($"Unknown operation kind '{kind}'."),
    };

    private static string FormatRowKind(HistoryRow row) => row.Operation == RunHistoryCsvParser.FinalReadOperationName ? RunHistoryCsvParser.FinalReadKind : FormatKind(row.Kind);

    private static string FormatDots(HistoryRow row)
    {
        IEnumerable<Dot?> dots = row.IsWrite ? row.OtherDots.Select(dot => (Dot?)dot).Prepend(row.Written?.Dot) : row.Seen.Select(value => value.Dot);
        return dots.Contains(null) ? "" : string.Join(' ', dots);
    }

    private static string FormatClock(VectorClock clock) =>
        clock.IsEmpty ? RunHistoryCsvParser.EmptyClockText : string.Join(' ', clock.Entries.Select(entry => new Dot(entry.Actor, entry.Counter)));

    private static string FormatMilliseconds(Instant at) => string.Create(CultureInfo.InvariantCulture, $"{at.Microseconds / 1000m:0.###}");
}
