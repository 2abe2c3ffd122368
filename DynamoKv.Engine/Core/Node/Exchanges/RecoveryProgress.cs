namespace DynamoKv.Engine.Node.Exchanges;

/// <summary>How far a rebuild or a catch-up has come since the node started.</summary>
/// <param name="CopiedKeys">The keys that the node has received through hints and anti-entropy.</param>
/// <param name="RemainingKeys">The estimated keys still to copy, or null until the node has found any.</param>
/// <param name="KeysPerSecond">The recent average rate of keys.</param>
/// <param name="BytesPerSecond">The recent average rate of their bytes.</param>
/// <param name="SinceLastProgress">The time since the node last copied a key or advanced a comparison.</param>
internal sealed record RecoveryProgress(
    long CopiedKeys, long? RemainingKeys, double KeysPerSecond, double BytesPerSecond, TimeSpan SinceLastProgress);
