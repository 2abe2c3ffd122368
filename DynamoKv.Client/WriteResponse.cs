namespace DynamoKv.Client;

/// <summary>The result of a put, delete or update. Always check <see cref="Outcome"/>.</summary>
/// <param name="Outcome">What happened to the write.</param>
public sealed record WriteResponse(WriteOutcome Outcome)
{
    /// <summary>The context for the next write to the key. Null unless the write was applied.</summary>
    public KeyContext? Context { get; init; }

    /// <summary>The tag of the value that a put stored. Null if the key has siblings.</summary>
    public string? ETag { get; init; }

    /// <summary>The error that made the outcome unknown. Null for other outcomes.</summary>
    public DynamoKvException? Cause { get; init; }

    /// <summary>The response's X-Dynamo-Details header, which a server sends only on request.</summary>
    internal string? Details { get; init; }

    /// <summary>The dot of the new version, such as A/1:3, if the server reported it.</summary>
    internal string? Dot { get; init; }
}
