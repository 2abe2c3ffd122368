namespace DynamoKv.Engine.Checking.Histories.Service;

/// <summary>
/// What a client meant to ask before it came to it: it has one operation under way at a time, and the others wait in a
/// line of its own. Latency counts from there, but what was slow is another operation.
/// </summary>
internal static class OwnLine
{
    /// <summary>
    /// A sentence, with a leading space, that says how long the operation waited in its client's queue; empty if it
    /// was sent on time.
    /// </summary>
    /// <param name="first">The first attempt.</param>
    public static string Phrased(History history, HistoryRow first)
    {
        if (first.Invoked <= first.IntendedAt)
        {
            return "";
        }

        var behind = LongestAhead(history, first) is { } longest
            ? $", mostly behind {Phrase.Of(longest)}{Phrase.Lines(longest)}"
            : "";
        return $" That operation waited {Phrase.Time(first.Invoked - first.IntendedAt)} in the client's queue{behind}.";
    }

    // Each operation holds the line until the next begins: one that failed without an answer does, too.
    private static HistoryRow? LongestAhead(History history, HistoryRow first)
    {
        HistoryRow[] own = first.Process is null ? [] : [.. history.Rows.Where(
            row => row.Process == first.Process && row.Invoked <= first.Invoked && !row.IsUnasked)];
        var ahead = own.Zip(own.Skip(1), (row, next) => (Row: row, Held: next.Invoked - Later(row.Invoked, first.IntendedAt)))
            .Where(one => one.Held > TimeSpan.Zero).ToArray();
        return ahead.Length == 0 ? null : ahead.MaxBy(one => one.Held).Row;
    }

    private static Instant Later(Instant one, Instant other) => one > other ? one : other;
}
