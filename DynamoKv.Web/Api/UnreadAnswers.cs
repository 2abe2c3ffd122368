namespace DynamoKv.Web.Api;

/// <summary>
/// Tells the log, once, of a batch whose client takes no answers. One that sends its whole body first waits for the
/// server as the server waits for it, and can't be told.
/// </summary>
internal sealed partial class UnreadAnswers(TimeProvider time, ILogger log)
{
    private const int Seconds = 10;

    private volatile bool _isTold;

    /// <summary>Waits until answers have left.</summary>
    public async ValueTask WatchAsync(ValueTask leaving)
    {
        using var patience = leaving.IsCompleted || _isTold ? null : time.CreateTimer(_ => Tell(), null, TimeSpan.FromSeconds(Seconds), Timeout.InfiniteTimeSpan);
        await leaving;
    }

    private void Tell()
    {
        _isTold = true;
        Stalled(log, Seconds);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "A batch stands still because its client has taken no answers for {Seconds} s: "
        + "it has to read while it sends, send at most 1 MB a request, or use /api/v1/import")]
    private static partial void Stalled(ILogger log, int seconds);
}
