namespace DynamoKv.Benchmarks.Serving;

/// <summary>
/// Builds a request from its sequence number. Every put in a round must write a different value, because a store may
/// skip writes of identical bytes.
/// </summary>
internal delegate ReadOnlyMemory<byte> LoadRequestFactory(long number);
