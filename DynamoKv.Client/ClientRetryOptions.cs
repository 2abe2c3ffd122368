namespace DynamoKv.Client;

/// <summary>Configures how a client repeats the requests that are safe to repeat.</summary>
public sealed class ClientRetryOptions
{
    /// <summary>The most attempts for one request, including the first.</summary>
    public int MaxAttempts { get; set; } = 6;

    /// <summary>The longest wait before the first retry. The limit doubles each time, and each wait is random.</summary>
    public TimeSpan InitialDelay { get; set; } = TimeSpan.FromMilliseconds(100);

    /// <summary>The longest wait between attempts. If a server asks for a longer wait, the client gives up.</summary>
    public TimeSpan MaxDelay { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>The size of the token bucket that all retries share, so that an outage causes no retry storm.</summary>
    public int Budget { get; set; } = 50;
}
