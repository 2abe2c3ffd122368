using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Service;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Scenarios.Reports;

/// <summary>Exports client operations as CSV (RFC 4180), one row per operation including its retries.</summary>
internal static class OperationText
{
    public const string Header = "client,kind,key,intended_ms,latency_ms,outcome,attempts,rows";

    /// <summary>Returns the operations as CSV with LF line endings.</summary>
    public static string ToCsv(History history)
    {
        ArgumentNullException.ThrowIfNull(history);
        var text = new StringBuilder(Header).Append('\n');
        foreach (var intent in HistoryIntent.Of(history))
        {
            var first = intent.Attempts[0];
            text.Append(Csv.Row(
                "\n", first.Process ?? "", HistoryText.FormatKind(intent.Kind), first.Key.Text, FormatDecimal(intent.IntendedAt.Microseconds / 1000m, 3),
                intent.Wait is { } wait ? FormatDecimal((decimal)wait.TotalMilliseconds, 3) : "",
                FormatOutcome(intent.Outcome), FormatDigits(intent.Attempts.Length), string.Join(
                    ' ', intent.Attempts.Select(row => FormatDigits(row.Number)))));
        }

        return text.ToString();
    }

    private static string FormatOutcome(HistoryOutcome outcome) => outcome switch
    {
        HistoryOutcome.Ok => "done",
        HistoryOutcome.Fail => "failed",
        _ => "unknown",
    };
}
