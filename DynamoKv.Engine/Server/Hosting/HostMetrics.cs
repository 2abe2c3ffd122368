namespace DynamoKv.Engine.Hosting;

/// <summary>Event loop metrics for a real node. Counters are cumulative since the process started.</summary>
/// <param name="Inputs">The number of messages, requests, commands and timers processed.</param>
/// <param name="CommitTime">The total time spent in commits.</param>
/// <param name="OpenRequests">The number of accepted requests that have no response yet.</param>
/// <param name="Timers">The number of pending timers.</param>
/// <param name="RefusedRequests">The number of requests rejected for lack of capacity.</param>
/// <param name="DroppedMessages">The number of peer messages dropped for lack of capacity.</param>
/// <param name="Lives">The number of times the node has started in this process.</param>
internal readonly record struct HostMetrics(
    long Batches, long Inputs, TimeSpan CommitTime, int WaitingInputs, int OpenRequests, int Timers, long RefusedRequests, long DroppedMessages, long Lives);
