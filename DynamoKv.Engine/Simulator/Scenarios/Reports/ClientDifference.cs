using DynamoKv.Engine.Checking.Histories;

namespace DynamoKv.Engine.Scenarios.Reports;

/// <summary>The first operation whose client-visible result differs between two runs, ignoring latency.</summary>
/// <param name="Left">The operation in the first run.</param>
/// <param name="Right">The same client's corresponding operation in the second run.</param>
internal sealed record ClientDifference(HistoryRow Left, HistoryRow Right)
{
    /// <summary>Returns the first difference, or null if all operations common to both runs match.</summary>
    public static ClientDifference? Of(History left, History right)
    {
        ArgumentNullException.ThrowIfNull(left);
        ArgumentNullException.ThrowIfNull(right);
        var others = right.Rows.ToLookup(row => row.Process);
        return left.Rows.GroupBy(row => row.Process)
            .Select(own => own.Zip(others[own.Key]).Where(pair => !IsEquivalent(pair.First, pair.Second)).Select(pair => new ClientDifference(pair.First, pair.Second)).FirstOrDefault())
            .OfType<ClientDifference>()
            .MinBy(difference => (GetEarlierInvocationTime(difference), difference.Left.Number));
    }

    /// <summary>Describes an operation and its result, such as "read cart:alice: 'milk'".</summary>
    public static string Tell(HistoryRow row)
    {
        ArgumentNullException.ThrowIfNull(row);
        var request = row.Kind switch
        {
            HistoryKind.Read => $"read {row.Key}",
            HistoryKind.Delete => $"delete {row.Key}",
            HistoryKind.Add => $"add {row.Written} to {row.Key}",
            _ => $"write {row.Written} to {row.Key}",
        };
        var result = row.Outcome switch
        {
            HistoryOutcome.Ok => row.Kind == HistoryKind.Read ? VerdictFormatter.FormatReadResult(row) : "succeeded",
            HistoryOutcome.Fail => "failed",
            _ => "outcome unknown",
        };
        return $"{request}: {result}";
    }

    private static Instant GetEarlierInvocationTime(ClientDifference difference) =>
        difference.Left.Invoked < difference.Right.Invoked ? difference.Left.Invoked : difference.Right.Invoked;

    private static bool IsEquivalent(HistoryRow first, HistoryRow second) =>
        first.Kind == second.Kind && first.Key == second.Key && first.Outcome == second.Outcome && first.Written?.Text == second.Written?.Text
        && first.Seen.Select(value => value.Text).Order(StringComparer.Ordinal).SequenceEqual(second.Seen.Select(value => value.Text).Order(StringComparer.Ordinal));
}
