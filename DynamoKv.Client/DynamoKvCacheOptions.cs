namespace DynamoKv.Client;

/// <summary>Configures a <see cref="DynamoKvCache"/>. The cache copies the settings when it is created.</summary>
public sealed class DynamoKvCacheOptions
{
    /// <summary>The start of every key that the cache stores, of at most 900 UTF-8 bytes. Default: "cache/".</summary>
    public string KeyPrefix { get; set; } = "cache/";

    /// <summary>
    /// The longest time from the start of a call until each of its writes has reached the replicas or is lost. Entries
    /// and removal markers are stored this much longer than they are needed. Default: 10 minutes.
    /// </summary>
    public TimeSpan MaxWriteDelay { get; set; } = TimeSpan.FromMinutes(10);
}
