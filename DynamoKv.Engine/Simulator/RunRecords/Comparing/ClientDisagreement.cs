using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios.Reports;

namespace DynamoKv.Engine.RunRecords.Comparing;

/// <summary>The first operation for which a client saw different results in two runs with the same seed.</summary>
/// <param name="Left">The operation on the left side, or null if the client did not send it there.</param>
/// <param name="Right">The operation on the right side, or null if the client did not send it there.</param>
internal sealed record ClientDisagreement(ulong Seed, HistoryRow? Left, HistoryRow? Right)
{
    public string Client => (Left ?? Right)!.Process ?? "unnamed";

    /// <summary>The time, the operation and its result, such as "at 1.25 s, read cart: 'milk'".</summary>
    public string LeftText => Describe(Left);

    /// <inheritdoc cref="LeftText"/>
    public string RightText => Describe(Right);

    /// <summary>Returns the first disagreement, or null if every client sent and saw the same.</summary>
    public static ClientDisagreement? Find(ulong seed, History left, History right)
    {
        if (ClientDifference.Of(left, right) is { } difference)
        {
            return new ClientDisagreement(seed, difference.Left, difference.Right);
        }

        var (onlyLeft, onlyRight) = (FindFirstExtra(left, right), FindFirstExtra(right, left));
        return onlyLeft is not null && (onlyRight is null || onlyLeft.Invoked <= onlyRight.Invoked)
            ? new ClientDisagreement(seed, onlyLeft, null)
            : onlyRight is null ? null : new ClientDisagreement(seed, null, onlyRight);
    }

    private static HistoryRow? FindFirstExtra(History history, History other)
    {
        var others = other.Rows.ToLookup(row => row.Process);
        return history.Rows.GroupBy(row => row.Process)
            .SelectMany(own => own.Skip(others[own.Key].Count()).Take(1)).MinBy(row => row.Invoked);
    }

    private static string Describe(HistoryRow? row) => row is null ? "not sent" : string.Create(
        CultureInfo.InvariantCulture,
        $"at {row.Invoked.SinceStart.TotalSeconds:0.###} s, {ClientDifference.Tell(row)}");
}
