namespace DynamoKv.Client.Transport;

/// <summary>One page of a key listing. The cursor is null on the last page.</summary>
internal sealed record ListedKeys(IReadOnlyList<string> Keys, string? NextCursor);
