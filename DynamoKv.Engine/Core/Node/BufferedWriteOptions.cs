namespace DynamoKv.Engine.Node;

/// <summary>Configures buffered writes with one durable replica (Dynamo paper, section 6.1).</summary>
/// <remarks>The other replicas acknowledge from memory and flush to disk later.</remarks>
public sealed record BufferedWriteOptions
{
    /// <summary>The maximum time that a row stays in the buffer before it is flushed.</summary>
    public TimeSpan FlushEvery { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>The maximum rows buffered before a flush. The default is from the Dynamo paper, section 6.1.</summary>
    public int MaxRows { get; init; } = 1_000;
}
