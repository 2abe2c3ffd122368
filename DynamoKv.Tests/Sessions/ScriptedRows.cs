namespace DynamoKv.Tests.Sessions;

/// <summary>Nodes whose pages of rows a test writes, and that can be asked nothing else.</summary>
internal sealed class ScriptedRows(Func<NodeId, RowQuery, CancellationToken, Task<RowPage?>> read) : IClusterRows
{
    public ValueTask<RowPage?> ReadAsync(NodeId node, RowQuery query, CancellationToken cancellation) => new(read(node, query, cancellation));

    public ValueTask<KeyHolding?> HoldingAsync(NodeId node, Key key, CancellationToken cancellation) => throw new NotSupportedException();

    public ValueTask<IReadOnlyList<HintsKept>?> HintsAsync(NodeId node, CancellationToken cancellation) => throw new NotSupportedException();

    public ValueTask<StorageFacts?> StorageAsync(NodeId node, CancellationToken cancellation) => throw new NotSupportedException();
}
