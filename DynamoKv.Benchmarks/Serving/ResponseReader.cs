namespace DynamoKv.Benchmarks.Serving;

/// <summary>
/// Returns the number of operations that a response reports as successful, or null if the response is incomplete. The
/// reader may overwrite a complete response.
/// </summary>
internal delegate int? ResponseReader(Span<byte> received);
