// Trace events for buffered writes (Dynamo paper, section 6.1).
namespace DynamoKv.Engine.Protocol;

public closed partial record TraceEvent
{
    /// <summary>Buffered rows were written to disk.</summary>
    /// <param name="Keys">The flushed keys, in order.</param>
    /// <param name="Waiting">The number of rows still buffered because the disk is full.</param>
    public sealed record RowsFlushed(ImmutableArray<Key> Keys, int Waiting, FlushReason Reason) : TraceEvent
    {
        /// <inheritdoc/>
        public override bool IsOnDisk => true;
    }
}

/// <summary>The reason the write buffer was flushed.</summary>
public enum FlushReason
{
    /// <summary>The flush interval elapsed.</summary>
    Time,

    /// <summary>The buffer reached its row limit.</summary>
    Full,

    /// <summary>A scan needed all rows to be on disk.</summary>
    Scan,
}
