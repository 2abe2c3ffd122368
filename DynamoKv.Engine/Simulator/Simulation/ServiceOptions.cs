namespace DynamoKv.Engine.Simulation;

/// <summary>
/// Configures how fast a node processes client and replica requests, which it handles one at a time. Gossip and timers
/// take no service time. By default, neither does background work, such as hinted handoff.
/// </summary>
/// <param name="Time">The service time per request. For example, 5 ms allows 200 per second.</param>
/// <param name="MaxWaiting">
/// The queue limit. Excess client requests are rejected; excess replica requests are dropped.
/// </param>
public sealed record ServiceOptions(Latency Time, int MaxWaiting = 1_000)
{
    /// <summary>
    /// The time that a node takes for each row that it receives through hinted handoff, read repair, anti-entropy or a
    /// transfer. Null if these rows bypass the queue.
    /// </summary>
    internal Latency? Background { get; init; }
}
