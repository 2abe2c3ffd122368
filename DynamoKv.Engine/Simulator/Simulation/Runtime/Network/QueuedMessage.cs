namespace DynamoKv.Engine.Simulation.Runtime.Network;

/// <summary>A message that waits for bandwidth.</summary>
/// <param name="Entry">The number of the log event that sent the message.</param>
/// <param name="ExpectedAt">The estimated arrival, which the log states until the message departs.</param>
internal readonly record struct QueuedMessage(
    long Number, Message Message, long Bytes, Instant SentAt, long Entry, Instant ExpectedAt);
