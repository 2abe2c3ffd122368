namespace DynamoKv.Client;

/// <summary>The result of one operation of a batch. Exactly one of the properties is not null.</summary>
public sealed record BatchResult
{
    /// <summary>The result of a read that succeeded.</summary>
    public GetResult? Read { get; init; }

    /// <summary>The result of a put or delete, including an unknown outcome.</summary>
    public WriteResponse? Write { get; init; }

    /// <summary>The reason why the operation failed. A write that failed was not applied.</summary>
    public DynamoKvException? Error { get; init; }
}
