namespace DynamoKv.Benchmarks.Serving.Overload;

/// <summary>The number of operations with each outcome.</summary>
/// <param name="Succeeded">Status 200, or 300 for a get that found siblings.</param>
/// <param name="TimedOut">Status 504.</param>
/// <param name="Refused">Status 503.</param>
/// <param name="Other">Any other status, or no response.</param>
internal readonly record struct OutcomeCounts(long Succeeded, long TimedOut, long Refused, long Other)
{
    public long Failed => TimedOut + Refused + Other;

    public long Total => Succeeded + Failed;

    /// <summary>The share of timeouts among the operations that were not refused.</summary>
    public double TimeoutShare => (double)TimedOut / (Total - Refused);

    /// <summary>Counts a response. A request with several operations is a batch, which has a status per line.</summary>
    public static OutcomeCounts Of(HttpReply reply, int operations) => reply.Status switch
    {
        200 when operations > 1 => OfLines(reply.Body, operations),
        200 or 300 => new(operations, 0, 0, 0),
        504 => new(0, operations, 0, 0),
        503 => new(0, 0, operations, 0),
        _ => new(0, 0, 0, operations),
    };

    public OutcomeCounts Add(OutcomeCounts more) =>
        new(Succeeded + more.Succeeded, TimedOut + more.TimedOut, Refused + more.Refused, Other + more.Other);

    private static OutcomeCounts OfLines(ReadOnlySpan<byte> body, int operations)
    {
        var known = new OutcomeCounts(
            body.Count("\"status\":200"u8), body.Count("\"status\":504"u8), body.Count("\"status\":503"u8), 0);
        return known with { Other = operations - known.Total };
    }
}
