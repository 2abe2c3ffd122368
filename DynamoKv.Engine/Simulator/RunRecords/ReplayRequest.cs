namespace DynamoKv.Engine.RunRecords;

/// <summary>What a test knows about one of its requests, and the event log may not.</summary>
/// <param name="Client">The name of the sender, or null if it has none.</param>
/// <param name="IsUnheard">True if the response never reached the sender.</param>
internal sealed record ReplayRequest(OperationId Operation, string? Client, bool IsUnheard);
