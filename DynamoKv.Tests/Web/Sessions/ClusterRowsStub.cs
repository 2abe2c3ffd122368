using DynamoKv.Engine.Listings;

namespace DynamoKv.Tests.Sessions;

/// <summary>A stub that serves row pages from a callback and supports no other query.</summary>
internal sealed class ClusterRowsStub(Func<NodeId, RowQuery, CancellationToken, Task<RowPage?>> read) : IClusterRowReader
{
    public ValueTask<RowPage?> ReadRowsAsync(NodeId node, RowQuery query, CancellationToken cancellation) => new(read(node, query, cancellation));

    public ValueTask<NodeKeyState?> GetKeyStateAsync(NodeId node, Key key, CancellationToken cancellation) => throw new NotSupportedException();

    public ValueTask<IReadOnlyList<TargetHintSummary>?> GetHintsAsync(NodeId node, CancellationToken cancellation) => throw new NotSupportedException();

    public ValueTask<NodeStorageInfo?> GetStorageInfoAsync(NodeId node, CancellationToken cancellation) =>
        new(new NodeStorageInfo(0, 0, 0, 0, null));
}
